/**
 * Determines which members were running and reachable, at the queried time or an earlier trace
 * position.
 */

import { NO_NODE } from '#base/brand.ts';
import type { ProcessStatus } from '#base/process-status.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { isTrace, type IndexedEvent, type TraceOf } from '#runtime/explain/event-index.ts';
import {
  queryRaft,
  nameOf,
  simMemberAt,
  stateReason,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import type { SilenceReason, WhyReason } from '#protocol/explain/why.ts';

const LIFE = {
  'member-started': 'up',
  'member-thawed': 'up',
  'member-killed': 'dead',
  'member-stopped': 'dead',
  'member-crashed': 'crashed',
  'member-frozen': 'frozen',
  'member-wiped': 'dead',
  'crash-point-reached': 'dead',
} as const satisfies Record<string, ProcessStatus>;
type LifeEvent = keyof typeof LIFE;
export const LIFE_EVENTS: readonly LifeEvent[] = [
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
  readonly life: ProcessStatus;
  /** The event that caused the status, or undefined if it is no longer retained. */
  readonly known: IndexedEvent | undefined;
}

/** Returns a member's process status at a trace position, and the event that caused it. */
export function processStatusAt(context: ExplainContext, actor: number, place: number): Life {
  const found = context.index.lastTrace(place, LIFE_EVENTS, (event) => event.member === actor);
  if (found === undefined)
    return { life: inferProcessStatus(context, actor, place), known: undefined };
  const { known, event } = found;
  if (event.type !== 'member-wiped') return { life: LIFE[event.type], known };
  // A wipe does not count as the cause if the member was already down.
  const before = processStatusAt(context, actor, known.place);
  return before.life === 'up' || before.life === 'frozen'
    ? { life: 'dead', known }
    : { life: 'dead', known: before.known };
}

/**
 * Infers a status when no earlier event is retained, from the next status change or else the
 * current status.
 */
function inferProcessStatus(context: ExplainContext, actor: number, place: number): ProcessStatus {
  const next = context.index
    .between(place, context.end)
    .find((known) => isTrace(known, LIFE_EVENTS) && known.trace.member === actor);
  if (next === undefined) return simMemberAt(context, actor)?.life ?? 'up';
  if (isTrace(next, ['member-started'])) return 'dead';
  return isTrace(next, ['member-thawed']) ? 'frozen' : 'up';
}

const sidesOf = (text: string): readonly (readonly string[])[] =>
  text === '' ? [] : text.split(' / ').map((side) => side.split(','));

/** Returns whether a link direction was cut at a trace position, and the event that cut it. */
export function cutBefore(
  context: ExplainContext,
  from: number,
  to: number,
  place: number,
): { readonly cut: boolean; readonly known: IndexedEvent | undefined } {
  const healed = context.index.lastTrace(place, ['network-healed'])?.known.place ?? -1;
  const parted = context.index.lastTrace(place, ['network-partitioned']);
  if (parted !== undefined && parted.known.place > healed) {
    const sides = sidesOf(parted.event.sides);
    const side = (actor: number): number =>
      sides.findIndex((names) => names.includes(nameOf(context, actor)));
    if (side(from) !== -1 && side(to) !== -1 && side(from) !== side(to))
      return { cut: true, known: parted.known };
  }
  const changed = context.index.lastTrace(
    place,
    ['link-changed'],
    (event) => event.from === from && event.to === to && /\bcut=/.test(event.setting),
  );
  if (changed !== undefined && changed.known.place > healed)
    return { cut: changed.event.setting.includes('cut=true'), known: changed.known };
  if (parted !== undefined || changed !== undefined || healed >= 0)
    return { cut: false, known: undefined };
  // No earlier event is retained, so use the current state unless it has changed since.
  const isNew = context.index
    .between(place, context.end)
    .some((known) => isTrace(known, ['network-partitioned', 'network-healed', 'link-changed']));
  return { cut: !isNew && context.run.sim.core.links.isCut(from, to), known: undefined };
}

/**
 * Classifies a loss. A message sent to a stopped member is `missed`, since the network is not at
 * fault.
 */
export const lossOf = ({ reason }: TraceOf<'message-lost'>): 'lost' | 'missed' =>
  reason === 'dead' ? 'missed' : 'lost';

/** Returns why no recent message from `speaker` has reached `listener`. */
export function silenceOf(
  context: ExplainContext,
  speaker: number,
  listener: number,
  place: number,
): { readonly reason: SilenceReason; readonly known: IndexedEvent | undefined } {
  const { life, known } = processStatusAt(context, speaker, place);
  if (known?.trace?.type === 'member-stopped') return { reason: 'removed', known };
  if (life !== 'up') return { reason: life, known };
  const cut = cutBefore(context, speaker, listener, place);
  if (cut.cut) return { reason: 'cut', known: cut.known };
  const last = context.index.lastTrace(
    place,
    ['message-lost', 'message-delivered'],
    (event) => event.from === speaker && event.to === listener,
  );
  return last?.event.type === 'message-lost'
    ? { reason: lossOf(last.event), known: last.known }
    : { reason: 'unknown', known: undefined };
}

const FROM_LEADER: ReadonlySet<string> = new Set(['MsgApp', 'MsgHeartbeat', 'MsgSnap']);

/** Returns the last leader message delivered to a member. */
export function lastLeaderMessage(
  context: ExplainContext,
  actor: number,
  place: number,
): IndexedEvent | undefined {
  return context.index.lastTrace(place, ['message-delivered'], (event) => {
    const sent = context.index.get(event.sent);
    return (
      event.to === actor &&
      sent !== undefined &&
      isTrace(sent, ['message-sent']) &&
      FROM_LEADER.has(sent.trace.message)
    );
  })?.known;
}

/** Returns whether two members are running and can reach each other. */
export function areConnected(context: ExplainContext, a: SimMember, b: SimMember): boolean {
  const { links } = context.run.sim.core;
  return (
    a.life === 'up' &&
    b.life === 'up' &&
    !links.isCut(a.actor, b.actor) &&
    !links.isCut(b.actor, a.actor)
  );
}

/**
 * Explains why a running member is not serving clients yet, if that is the case. etcd first
 * publishes the member's name and URLs through the log.
 */
export async function notServing(
  context: ExplainContext,
  slot: SimMember,
): Promise<readonly WhyReason[]> {
  if (slot.life !== 'up') return [];
  const raft = await queryRaft(context, slot);
  if (raft === undefined || raft.serving) return [];
  const started = processStatusAt(context, slot.actor, context.end).known;
  const waitsFor = raft.lead === NO_NODE ? 'leader' : 'publishing';
  return [
    stateReason(
      context,
      { type: 'not-serving', member: slot.name, waitsFor, held: raft.held },
      started,
    ),
  ];
}
