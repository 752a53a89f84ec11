/**
 * Read-only inputs for explanations: the retained trace up to a point in time, and the simulator's
 * state at that time.
 */

import { decodeAs } from '#base/serializable.ts';
import { nodeId, type NodeId } from '#base/brand.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { ActorNames } from '#runtime/frame/actor-names.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { sentKind } from '#runtime/frame/message-text.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { RaftInspection } from '#etcd/server/contract/inspection.ts';
import {
  isTrace,
  type EventIndex,
  type EventMatch,
  type IndexedEvent,
  type TraceOf,
} from '#runtime/explain/event-index.ts';
import type { TraceWindow } from '#runtime/explain/trace-window.ts';
import type { FeedItem, TimelineItem } from '#protocol/feed.ts';
import type { MessageView } from '#protocol/frame.ts';
import type { WhyFact, WhyQuestion, WhyReason } from '#protocol/explain/why.ts';

export interface ExplainedRun extends ReadableRun {
  /** The most recent part of the trace. */
  readonly window: TraceWindow;
  /** The latest feed items, which include the records of the user's requests. */
  readonly recentFacts: readonly FeedItem[];
  /** Leader and start time of each term, retained longer than the trace. */
  readonly timeline: { readonly items: readonly TimelineItem[] };
}

export interface ExplainContext {
  readonly index: EventIndex;
  /** Position just past the last event to consider. */
  readonly end: number;
  /** Displayed time in virtual µs. */
  readonly now: number;
  readonly run: ExplainedRun;
  readonly actorNames: ActorNames;
  /**
   * Returns the context for an earlier time (virtual µs), or undefined if that time is no longer
   * retained.
   * @param since a time that the context's events should reach back to
   */
  readonly earlier: (at: number, since?: number) => Promise<ExplainContext | undefined>;
}

export interface Explanation {
  readonly question: WhyQuestion;
  readonly reasons: readonly WhyReason[];
  readonly root: IndexedEvent | undefined;
  /** Context that contains the root event, if the displayed time's context no longer does. */
  readonly rootIn?: ExplainContext | undefined;
}

/** Returns the run at a past time, or undefined if that time is no longer retained. */
export type RecallRun = (
  at: number,
  since?: number,
) => Promise<ExplainedRun | undefined> | undefined;

/**
 * Creates an explanation context.
 * @param shown the current run, or a replica at a past time
 * @param window the branch's retained trace
 */
export function createExplainContext(
  shown: ExplainedRun,
  window: TraceWindow,
  recall: RecallRun,
): ExplainContext {
  const index = window.index();
  const now = shown.playhead;
  const earlier = async (at: number, since?: number): Promise<ExplainContext | undefined> => {
    const then = await recall(at, since);
    // A checkpoint from that very instant leaves none of its events to replay.
    if (then !== undefined && since === undefined && Math.min(then.window.since, window.since) > at)
      return earlier(at, at - 1);
    // After a reload, little of the branch's trace is retained, so the replayed window may reach
    // further back.
    return (
      then &&
      createExplainContext(then, then.window.since < window.since ? then.window : window, recall)
    );
  };
  return { index, end: index.endAt(now), now, run: shown, actorNames: shown.actorNames, earlier };
}

/** Creates a reason about a past event, which stays true from then on. */
export const eventReason = (fact: WhyFact, known: IndexedEvent | undefined): WhyReason => ({
  fact,
  event: known?.id ?? 0,
  at: known?.at,
  of: undefined,
});

/**
 * Creates a reason about the state at the queried time, or at the time of the event `when`.
 * @param known the event that caused the state
 */
export const stateReason = (
  context: ExplainContext,
  fact: WhyFact,
  known?: IndexedEvent,
  when?: IndexedEvent,
): WhyReason => ({
  ...eventReason(fact, known),
  of: when?.at ?? context.now,
});

/** Returns a reason for the event's feed item, if it has one. */
export function feedReasons(
  context: ExplainContext,
  known: IndexedEvent | undefined,
): readonly WhyReason[] {
  const item = known === undefined ? undefined : context.index.itemOf(known.id);
  return item === undefined ? [] : [eventReason({ type: 'happened', item }, known)];
}

export const simMembers = (context: ExplainContext): readonly SimMember[] =>
  context.run.sim.core.slots;
export const simMemberNamed = (context: ExplainContext, name: string): SimMember | undefined =>
  simMembers(context).find((slot) => slot.name === name);
export const simMemberAt = (context: ExplainContext, actor: number): SimMember | undefined =>
  simMembers(context)[actor - 1];
