/**
 * Turns a worker that hung into a verdict. Terminating a worker loses its run, but checks are
 * deterministic, so a new worker can repeat the check and fail the call instead of making it.
 */

import type { CheckOutcome } from '#protocol/build-raft/job.ts';
import { LIMIT_DETAILS } from '#protocol/build-raft/limits.ts';
import type { Heartbeat, KnownHang } from '#runtime/build-raft/deadline/watched-program.ts';

/** Runs the check in a worker, under a watchdog. */
export type Attempt = (
  hang: KnownHang,
  onHeartbeat: (heartbeat: Heartbeat) => void,
) => Promise<CheckOutcome>;

/**
 * Makes at most three attempts: to notice a hang, to find or confirm its call, and to report it.
 * @param clock the time that the watchdog counts. In real time, a busy machine can look like a
 *   hang, so a call is blamed only by a second attempt.
 */
export async function superviseCheck(
  attempt: Attempt,
  clock: 'processor' | 'real',
  hang: KnownHang = {},
): Promise<CheckOutcome> {
  const heard: { last?: Heartbeat } = {};
  const outcome = await attempt(hang, (heartbeat) => (heard.last = heartbeat));
  const { last } = heard;
  const hasHung = outcome.type === 'worker-failed' && outcome.reason === 'hung';
  if (!hasHung || last === undefined || last.hasReturned === true || hang.call !== undefined)
    return outcome;
  const { call, isExact } = last;
  const isFirst = hang.notBefore === undefined;
  if (isFirst && (!isExact || clock === 'real'))
    return superviseCheck(attempt, clock, { notBefore: call });
  if (!isExact) return outcome;
  return call === 0
    ? { type: 'load-error', error: { kind: 'limit', detail: LIMIT_DETAILS.deadline } }
    : superviseCheck(attempt, clock, { notBefore: hang.notBefore ?? call, call });
}
