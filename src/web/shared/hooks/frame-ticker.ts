/** Virtual time as displayed. All animated components share this one animation frame loop. */

import type { VirtualClock } from '#web/store/virtual-clock.ts';
import { REDUCED_MOTION_MILLIS } from '#protocol/frame.ts';

export interface FrameTicker {
  readonly subscribe: (listener: () => void) => () => void;
  /** Returns the current virtual time in µs. */
  readonly now: () => number;
  /** Returns true if the user prefers reduced motion, in which case animations jump in steps. */
  readonly still: () => boolean;
}

export const reducedMotion = (): MediaQueryList =>
  window.matchMedia('(prefers-reduced-motion: reduce)');

/**
 * Creates a loop that runs only while time advances, so a paused page requests no animation frames.
 */
export function createFrameTicker(clock: VirtualClock, ended?: AbortSignal): FrameTicker {
  const listeners = new Set<() => void>();
  const reduced = reducedMotion();
  let now = 0;
  let isRequested = false;
  let timer: number | undefined;
  const request = (): void => {
    window.clearTimeout(timer);
    if (!isRequested) requestAnimationFrame(tick);
    isRequested = true;
  };
  const tick = (): void => {
    if (ended?.aborted === true) return;
    isRequested = false;
    // Wait a little longer so that a frame due from the simulation worker arrives first and is the
    // only step.
    if (clock.moves() && reduced.matches)
      timer = window.setTimeout(request, 1.2 * REDUCED_MOTION_MILLIS);
    else if (clock.moves()) request();
    const next = clock.at(performance.now());
    if (next === now) return;
    now = next;
    for (const listener of listeners) listener();
  };
  clock.onAnchor(request);
  request();
  return {
    now: () => now,
    still: () => reduced.matches,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}
