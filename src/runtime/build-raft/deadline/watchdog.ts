/**
 * Detects a worker that has stopped reporting. The sandbox's own limits normally act first, but
 * they cannot interrupt a built-in function.
 */

import { CALL_SECONDS } from '#protocol/build-raft/limits.ts';

/**
 * Counting ticks instead of reading a clock means that a sleeping computer or a throttled
 * background tab only extends the limit.
 */
const TICK_MILLIS = 1000;
/** A worker may have to be downloaded before it can report anything. */
export const STARTUP_TICKS_MAX = 120;
/** The margin lets the sandbox stop a call itself if it can, because it knows the line. */
export const SILENT_TICKS_MAX = CALL_SECONDS + 2;

export interface Watchdog {
  /** Records a sign of progress, which also shows that the worker has started. */
  readonly reset: () => void;
  readonly stop: () => void;
}

export function startWatchdog(onSilence: () => void): Watchdog {
  let ticksLeft = STARTUP_TICKS_MAX;
  const timer = setInterval(() => {
    if (--ticksLeft > 0) return;
    clearInterval(timer);
    onSilence();
  }, TICK_MILLIS);
  return {
    reset: () => {
      ticksLeft = SILENT_TICKS_MAX;
    },
    stop: () => clearInterval(timer),
  };
}
