/** The worker's side of the deadline: reports its calls to the thread that can terminate it. */

import type { HandlerResult, Program } from '#protocol/build-raft/handler.ts';
import { CALL_SECONDS, LIMIT_DETAILS } from '#protocol/build-raft/limits.ts';
import { startStopwatch } from '#runtime/build-raft/deadline/stopwatch.ts';

/** A message for every call would slow down the check and the page. */
const HEARTBEAT_MILLIS = 100;
/** Code that hangs usually does so early, so these calls are all reported. */
const EARLY_CALLS = 200;
/** The time for all calls together. A typical call takes 0.1 ms. */
const BUDGET_MILLIS = 30_000;
const BUDGET_MILLIS_PER_CALL = 10;

/** Sent just before the solution's code runs and, if it is exact, again afterward. */
export interface Heartbeat {
  /** Calls are numbered from 1, and 0 stands for loading the solution. */
  readonly call: number;
  /** Whether the next call will be reported too, so that silence is this call's fault. */
  readonly isExact: boolean;
  /** Set after the call, when silence is the checker's own work. */
  readonly hasReturned?: true;
}

/** What earlier attempts at the same check have found out. */
export interface KnownHang {
  /** Every call from this one on is reported. */
  readonly notBefore?: number;
  /** This call fails without being made. */
  readonly call?: number;
}

export function watchedProgram(
  program: Program,
  hang: KnownHang,
  onHeartbeat: (heartbeat: Heartbeat) => void,
): Program {
  let calls = 0;
  let reportedAt = -Infinity;
  let spentMillis = 0;
  const stopwatch = startStopwatch();
  const isExactNow = (): boolean => calls < EARLY_CALLS || calls >= (hang.notBefore ?? Infinity);
  /** The call that was stopped. It fails again whenever the shrinker repeats it. */
  let stopped: { readonly input: string; readonly result: HandlerResult } | undefined;
  const runawayCost = program.runawayCost?.bind(program);
  const watched: Program = {
    ...(runawayCost && { runawayCost }),
    manualDisk: program.manualDisk,
    reload() {
      // Reading the top-level variables can run the solution's code.
      const heartbeat = { call: calls, isExact: true };
      if (isExactNow()) onHeartbeat(heartbeat);
      program.reload?.();
      if (isExactNow()) onHeartbeat({ ...heartbeat, hasReturned: true });
    },
    call(call, isTraced) {
      const stop = (detail: string): HandlerResult => {
        const result = { type: 'error', problem: { kind: 'too-slow', detail } } as const;
        stopped = { input: JSON.stringify(call), result };
        // The shrinker must not try other calls, which may be just as slow.
        delete watched.runawayCost;
        return result;
      };
      if (++calls === hang.call) return stop(LIMIT_DETAILS.deadline);
      if (stopped !== undefined && stopped.input === JSON.stringify(call)) return stopped.result;
      const budget = BUDGET_MILLIS + BUDGET_MILLIS_PER_CALL * calls;
      const isOverBudget = spentMillis > budget && stopwatch() > budget;
      // A traced call belongs to the report of a failure that has already been found.
      if (isOverBudget && !isTraced && stopped === undefined) return stop(LIMIT_DETAILS.budget);

      const startedAt = performance.now();
      const isExact = isExactNow();
      if (isExact || calls === EARLY_CALLS || startedAt - reportedAt >= HEARTBEAT_MILLIS) {
        reportedAt = startedAt;
        onHeartbeat({ call: calls, isExact });
      }
      const result = program.call(call, isTraced);
      // A call can only seem to take longer than its limit if the computer slept.
      spentMillis += Math.min(performance.now() - startedAt, 1000 * CALL_SECONDS);
      if (isExact) onHeartbeat({ call: calls, isExact, hasReturned: true });
      return result;
    },
  };
  return watched;
}
