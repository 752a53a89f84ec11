/**
 * What every answer to "why" is looked up in: the remembered trace up to an instant, and the world as it stands then.
 * Reads only.
 */

import { decodePlain } from '#base/serializable.ts';
import { nodeId, type NodeId } from '#base/brand.ts';
import type { SimCommand } from '#terminal/sim-command.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { sentKind } from '#runtime/frame/message-text.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { RaftAnswer } from '#etcd/server/contract/inspection.ts';
import {
  isTrace,
  type EventIndex,
  type Found,
  type IndexedEvent,
  type TraceOf,
} from '#runtime/explain/event-index.ts';
import type { TraceWindow } from '#runtime/explain/trace-window.ts';
import type { TimelineItem } from '#protocol/feed.ts';
import type { MessageView } from '#protocol/frame.ts';
import type { WhyFact, WhyReason } from '#protocol/explain/why.ts';

export interface AskedRun extends ReadableRun {
  /** The newest part of its trace. */
  readonly window: TraceWindow;
  /** Who led which term from when, for longer than the trace is kept. */
  readonly tape: { readonly items: readonly TimelineItem[] };
}

export interface ExplainContext {
  readonly index: EventIndex;
  /** Place after the last event that counts. */
  readonly end: number;
  /** Virtual µs that are shown. */
  readonly now: number;
  readonly run: AskedRun;
  readonly actorNames: ActorNames;
  /** The same, asked at an earlier instant (virtual µs); undefined if that cannot be gone to any more. */
  readonly earlier: (at: number) => Promise<ExplainContext | undefined>;
}

/** The run as it stood at an instant of its past; undefined if that is forgotten. */
export type Recall = (at: number) => Promise<AskedRun | undefined> | undefined;

/** @param shown the present run, or an instant of its past; @param window what is remembered of the branch */
export function inquiryOf(shown: AskedRun, window: TraceWindow, recall: Recall): ExplainContext {
  const index = window.index();
  const now = shown.playhead;
  const earlier = async (at: number): Promise<ExplainContext | undefined> => {
    const then = await recall(at);
    // After a reload little is remembered of the branch, and what was played again for this knows more.
    return then && inquiryOf(then, then.window.since < window.since ? then.window : window, recall);
  };
  return { index, end: index.endAt(now), now, run: shown, actorNames: shown.actorNames, earlier };
}

/** Something that happened: said of the past, and so from then on. */
export const about = (fact: WhyFact, known: IndexedEvent | undefined): WhyReason => ({
  fact,
  event: known?.id ?? 0,
  at: known?.at,
  of: undefined,
});

/**
 * How something stands at the instant of the question, or stood when an event came.
 * @param known what made it so
 */
export const state = (
  context: ExplainContext,
  fact: WhyFact,
  known?: IndexedEvent,
  when?: IndexedEvent,
): WhyReason => ({
  ...about(fact, known),
  of: when?.at ?? context.now,
});

/** The event as the feed tells it, if the feed does. */
export function happened(
  context: ExplainContext,
  known: IndexedEvent | undefined,
): readonly WhyReason[] {
  const item = known === undefined ? undefined : context.index.itemOf(known.id);
  return item === undefined ? [] : [about({ type: 'happened', item }, known)];
}

export const slots = (context: ExplainContext): readonly SimMember[] => context.run.sim.core.slots;
export const simMemberNamed = (context: ExplainContext, name: string): SimMember | undefined =>
  slots(context).find((slot) => slot.name === name);
export const simMemberAt = (context: ExplainContext, actor: number): SimMember | undefined =>
  slots(context)[actor - 1];
export const simMemberOfId = (context: ExplainContext, id: NodeId): SimMember | undefined =>
  context.run.sim.core.slotById.get(id);
export const nameOf = (context: ExplainContext, actor: number): string =>
  context.actorNames.actorName(actor);
export const idName = (context: ExplainContext, id: bigint): string =>
  context.actorNames.nodeName(nodeId(id));
