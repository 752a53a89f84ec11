/**
 * Detects a worker that has stopped reporting. The sandbox's own limits normally act first, but
 * they cannot interrupt a built-in function.
 */

import { CALL_SECONDS } from '#protocol/build-raft/limits.ts';
import type { Heartbeat } from '#runtime/build-raft/deadline/watched-program.ts';

/**
 * Counting ticks instead of reading a clock means that a sleeping computer or a throttled
 * background tab only extends the limit.
 */
const TICK_MILLIS = 1000;
/** A tick counts at least this much, so that a worker that does nothing is stopped too. */
const SMALLEST_TICK = 0.05;
/** For the time outside the solution's code, such as downloading the worker or replaying a run. */
export const STARTUP_TICKS_MAX = 120;
/** The margin lets the sandbox stop a call itself if it can, because it knows the line. */
export const SILENT_TICKS_MAX = CALL_SECONDS + 2;

export interface Watchdog {
  /** Records a sign of progress, which also shows that the worker has started. */
  readonly reset: (heartbeat?: Heartbeat) => void;
  readonly stop: () => void;
}

/** @param stopwatch if given, a tick counts only for the part in which the stopwatch advanced */
export function startWatchdog(onSilence: () => void, stopwatch?: () => number): Watchdog {
  let ticksLeft = STARTUP_TICKS_MAX;
  let hasReturned = false;
  let millis = 0;
  const timer = setInterval(() => {
    const before = millis;
    millis = stopwatch?.() ?? millis + TICK_MILLIS;
    ticksLeft -= Math.min(1, Math.max(SMALLEST_TICK, (millis - before) / TICK_MILLIS));
    if (ticksLeft > 0) return;
    clearInterval(timer);
    onSilence();
  }, TICK_MILLIS);
  return {
    reset: (heartbeat) => {
      if (heartbeat !== undefined) hasReturned = heartbeat.hasReturned === true;
      ticksLeft = hasReturned ? STARTUP_TICKS_MAX : SILENT_TICKS_MAX;
    },
    stop: () => clearInterval(timer),
  };
}
