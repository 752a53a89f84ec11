/** Who ran, and who could reach whom, at the instant of a question and at earlier places of the trace. */

import { NO_NODE } from '#base/brand.ts';
import type { Slot } from '#sim/state/slot.ts';
import { isTrace, type Known, type TraceOf } from '#runtime/why/event-index.ts';
import { askRaft, nameOf, slotAt, state, type Inquiry } from '#runtime/why/inquiry.ts';
import type { MemberLife } from '#protocol/frame.ts';
import type { SilenceReason, WhyReason } from '#protocol/why/why.ts';

const LIFE = {
  'member-started': 'up',
  'member-thawed': 'up',
  'member-killed': 'dead',
  'member-stopped': 'dead',
  'member-crashed': 'crashed',
  'member-frozen': 'frozen',
  'member-wiped': 'dead',
  'crash-point-reached': 'dead',
} as const satisfies Record<string, MemberLife>;
type LifeEvent = keyof typeof LIFE;
const LIFE_EVENTS: readonly LifeEvent[] = [
  'member-started',
  'member-thawed',
  'member-killed',
  'member-stopped',
  'member-crashed',
  'member-frozen',
  'member-wiped',
  'crash-point-reached',
];

interface Life {
  readonly life: MemberLife;
  /** What made it so; undefined if that is not remembered. */
  readonly known: Known | undefined;
}

/** Whether a member ran at a place of the trace, and the event that made it so. */
export function lifeBefore(q: Inquiry, actor: number, place: number): Life {
  const found = q.index.lastTrace(place, LIFE_EVENTS, (event) => event.member === actor);
  if (found === undefined) return { life: lifeUnheard(q, actor, place), known: undefined };
  const { known, event } = found;
  if (event.type !== 'member-wiped') return { life: LIFE[event.type], known };
  // A disk can be wiped under a member that does not run: that is not what ended it.
  const before = lifeBefore(q, actor, known.place);
  return before.life === 'up' || before.life === 'frozen' ? { life: 'dead', known } : { life: 'dead', known: before.known };
}

/** What went before is forgotten: what comes next tells how it was, or else it is so still. */
function lifeUnheard(q: Inquiry, actor: number, place: number): MemberLife {
  const next = q.index.between(place, q.end).find((known) => isTrace(known, LIFE_EVENTS) && known.trace.member === actor);
  if (next === undefined) return slotAt(q, actor)?.life ?? 'up';
  if (isTrace(next, ['member-started'])) return 'dead';
  return isTrace(next, ['member-thawed']) ? 'frozen' : 'up';
}

const sidesOf = (text: string): readonly (readonly string[])[] => (text === '' ? [] : text.split(' / ').map((side) => side.split(',')));

/** Whether one way was cut at a place of the trace, and the event that cut it. */
export function cutBefore(
  q: Inquiry,
  from: number,
  to: number,
  place: number,
): { readonly cut: boolean; readonly known: Known | undefined } {
  const healed = q.index.lastTrace(place, ['network-healed'])?.known.place ?? -1;
  const parted = q.index.lastTrace(place, ['network-partitioned']);
  if (parted !== undefined && parted.known.place > healed) {
    const sides = sidesOf(parted.event.sides);
    const side = (actor: number): number => sides.findIndex((names) => names.includes(nameOf(q, actor)));
    if (side(from) !== -1 && side(to) !== -1 && side(from) !== side(to)) return { cut: true, known: parted.known };
  }
  const changed = q.index.lastTrace(
    place,
    ['link-changed'],
    (event) => event.from === from && event.to === to && /\bcut=/.test(event.setting),
  );
  if (changed !== undefined && changed.known.place > healed)
    return { cut: changed.event.setting.includes('cut=true'), known: changed.known };
  if (parted !== undefined || changed !== undefined || healed >= 0) return { cut: false, known: undefined };
  // Nothing is remembered: what holds now was so then, if nothing changed it since.
  const isNew = q.index.between(place, q.end).some((known) => isTrace(known, ['network-partitioned', 'network-healed', 'link-changed']));
  return { cut: !isNew && q.run.world.core.links.isCut(from, to), known: undefined };
}

/** A message that finds nobody running is lost by no fault of the network. */
export const lossOf = ({ reason }: TraceOf<'message-lost'>): 'lost' | 'missed' => (reason === 'dead' ? 'missed' : 'lost');

/** Why nothing of `speaker` reached `listener` lately. */
export function silenceOf(
  q: Inquiry,
  speaker: number,
  listener: number,
  place: number,
): { readonly reason: SilenceReason; readonly known: Known | undefined } {
  const { life, known } = lifeBefore(q, speaker, place);
  if (life !== 'up') return { reason: life, known };
  const cut = cutBefore(q, speaker, listener, place);
  if (cut.cut) return { reason: 'cut', known: cut.known };
  const last = q.index.lastTrace(place, ['message-lost', 'message-delivered'], (event) => event.from === speaker && event.to === listener);
  return last?.event.type === 'message-lost' ? { reason: lossOf(last.event), known: last.known } : { reason: 'unknown', known: undefined };
}

const FROM_LEADER: ReadonlySet<string> = new Set(['MsgApp', 'MsgHeartbeat', 'MsgSnap']);

/** The newest message of a leader that reached a member. */
export function lastHeard(q: Inquiry, actor: number, place: number): Known | undefined {
  return q.index.lastTrace(place, ['message-delivered'], (event) => {
    const sent = q.index.get(event.sent);
    return event.to === actor && sent !== undefined && isTrace(sent, ['message-sent']) && FROM_LEADER.has(sent.trace.message);
  })?.known;
}

/** Whether two members run and can hear each other. */
export function areInTouch(q: Inquiry, a: Slot, b: Slot): boolean {
  const { links } = q.run.world.core;
  return a.life === 'up' && b.life === 'up' && !links.isCut(a.actor, b.actor) && !links.isCut(b.actor, a.actor);
}

/**
 * Why a member that is up does not serve its clients yet; nothing for one that does. etcd publishes a member's name and
 * URLs through the log first.
 */
export async function notServing(q: Inquiry, slot: Slot): Promise<readonly WhyReason[]> {
  if (slot.life !== 'up') return [];
  const raft = await askRaft(q, slot);
  if (raft === undefined || raft.serving) return [];
  const started = lifeBefore(q, slot.actor, q.end).known;
  const waitsFor = raft.lead === NO_NODE ? 'leader' : 'publishing';
  return [state(q, { type: 'not-serving', member: slot.name, waitsFor, held: raft.held }, started)];
}
