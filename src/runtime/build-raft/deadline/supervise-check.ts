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

/** Makes at most three attempts: to notice a hang, to find its call, and to report it. */
export async function superviseCheck(
  attempt: Attempt,
  hang: KnownHang = {},
): Promise<CheckOutcome> {
  const heard: { last?: Heartbeat } = {};
  const outcome = await attempt(hang, (heartbeat) => (heard.last = heartbeat));
  const { last } = heard;
  const hasHung = outcome.type === 'worker-failed' && outcome.reason === 'hung';
  if (!hasHung || last === undefined || hang.call !== undefined) return outcome;
  if (last.call === 0)
    return { type: 'load-error', error: { kind: 'limit', detail: LIMIT_DETAILS.deadline } };
  if (last.isExact) return superviseCheck(attempt, { call: last.call });
  return hang.notBefore === undefined ? superviseCheck(attempt, { notBefore: last.call }) : outcome;
}
