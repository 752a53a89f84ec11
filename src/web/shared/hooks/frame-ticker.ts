/** Virtual time as displayed. All animated components share this one animation frame loop. */

import { flushSync } from 'react-dom';
import type { VirtualClock } from '#web/store/virtual-clock.ts';
import { REDUCED_MOTION_MILLIS } from '#protocol/frame.ts';

export interface FrameTicker {
  readonly subscribe: (listener: () => void) => () => void;
  /** Returns the current virtual time in µs. */
  readonly now: () => number;
  /** Returns true if the user prefers reduced motion, in which case animations jump in steps. */
  readonly still: () => boolean;
  /** Calls a listener at the end of each animation frame while time advances. */
  readonly beforePaint: (listener: () => void) => () => void;
  /**
   * Runs an expensive update in an animation frame that has time left, so that several of them do
   * not add up to one long frame.
   */
  readonly stagger: (update: () => void) => void;
  /** Returns whether the current animation frame has no time left for an optional update. */
  readonly isBusy: () => boolean;
}

/** The longest expected wall time between animation frames, in ms. */
const FRAME_MILLIS = 1000 / 60;

/** The part of an animation frame in which a staggered update may start, in ms. */
const BUDGET_MILLIS = 6;
/** After this wait (ms), one update per animation frame runs even if the frame is late. */
const PATIENCE_MILLIS = 250;

export const reducedMotion = (): MediaQueryList =>
  window.matchMedia('(prefers-reduced-motion: reduce)');

const addTo =
  (listeners: Set<() => void>): FrameTicker['subscribe'] =>
  (listener) => {
    listeners.add(listener);
    return () => void listeners.delete(listener);
  };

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
  const paintListeners = new Set<() => void>();
  /** The updates that wait for their turn, and since when. */
  const staggered = new Map<() => void, number>();
  let frameStart = 0;
  const isLate = (): boolean => performance.now() - frameStart > BUDGET_MILLIS;
  const runStaggered = (): void => {
    let mayOverrun = true;
    for (const [update, since] of staggered) {
      if (isLate() && !(mayOverrun && performance.now() - since > PATIENCE_MILLIS)) return;
      mayOverrun = false;
      staggered.delete(update);
      // Otherwise, React would render later, and its time would not count.
      flushSync(update);
    }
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
  const tick = (startedAt: number): void => {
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
    frameStart = startedAt;
    if (!isAhead) show(wall);
    runStaggered();
    for (const paint of paintListeners) paint();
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
      if (!staggered.has(update)) staggered.set(update, performance.now());
      request();
    },
    isBusy: () => staggered.size > 0 || isLate(),
    subscribe: addTo(listeners),
    beforePaint: addTo(paintListeners),
  };
}