export const simMemberOfId = (context: ExplainContext, id: NodeId): SimMember | undefined =>
  context.run.sim.core.slotById.get(id);
export const nameOf = (context: ExplainContext, actor: number): string =>
  context.actorNames.actorName(actor);
export const idName = (context: ExplainContext, id: bigint): string =>
  context.actorNames.nodeName(nodeId(id));
export const ticksToMicros = (context: ExplainContext, ticks: number): number =>
  ticks * context.actorNames.heartbeatMicros;
/** Returns the longest base election timeout of any member. */
export const electionMicrosOf = (context: ExplainContext): number =>
  Math.max(0, ...simMembers(context).map(({ config }) => config.electionMicros));

export interface Voters {
  /** Excludes voters without a simulated member. Those are still included in `count`. */
  readonly slots: readonly SimMember[];
  readonly count: number;
}

/** Returns the voters in a member's configuration, at the queried time or at a trace position. */
export function votersOf(context: ExplainContext, slot: SimMember, place = context.end): Voters {
  const changed =
    place === context.end
      ? undefined
      : context.index.lastRaft(place, slot.actor, ['switched-to-configuration']);
  const ids = changed?.event.config.voters ?? slot.status?.voters ?? [];
  return { slots: ids.flatMap((id) => simMemberOfId(context, id) ?? []), count: ids.length };
}

/** Returns the running leader with the highest term. */
export function leaderOf(context: ExplainContext): SimMember | undefined {
  return simMembers(context)
    .filter((slot) => slot.life === 'up' && slot.status?.role === 'leader')
    .sort((a, b) => (b.status?.term ?? 0) - (a.status?.term ?? 0))[0];
}

/** Returns a member's Raft state, or undefined if it is not running. */
export async function queryRaft(
  context: ExplainContext,
  slot: SimMember,
): Promise<RaftInspection | undefined> {
  return await context.run.ask(slot.actor, { type: 'raft' });
}

/** A sent message and its delivery or loss. */
export interface MessageDelivery {
  readonly sent: IndexedEvent;
  readonly kind: MessageView['kind'];
  readonly from: number;
  readonly to: number;
  readonly end:
    | EventMatch<TraceOf<'message-delivered'>>
    | EventMatch<TraceOf<'message-lost'>>
    | undefined;
}

/** Returns the delivery record of a peer message, or undefined for any other event. */
export function deliveryOf(
  context: ExplainContext,
  sent: IndexedEvent,
): MessageDelivery | undefined {
  if (!isTrace(sent, ['message-sent'])) return undefined;
  const kind = sentKind(sent.trace);
  const to = simMemberOfId(context, nodeId(sent.trace.to))?.actor;
  if (kind === undefined || to === undefined) return undefined;
  let end: MessageDelivery['end'];
  for (const known of context.index.effectsOf(sent.id)) {
    if (known.place >= context.end || end !== undefined) continue;
    if (isTrace(known, ['message-delivered'])) end = { known, event: known.trace };
    else if (isTrace(known, ['message-lost'])) end = { known, event: known.trace };
  }
  return { sent, kind, from: sent.actor, to, end };
}

const lossOf = (text: string): 'cut' | 'loss' | 'dead' | 'tls' | 'dropped' =>
  text === 'cut' || text === 'loss' || text === 'dead' || text === 'tls' ? text : 'dropped';

/** Converts a delivery record to a fact. */
export function deliveryFact(
  context: ExplainContext,
  { sent, kind, from, to, end }: MessageDelivery,
): WhyFact {
  const names = { kind, from: nameOf(context, from), to: nameOf(context, to) };
  if (end === undefined)
    return { type: 'message', ...names, state: 'travels', micros: undefined, loss: undefined };
  const micros = end.known.at - sent.at;
  if (end.event.type === 'message-delivered')
    return { type: 'message', ...names, state: 'arrived', micros, loss: undefined };
  return { type: 'message', ...names, state: 'lost', micros, loss: lossOf(end.event.reason) };
}

/**
 * Converts a delivery record to a reason. An in-flight message is described as of the queried time.
 */
export function deliveryReason(context: ExplainContext, journey: MessageDelivery): WhyReason {
  const fact = deliveryFact(context, journey);
  return journey.end === undefined
    ? stateReason(context, fact, journey.sent)
    : eventReason(fact, journey.sent);
}

/** Returns the user command that an event records, if any. */
export function commandOf(known: IndexedEvent): SimCommand | undefined {
  if (!isTrace(known, ['command'])) return undefined;
  // The simulator encoded this command.
  return decodeAs<SimCommand>(known.trace.command);
}
