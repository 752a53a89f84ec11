/**
 * Where a pointer is on a drawing, and where an element is in the window. The page for a room enlarges its parts
 * (`zoom`), and browsers differ in what they count it into: Chromium and Firefox into the box of an element, WebKit
 * (2.50) into nothing; into the matrix of a drawing Chromium alone. So nobody reads a box or a matrix to place a
 * pointer but this file.
 */

import type { Point } from '#web/shared/drawing/point.ts';

/** Px of the window for one px of an element. */
function zoomOf(element: Element): number {
  let zoom = 1;
  for (let each: Element | null = element; each !== null; each = each.parentElement)
    zoom *= Number(getComputedStyle(each).zoom) || 1;
  return zoom;
}

let isZoomInBoxes: boolean | undefined;

/** Whether this browser's boxes count the zoom: it is shown a box and asked, once. */
function boxesCountZoom(): boolean {
  if (isZoomInBoxes !== undefined) return isZoomInBoxes;
  const probe = document.createElement('div');
  Object.assign(probe.style, { position: 'fixed', width: '10px', zoom: '2' });
  document.body.append(probe);
  isZoomInBoxes = probe.getBoundingClientRect().width > 15;
  probe.remove();
  return isZoomInBoxes;
}

/** An element in px of the window; `zoom` of them are one of its own. */
interface Placed {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
  readonly zoom: number;
}

/** Where an element stands in the window, as pointers count. */
export function boxInWindow(element: Element): Placed {
  const zoom = zoomOf(element);
  const { left, top, right, bottom } = element.getBoundingClientRect();
  const scale = boxesCountZoom() ? 1 : zoom;
  return {
    left: left * scale,
    top: top * scale,
    right: right * scale,
    bottom: bottom * scale,
    zoom,
  };
}

/** Place of a pointer on a drawing, in px of the drawing. */
export function pointOn(
  event: { readonly clientX: number; readonly clientY: number },
  drawing: Element,
): Point {
  const { left, top, zoom } = boxInWindow(drawing);
  return { x: (event.clientX - left) / zoom, y: (event.clientY - top) / zoom };
}

/** Lets a library that asks a drawing for its matrix place pointers as {@link pointOn} does. */
export function tellPlace(drawing: SVGSVGElement): void {
  drawing.getScreenCTM = () => {
    const { left, top, zoom } = boxInWindow(drawing);
    // Of the drawing's own kind: its points take no other matrix in Chromium and WebKit.
    return Object.assign(drawing.createSVGMatrix(), { a: zoom, d: zoom, e: left, f: top });
  };
}

/** Below the middle of an element, for a menu that no pointer asked for. */
export function placeBelow(element: Element): { readonly x: number; readonly y: number } {
  const { left, right, top, bottom } = boxInWindow(element);
  return { x: (left + right) / 2, y: Math.min((top + bottom) / 2, top + 40) };
}

/** Where a menu opens that was asked for by a key: at what has the focus on the stage, or in the middle of it. */
export function placeOfMenu(): { readonly x: number; readonly y: number } {
  const stage = document.querySelector('.cluster-view-area');
  const focused = document.activeElement;
  if (focused !== null && stage?.contains(focused) === true) return placeBelow(focused);
  return placeBelow(stage?.querySelector('.pressed') ?? stage ?? document.body);
}
