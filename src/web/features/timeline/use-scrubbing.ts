import { useEffect, useLayoutEffect, useRef, type RefObject } from 'react';
import { drag, select, type D3DragEvent } from 'd3';
import { patchScreenCtm } from '#web/shared/hooks/pointer-position.ts';

/**
 * Seeks while the referenced element is pressed or dragged.
 * @param timeAt returns the time (µs) at a distance in px from the left edge of its drawing
 * @param seek must keep its identity during a drag
 */
export function useScrubbing(
  timeAt: (x: number) => number,
  seek: (at: number) => void,
): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  const latest = useRef(timeAt);
  // A press must use the scale that is on screen.
  useLayoutEffect(() => {
    latest.current = timeAt;
  });
  useEffect(() => {
    const element = ref.current;
    const drawing = element?.querySelector('svg');
    if (!element || !drawing) return undefined;
    patchScreenCtm(drawing);
    type Drag = D3DragEvent<HTMLDivElement, unknown, unknown>;
    const scrub = drag<HTMLDivElement, unknown>()
      .container(drawing)
      .on('start', (start: Drag) => {
        // Seeking can move the visible time range, so keep the one in which the drag started.
        const timeAtStart = latest.current;
        const move = ({ x }: Drag): void => seek(timeAtStart(x));
        start.on('drag', move);
        move(start);
      });
    const selection = select(element).call(scrub);
    return () => void selection.on('.drag', null);
  }, [seek]);
  return ref;
}
