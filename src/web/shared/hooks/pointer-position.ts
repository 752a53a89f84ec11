/**
 * Converts between pointer, element and window coordinates.
 *
 * Presentation mode uses CSS `zoom`, which browsers treat differently. Chromium and Firefox include
 * it in bounding boxes, but WebKit (2.50) does not. Only Chromium includes it in an SVG's screen
 * matrix. The lint rule `no-raw-coordinates` therefore sends all measurements through this file.
 */

import type { Point } from '#web/shared/drawing/point.ts';

/** Returns the cumulative zoom: window px per element px. */
function zoomOf(element: Element): number {
  let zoom = 1;
  for (let each: Element | null = element; each !== null; each = each.parentElement)
    zoom *= Number(getComputedStyle(each).zoom) || 1;
  return zoom;
}

let isZoomInBoxes: boolean | undefined;

/**
 * Returns whether this browser includes zoom in bounding boxes. Measures a probe element once and
 * caches the result.
 */
function boxesCountZoom(): boolean {
  if (isZoomInBoxes !== undefined) return isZoomInBoxes;
  const probe = document.createElement('div');
  Object.assign(probe.style, { position: 'fixed', width: '10px', zoom: '2' });
  document.body.append(probe);
  isZoomInBoxes = probe.getBoundingClientRect().width > 15;
  probe.remove();
  return isZoomInBoxes;
}

type Bounds = Pick<DOMRectReadOnly, 'left' | 'top' | 'right' | 'bottom' | 'width' | 'height'>;

const scaled = (box: Bounds, scale: number): Bounds => ({
  left: box.left * scale,
  top: box.top * scale,
  right: box.right * scale,
  bottom: box.bottom * scale,
  width: box.width * scale,
  height: box.height * scale,
});

/**
 * Returns an element's bounds in window px, the unit of `clientX` and `innerWidth`. `zoom` is the
 * number of window px per element px.
 */
export function boxInWindow(element: Element): Bounds & { readonly zoom: number } {
  const zoom = zoomOf(element);
  return { ...scaled(element.getBoundingClientRect(), boxesCountZoom() ? 1 : zoom), zoom };
}

/** Returns an element's bounds in its own px, the unit of its styles and of `scrollTop`. */
export function boxBeforeZoom(element: Element): Bounds {
  const box = boxInWindow(element);
  return scaled(box, 1 / box.zoom);
}

/** Returns the pointer position in the drawing's coordinates. */
export function pointOn(
  event: { readonly clientX: number; readonly clientY: number },
  drawing: Element,
): Point {
  const { left, top, zoom } = boxInWindow(drawing);
  return { x: (event.clientX - left) / zoom, y: (event.clientY - top) / zoom };
}

/**
 * Overrides `getScreenCTM` so that libraries compute the same pointer positions as {@link pointOn}.
 */
export function patchScreenCtm(drawing: SVGSVGElement): void {
  drawing.getScreenCTM = () => {
    const { left, top, zoom } = boxInWindow(drawing);
    // Use an SVGMatrix, because SVG points accept no other matrix type in Chromium and WebKit.
    return Object.assign(drawing.createSVGMatrix(), { a: zoom, d: zoom, e: left, f: top });
  };
}

/** Returns an anchor point on an element for a menu opened without a pointer. */
export function placeBelow(element: Element): { readonly x: number; readonly y: number } {
  const { left, right, top, bottom } = boxInWindow(element);
  return { x: (left + right) / 2, y: Math.min((top + bottom) / 2, top + 40) };
}

/**
 * Returns the anchor for a keyboard-opened menu: the focused element in the cluster view, or else
 * the view's center.
 */
export function keyboardMenuPosition(): { readonly x: number; readonly y: number } {
  const stage = document.querySelector('.cluster-view-area');
  const focused = document.activeElement;
  if (focused !== null && stage?.contains(focused) === true) return placeBelow(focused);
  return placeBelow(stage?.querySelector('.pressed') ?? stage ?? document.body);
}
