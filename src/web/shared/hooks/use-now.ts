/** Ways to follow virtual time, from the most to the least expensive. */

import {
  useCallback,
  useLayoutEffect,
  useState,
  useSyncExternalStore,
  type RefObject,
} from 'react';
import { useAppState, usePage } from '#web/shared/hooks/playground-context.ts';

/** Wall time between changes of a number that follows the clock. Faster is unreadable. */
const READABLE_MILLIS = 60;
/** The same on a page that has no time to spare. */
const BUSY_MILLIS = 300;

/** While time runs, a smaller movement (px) is not worth a repaint. */
const VISIBLE_PIXELS = 0.5;

/** Drawings of the same speed reach their next step together, and so share a repaint. */
export const stepOfMotion = (now: number, pixelsPerMicro: number): number =>
  Math.floor((now * pixelsPerMicro) / VISIBLE_PIXELS);

export const useIsRunning = (): boolean =>
  useAppState(({ frame }) => frame?.playing === true && frame.rate > 0);

const never = (): (() => void) => () => undefined;

/**
 * Returns the virtual time (µs) and rerenders on each animation frame in which it changes. If
 * `live` is false, reads it without subscribing.
 * @param shortcut shows a time without a render, or returns false if it cannot
 */
export function useNow(
  live: boolean,
  shortcut?: RefObject<{ readonly move: (now: number) => boolean } | null>,
): number {
  const { ticker } = usePage();
  const subscribe = useCallback(
    (render: () => void) =>
      ticker.subscribe(() => {
        if (shortcut?.current?.move(ticker.now()) !== true) render();
      }),
    [ticker, shortcut],
  );
  return useSyncExternalStore(live ? subscribe : never, ticker.now);
}

/**
 * Returns the virtual time (µs) for a text. While time runs, it skips most animation frames.
 * @param isUrgent whether a time must render at once
 * @param millis wall time between other changes
 */
export function useReadableNow(
  isUrgent?: (now: number, shown: number) => boolean,
  millis = READABLE_MILLIS,
): number {
  const { ticker } = usePage();
  const isRunning = useIsRunning();
  const [read] = useState(() => {
    let [shown, shownAt] = [0, -Infinity];
    return (now: number, mayWait: (shown: number) => boolean): number => {
      const wall = performance.now();
      if (
        now !== shown &&
        (wall - shownAt >= (ticker.isBusy() ? BUSY_MILLIS : millis) || !mayWait(shown))
      )
        [shown, shownAt] = [now, wall];
      return shown;
    };
  });
  return useSyncExternalStore(ticker.subscribe, () => {
    const now = ticker.now();
    return read(now, (shown) => isRunning && !ticker.still() && isUrgent?.(now, shown) !== true);
  });
}

/**
 * Calls `draw` with the virtual time (µs) after each render, and whenever the time changes. Setting
 * an attribute there is much cheaper than rendering on every animation frame.
 * @param pixelsPerMicro the drawing's speed. In slow motion, few frames change it visibly.
 */
export function useEachFrame(draw: (now: number) => void, pixelsPerMicro: number): void {
  const { ticker } = usePage();
  // Pausing renders the component, so a paused drawing is exact.
  const isRunning = useIsRunning();
  useLayoutEffect(() => {
    const stepAt = (now: number): number => stepOfMotion(now, pixelsPerMicro);
    let drawn = ticker.now();
    draw(drawn);
    return ticker.subscribe(() => {
      const now = ticker.now();
      if (isRunning && stepAt(now) === stepAt(drawn)) return;
      drawn = now;
      draw(now);
    });
  });
}
