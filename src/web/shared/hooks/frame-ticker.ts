/** Virtual time as the screen draws it: one animation frame loop for all who show something that moves. */

import type { VirtualClock } from '#web/store/virtual-clock.ts';
import { REDUCED_MOTION_MILLIS } from '#protocol/frame.ts';

export interface FrameTicker {
  readonly subscribe: (listener: () => void) => () => void;
  /** Virtual now, µs. */
  readonly now: () => number;
  /** The visitor asked for reduced motion: things step instead of gliding. */
  readonly still: () => boolean;
}

export const reducedMotion = (): MediaQueryList =>
  window.matchMedia('(prefers-reduced-motion: reduce)');

/** A loop that runs only while time passes: a paused page asks the browser for no frames. */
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
    // A frame of the conductor that is just due should come first, and be the only step.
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
