/**
 * Visible window of the space-time axis, and the wheel, pinch and drag gestures that change it.
 * Buttons and keys use the same code.
 */

import { select as selectElement, zoom as zoomOf, zoomIdentity, type D3ZoomEvent } from 'd3';
import { useEffect, useRef, useState } from 'react';
import { patchScreenCtm } from '#web/shared/hooks/pointer-position.ts';
import { useLayout } from '#web/shared/hooks/playground-context.ts';

/** Minimum, initial and maximum visible axis time, in µs. */
export const SPAN = { least: 1_000, first: 80_000, most: 20_000_000 } as const;

/**
 * Visible window: its length in axis time, and the virtual time at its right edge (undefined to
 * follow the current time).
 */
export interface VisibleWindow {
  readonly span: number;
  readonly endAt: number | undefined;
}

interface Gestures {
  readonly ref: (element: SVGSVGElement | null) => void;
  readonly by: (factor: number) => void;
  /** Pans by a fraction of the visible span. */
  readonly pan: (share: number) => void;
  readonly toPresent: () => void;
}

/** Axis measurements needed to handle gestures. */
interface AxisMetrics {
  readonly plot: number;
  readonly length: number;
  readonly end: number;
  readonly instant: (drawn: number) => number;
}

/**
 * Returns true for wheel, pinch and primary-button drag events. Other buttons are reserved for
 * menus. When embedded, a wheel without Ctrl scrolls the host page.
 */
function isGesture(event: Event, capturesWheel: boolean): boolean {
  if (event instanceof globalThis.WheelEvent) return event.ctrlKey || capturesWheel;
  return !(event instanceof globalThis.MouseEvent) || event.button === 0;
}

/**
 * Handles zoom and pan gestures. D3 reads the gestures, but React owns the visible window and syncs
 * D3's transform before each one.
 */
export function useGestures(
  ground: AxisMetrics,
  shownTime: VisibleWindow,
  setLens: (shownTime: VisibleWindow) => void,
): Gestures {
  const { capturesWheel } = useLayout();
  const [svg, setSvg] = useState<SVGSVGElement | null>(null);
  const latest = useRef(ground);
  const show = (on: AxisMetrics, span: number, end: number): void => {
    const wide = Math.min(SPAN.most, Math.max(SPAN.least, span));
    const follows = end >= on.length - wide * 0.002;
    setLens({
      span: wide,
      endAt: follows ? undefined : on.instant(Math.max(Math.min(wide, on.length), end)),
    });
  };
  const shown = useRef(show);
  useEffect(() => {
    latest.current = ground;
    shown.current = show;
    if (svg === null) return;
    // The transform maps axis time at the initial span to px: x = k·drawn + t.
    const k = SPAN.first / shownTime.span;
    const t = ground.plot - (k * ground.end * ground.plot) / SPAN.first;
    selectElement(svg).property('__zoom', zoomIdentity.translate(t, 0).scale(k));
  });
  useEffect(() => {
    if (svg === null) return undefined;
    const behaviour = zoomOf<SVGSVGElement, unknown>()
      .scaleExtent([SPAN.first / SPAN.most, SPAN.first / SPAN.least])
      .filter((event: Event) => isGesture(event, capturesWheel))
      .on('zoom', ({ transform, sourceEvent }: D3ZoomEvent<SVGSVGElement, unknown>) => {
        if (sourceEvent === null || sourceEvent === undefined) return;
        const { plot } = latest.current;
        shown.current(
          latest.current,
          SPAN.first / transform.k,
          (((plot - transform.x) / transform.k) * SPAN.first) / plot,
        );
      });
    patchScreenCtm(svg);
    const element = selectElement(svg);
    element.call(behaviour).on('dblclick.zoom', null);
    return () => {
      element.on('.zoom', null);
    };
  }, [svg, capturesWheel]);
  return {
    ref: setSvg,
    by: (factor) => {
      show(ground, shownTime.span * factor, ground.end);
    },
    pan: (share) => {
      show(ground, shownTime.span, ground.end + share * shownTime.span);
    },
    toPresent: () => {
      setLens({ ...shownTime, endAt: undefined });
    },
  };
}
