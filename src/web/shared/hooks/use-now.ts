/** Ways to follow virtual time, from the most to the least expensive. */

import { useLayoutEffect, useState, useSyncExternalStore } from 'react';
import { useAppState, usePage } from '#web/shared/hooks/playground-context.ts';

/** Wall time between changes of a number that follows the clock. Faster is unreadable. */
const READABLE_MILLIS = 60;

const never = (): (() => void) => () => undefined;

/**
 * Returns the virtual time (µs) and rerenders on each animation frame in which it changes. If
 * `live` is false, reads it without subscribing.
 */
export function useNow(live: boolean): number {
  const { ticker } = usePage();
  return useSyncExternalStore(live ? ticker.subscribe : never, ticker.now);
}

/**
 * Returns the virtual time (µs) for a text. While time runs, it skips most animation frames.
 * @param isUrgent whether a time must render at once
 */
export function useReadableNow(isUrgent?: (now: number, shown: number) => boolean): number {
  const { ticker } = usePage();
  const isRunning = useAppState(({ frame }) => frame?.playing === true && frame.rate > 0);
  const [read] = useState(() => {
    let [shown, shownAt] = [0, -Infinity];
    return (now: number, mayWait: (shown: number) => boolean): number => {
      const wall = performance.now();
      if (now !== shown && (wall - shownAt >= READABLE_MILLIS || !mayWait(shown)))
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
 */
export function useEachFrame(draw: (now: number) => void): void {
  const { ticker } = usePage();
  useLayoutEffect(() => {
    draw(ticker.now());
    return ticker.subscribe(() => draw(ticker.now()));
  });
}
