/** Result of querying one member: its response, or an etcd-style error. */

import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { InspectQuery } from '#etcd/server/contract/step.ts';
import type { Serializable } from '#base/serializable.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { DataResponseBase } from '#protocol/data/data.ts';

export type MemberQueryResult =
  | { readonly slot: SimMember; readonly answer: Serializable }
  | { readonly error: string };

export async function queryMember(
  run: ReadableRun,
  member: string,
  question: InspectQuery,
): Promise<MemberQueryResult> {
  const slot = run.sim.core.slots.find((s) => s.name === member);
  if (slot === undefined) return { error: `no member ${JSON.stringify(member)}` };
  const notRunning = { error: `${member} is not running` };
  if (slot.life !== 'up' && slot.life !== 'frozen') return notRunning;
  const answer = await run.ask(slot.actor, question);
  return answer === undefined ? notRunning : { slot, answer };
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
