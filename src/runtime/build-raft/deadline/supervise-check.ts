/** Repeats a check whose worker went silent, unless the solution is sure to be the reason. */

import type { CheckOutcome } from '#protocol/build-raft/job.ts';
import type { Heartbeat, KnownHang } from '#runtime/build-raft/deadline/watched-program.ts';

/** Runs the check in a worker, under a watchdog. */
export type Attempt = (
  hang: KnownHang,
  onHeartbeat: (heartbeat: Heartbeat) => void,
) => Promise<CheckOutcome>;

/**
 * The second attempt reports every call near the hang, so the checker's own work gets more time.
 * @param clock the time that the watchdog counts. In real time, a busy machine can seem hung.
 */
export async function superviseCheck(
  attempt: Attempt,
  clock: 'processor' | 'real',
): Promise<CheckOutcome> {
  const heard: { last?: Heartbeat } = {};
  const outcome = await attempt({}, (heartbeat) => (heard.last = heartbeat));
  const { last } = heard;
  // With a line, the worker itself has stopped the solution.
  const hasHung =
    outcome.type === 'worker-failed' && outcome.reason === 'hung' && outcome.line === undefined;
  if (!hasHung || last === undefined || last.hasReturned === true) return outcome;
  if (last.isExact && clock === 'processor') return outcome;
  return attempt({ notBefore: last.call }, () => undefined);
}