export const ticksToMicros = (context: ExplainContext, ticks: number): number =>
  ticks * context.actorNames.heartbeatMicros;

export const majorityOf = (voters: number): number => Math.floor(voters / 2) + 1;

export interface Voters {
  /** Those without a slot are left out here, and counted in `count`. */
  readonly slots: readonly SimMember[];
  readonly count: number;
}

/** The voters by a member's configuration, at the instant of the question or as it was at a place of the trace. */
export function votersOf(context: ExplainContext, slot: SimMember, place = context.end): Voters {
  const changed =
    place === context.end
      ? undefined
      : context.index.lastRaft(place, slot.actor, ['switched-to-configuration']);
  const ids = changed?.event.config.voters ?? slot.status?.voters ?? [];
  return { slots: ids.flatMap((id) => simMemberOfId(context, id) ?? []), count: ids.length };
}

/** The running member that leads in the highest term. */
export function leaderOf(context: ExplainContext): SimMember | undefined {
  return slots(context)
    .filter((slot) => slot.life === 'up' && slot.status?.role === 'leader')
    .sort((a, b) => (b.status?.term ?? 0) - (a.status?.term ?? 0))[0];
}

/** What a member says of its core; undefined if it does not run. */
export async function askRaft(
  context: ExplainContext,
  slot: SimMember,
): Promise<RaftAnswer | undefined> {
  const answer = await context.run.ask(slot.actor, { type: 'raft' });
  return answer === undefined ? undefined : (answer as unknown as RaftAnswer); // the member's own type, of the same build
}

/** What became of something that one actor sent another. */
export interface Journey {
  readonly sent: IndexedEvent;
  readonly kind: MessageView['kind'];
  readonly from: number;
  readonly to: number;
  readonly end: Found<TraceOf<'message-delivered'>> | Found<TraceOf<'message-lost'>> | undefined;
}

/** The journey of a message between members; undefined for any other event. */
export function journeyOf(context: ExplainContext, sent: IndexedEvent): Journey | undefined {
  if (!isTrace(sent, ['message-sent'])) return undefined;
  const kind = sentKind(sent.trace);
  const to = simMemberOfId(context, nodeId(sent.trace.to))?.actor;
  if (kind === undefined || to === undefined) return undefined;
  let end: Journey['end'];
  for (const known of context.index.effectsOf(sent.id)) {
    if (known.place >= context.end || end !== undefined) continue;
    if (isTrace(known, ['message-delivered'])) end = { known, event: known.trace };
    else if (isTrace(known, ['message-lost'])) end = { known, event: known.trace };
  }
  return { sent, kind, from: sent.actor, to, end };
}

const lossOf = (text: string): 'cut' | 'loss' | 'dead' | 'tls' | 'dropped' =>
  text === 'cut' || text === 'loss' || text === 'dead' || text === 'tls' ? text : 'dropped';

/** The journey as a reason. */
export function journeyFact(
  context: ExplainContext,
  { sent, kind, from, to, end }: Journey,
): WhyFact {
  const names = { kind, from: nameOf(context, from), to: nameOf(context, to) };
  if (end === undefined)
    return { type: 'message', ...names, state: 'travels', micros: undefined, loss: undefined };
  const micros = end.known.at - sent.at;
  if (end.event.type === 'message-delivered')
    return { type: 'message', ...names, state: 'arrived', micros, loss: undefined };
  return { type: 'message', ...names, state: 'lost', micros, loss: lossOf(end.event.reason) };
}

/** The same as a reason: one that is on its way is so at the instant of the question. */
export function journeyReason(context: ExplainContext, journey: Journey): WhyReason {
  const fact = journeyFact(context, journey);
  return journey.end === undefined ? state(context, fact, journey.sent) : about(fact, journey.sent);
}

/** The command of the visitor that an event comes from, if it is one. */
export function commandOf(known: IndexedEvent): SimCommand | undefined {
  if (!isTrace(known, ['command'])) return undefined;
  return decodePlain(known.trace.command) as unknown as SimCommand; // written by the world
}
