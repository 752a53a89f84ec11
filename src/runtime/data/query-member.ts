/** Result of querying one member: its response, or an etcd-style error. */

import type { InspectResult } from '#etcd/server/contract/inspection.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { InspectQuery } from '#etcd/server/contract/step.ts';
import { isStartingUp, type SimMember } from '#sim/state/sim-member.ts';
import type { DataResponseBase } from '#protocol/data/data.ts';
import { memberError } from '#protocol/data/member-errors.ts';

export type MemberQueryResult<Query extends InspectQuery> =
  | { readonly slot: SimMember; readonly answer: NonNullable<InspectResult<Query>> }
  | { readonly error: string };

export async function queryMember<Query extends InspectQuery>(
  run: ReadableRun,
  member: string,
  question: Query,
): Promise<MemberQueryResult<Query>> {
  const slot = run.sim.core.slots.find((s) => s.name === member);
  if (slot === undefined) return { error: `no member ${JSON.stringify(member)}` };
  const notRunning = { error: memberError(member, 'down') };
  if (slot.life !== 'up' && slot.life !== 'frozen') return notRunning;
  if (isStartingUp(slot)) return { error: memberError(member, 'starting') };
  const answer = await run.ask(slot.actor, question);
  return answer === undefined || answer === null ? notRunning : { slot, answer };
}

/** Returns the fields common to all data responses. */
export const responseBase = (
  run: ReadableRun,
  member: string,
  error?: string,
): DataResponseBase => ({
  at: Math.floor(run.playhead),
  member,
  error,
});
