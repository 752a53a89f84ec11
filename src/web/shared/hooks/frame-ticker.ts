/** Virtual time as displayed. All animated components share this one animation frame loop. */

import type { VirtualClock } from '#web/store/virtual-clock.ts';
import { REDUCED_MOTION_MILLIS } from '#protocol/frame.ts';

export interface FrameTicker {
  readonly subscribe: (listener: () => void) => () => void;
  /** Returns the current virtual time in µs. */
  readonly now: () => number;
  /** Returns true if the user prefers reduced motion, in which case animations jump in steps. */
  readonly still: () => boolean;
  /**
   * Runs an expensive update in an animation frame of its own, so that several of them do not add
   * up to one long frame.
   */
  readonly stagger: (update: () => void) => void;
}

/** The longest expected wall time between animation frames, in ms. */
const FRAME_MILLIS = 1000 / 60;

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
  let tickedAt = -Infinity;
  let interval = FRAME_MILLIS;
  /** Whether the coming animation frame has already been rendered. */
  let isAhead = false;
  const staggered = new Set<() => void>();
  let hasYielded = false;
  /** Runs the oldest update. It yields to a new frame, but not twice in a row. */
  const runStaggered = (): void => {
    const [update] = staggered;
    hasYielded = update !== undefined && isAhead && !hasYielded;
    if (update === undefined || hasYielded) return;
    staggered.delete(update);
    update();
  };
  const show = (wall: number): void => {
    const next = clock.at(wall);
    if (next === now) return;
    now = next;
    for (const listener of listeners) listener();
  };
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
    const wall = performance.now();
    interval = Math.min(FRAME_MILLIS, wall - tickedAt);
    tickedAt = wall;
    if (!isAhead) show(wall);
    runStaggered();
    if (staggered.size > 0) request();
    isAhead = false;
  };
  clock.onAnchor(() => {
    request();
    // A new frame causes a render anyway. Giving it the time of the coming animation frame saves a
    // second render there.
    isAhead = true;
    show(Math.max(performance.now(), tickedAt + interval));
  });
  request();
  return {
    now: () => now,
    still: () => reduced.matches,
    stagger: (update) => {
      // An extra animation frame would be an extra step of motion.
      if (reduced.matches) return update();
      staggered.add(update);
      request();
    },
    subscribe: (listener) => {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}
