/** Asks one member of a run, and says in etcd's manner why it does not answer. */

import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { Inspection } from '#etcd/server/contract/step.ts';
import type { Plain } from '#base/plain.ts';
import type { Slot } from '#sim/state/slot.ts';
import type { Answered } from '#protocol/data/data.ts';

export type Asked = { readonly slot: Slot; readonly answer: Plain } | { readonly error: string };

export async function askMember(run: ReadableRun, member: string, question: Inspection): Promise<Asked> {
  const slot = run.world.core.slots.find((s) => s.name === member);
  if (slot === undefined) return { error: `no member ${JSON.stringify(member)}` };
  const notRunning = { error: `${member} is not running` };
  if (slot.life !== 'up' && slot.life !== 'frozen') return notRunning;
  const answer = await run.ask(slot.actor, question);
  return answer === undefined ? notRunning : { slot, answer };
}

/** What stands in every answer. */
export const answered = (run: ReadableRun, member: string, error?: string): Answered => ({ at: Math.floor(run.playhead), member, error });
