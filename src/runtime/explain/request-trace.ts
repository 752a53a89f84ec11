/**
 * Collects all trace events of one request, from the client's call to the response, including its
 * entry's writes on every member.
 */

import { nodeId } from '#base/brand.ts';
import {
  isRaft,
  isTrace,
  type DecidedMessage,
  type EventMatch,
  type IndexedEvent,
  type RaftOf,
  type TraceOf,
} from '#runtime/explain/event-index.ts';
import {
  deliveryOf,
  simMemberOfId,
  simMembers,
  type ExplainContext,
  type MessageDelivery,
} from '#runtime/explain/context.ts';
import { batchOf, forwardOf, type Forward } from '#runtime/explain/request-forward.ts';
import { saveOf, type SaveTrace } from '#runtime/explain/save-trace.ts';

/** Replication of the entry to one follower. */
export interface ReplicaTrace {
  readonly actor: number;
  readonly sent: MessageDelivery | undefined;
  readonly appended: IndexedEvent | undefined;
  readonly save: SaveTrace | undefined;
  readonly ack: MessageDelivery | undefined;
}

export interface RequestTrace {
  readonly opened: EventMatch<TraceOf<'call-opened'>>;
  readonly client: number;
  readonly delivered: EventMatch<TraceOf<'call-delivered'>> | undefined;
  readonly received: IndexedEvent | undefined;
  readonly proposed: EventMatch<TraceOf<'request-proposed'>> | undefined;
  readonly forward: MessageDelivery | undefined;
  /** The leader that receives the proposal. */
  readonly leader: number | undefined;
  readonly appended: EventMatch<RaftOf<'entries-appended'>> | undefined;
  readonly index: number | undefined;
  readonly leaderSave: SaveTrace | undefined;
  readonly replicas: readonly ReplicaTrace[];
  readonly commit: EventMatch<RaftOf<'commit-advanced'>> | undefined;
  /** Events in which each member learned of the commit and applied the entry. */
  readonly commitNotices: readonly IndexedEvent[];
  readonly applied: readonly IndexedEvent[];
  readonly readWaiting: IndexedEvent | undefined;
  readonly readAsked: MessageDelivery | undefined;
  readonly readConfirmed: EventMatch<TraceOf<'read-confirmed'>> | undefined;
  /** Set if the user made the leader give the read index without asking a quorum. */
  readonly readChoice: DecidedMessage | undefined;
  readonly answered: EventMatch<TraceOf<'request-answered'>> | undefined;
  readonly reply: IndexedEvent | undefined;
  readonly ended: EventMatch<TraceOf<'call-ended'>> | undefined;
  readonly cancelled: IndexedEvent | undefined;
  readonly failed: EventMatch<TraceOf<'call-failed'>> | undefined;
  readonly watched: readonly IndexedEvent[];
}

type CallEvents = Pick<
  RequestTrace,
  | 'delivered'
  | 'received'
  | 'proposed'
  | 'readWaiting'
  | 'answered'
  | 'reply'
  | 'ended'
  | 'cancelled'
  | 'failed'
>;
type Writable<T> = { -readonly [K in keyof T]: T[K] };

const NOTHING: CallEvents = {
  delivered: undefined,
  received: undefined,
  proposed: undefined,
  readWaiting: undefined,
  answered: undefined,
  reply: undefined,
  ended: undefined,
  cancelled: undefined,
  failed: undefined,
};

/** Collects the events that refer to the call directly. */
function ownEvents(
  context: ExplainContext,
  opened: IndexedEvent,
  client: number,
  call: number,
): CallEvents {
  const own: Writable<CallEvents> = { ...NOTHING };
  for (const known of context.index.between(opened.place, context.end)) {
    const event = known.trace;
    if (event === undefined || !('call' in event) || event.call !== call) continue;
    // A client's own events identify it through their event ID.
    if ('client' in event ? event.client !== client : known.actor !== client) continue;
    switch (event.type) {
      case 'call-delivered':
        if (event.what === 'open') own.delivered ??= { known, event };
        // A stream delivers replies before its final response.
        else if (event.what === 'reply' && own.answered !== undefined) own.reply ??= known;
        break;
      case 'request-received':
        own.received ??= known;
        break;
      case 'request-proposed':
        own.proposed ??= { known, event };
        break;
      case 'read-waiting':
        own.readWaiting ??= known;
        break;
      case 'request-answered':
        own.answered ??= { known, event };
        break;
      case 'call-cancelled':
        own.cancelled ??= known;
        break;
      case 'call-ended':
        own.ended ??= { known, event };
        break;
      case 'call-failed':
        own.failed ??= { known, event };
        break;
      default:
    }
  }
  return own;
}

function sentBy(
  context: ExplainContext,
  cause: IndexedEvent | undefined,
  message: string,
): MessageDelivery | undefined {
  if (cause === undefined) return undefined;
  const isIt = (known: IndexedEvent): boolean =>
    isTrace(known, ['message-sent']) &&
    known.trace.message === message &&
    known.place < context.end;
  // Requests from the same step are sent together, with the last one's event as the cause.
  const sent =
    context.index.effectsOf(cause.id).find(isIt) ??
    context.index
      .between(cause.place, Math.min(cause.place + 64, context.end))
      .find((known) => known.at === cause.at && known.actor === cause.actor && isIt(known));
  return sent === undefined ? undefined : deliveryOf(context, sent);
}

function appendedBy(
  context: ExplainContext,
  proposed: EventMatch<TraceOf<'request-proposed'>>,
  leader: number,
  forward: MessageDelivery | undefined,
): EventMatch<RaftOf<'entries-appended'>> | undefined {
  const isIt = (known: IndexedEvent): boolean =>
    known.actor === leader && isRaft(known, ['entries-appended']) && known.raft.proposed;
  const known = !proposed.event.forwarded
    ? context.index
        .between(proposed.known.place - 200, proposed.known.place)
        .findLast((each) => each.at === proposed.known.at && isIt(each))
    : forward?.end === undefined
      ? undefined
      : context.index.effectsOf(forward.end.known.id).find(isIt);
  return known !== undefined && isRaft(known, ['entries-appended'])
    ? { known, event: known.raft }
    : undefined;
}

/** @param term set if the entry is uncommitted, so that another term's entry may have its index */
function replicaOf(
  context: ExplainContext,
  actor: number,
  leader: number,
  from: IndexedEvent,
  index: number,
  term: number | undefined,
): ReplicaTrace {
  const id = simMembers(context)[actor - 1]?.status?.id;
  let sent: MessageDelivery | undefined;
  let appended: IndexedEvent | undefined;
  let ack: MessageDelivery | undefined;
  for (const known of context.index.between(from.place, context.end)) {
    if (ack?.end?.event.type === 'message-delivered') break;
    if (
      known.actor === leader &&
      isTrace(known, ['message-sent']) &&
      known.trace.message === 'MsgApp' &&
      known.trace.to === id
    ) {
      const carries =
        (term ?? known.trace.term) === known.trace.term &&
        known.trace.index < index &&
        index <= known.trace.index + known.trace.entries;
      // A lost append is resent. Use the one that was delivered.
      if (carries && appended === undefined && sent?.end?.event.type !== 'message-delivered')
        sent = deliveryOf(context, known) ?? sent;
    } else if (
      known.actor === actor &&
      isRaft(known, ['entries-appended']) &&
      known.raft.first <= index &&
      index <= known.raft.last &&
      (term === undefined || known.raft.term === term)
    )
      appended ??= known;
    else if (appended !== undefined && known.actor === actor && isTrace(known, ['message-sent'])) {
      const { message, reject, index: acknowledged, term: ackTerm } = known.trace;
      if (
        message === 'MsgAppResp' &&
        !reject &&
        acknowledged >= index &&
        (term ?? ackTerm) === ackTerm
      )
        ack = deliveryOf(context, known) ?? ack;
    }
  }
  return { actor, sent, appended, save: saveOf(context, appended), ack };
}

/**
 * Collects a request's events, or returns undefined if it is no longer retained.
 * @param id the event that opened the call
 */
export function traceRequest(context: ExplainContext, id: number): RequestTrace | undefined {
  const known = context.index.get(id);
  if (known === undefined || !isTrace(known, ['call-opened'])) return undefined;
  const opened = { known, event: known.trace };
  const client = known.actor;
  const own = ownEvents(context, known, client, known.trace.call);
  const { proposed } = own;
  const leader =
    proposed === undefined ? undefined : simMemberOfId(context, nodeId(proposed.event.to))?.actor;
  const forward =
    proposed?.event.forwarded === true ? forwardOf(context, proposed.known) : undefined;
  const entry = entryTrace(context, proposed, leader, forward);
  const readAsked = sentBy(context, own.readWaiting, 'MsgReadIndex');
  const readConfirmed = confirmedBy(context, own);
  return {
    opened,
    client,
    ...own,
    forward: forward?.delivery,
    leader,
    ...entry,
    readAsked,
    readConfirmed,
    readChoice:
      readConfirmed &&
      context.index.lastChoice(
        readConfirmed.known.place,
        ({ known: { place }, event, does }) =>
          does === 'answer' &&
          event.from === readConfirmed.known.actor &&
          place > (own.readWaiting?.place ?? Infinity),
      ),
  };
}

type EntryTrace = Pick<
  RequestTrace,
  | 'appended'
  | 'index'
  | 'leaderSave'
  | 'replicas'
  | 'commit'
  | 'commitNotices'
  | 'applied'
  | 'watched'
>;
const NO_ENTRY: EntryTrace = {
  appended: undefined,
  index: undefined,
  leaderSave: undefined,
  replicas: [],
  commit: undefined,
  commitNotices: [],
  applied: [],
  watched: [],
};

function entryTrace(
  context: ExplainContext,
  proposed: CallEvents['proposed'],
  leader: number | undefined,
  forward: Forward | undefined,
): EntryTrace {
  if (proposed === undefined || leader === undefined) return NO_ENTRY;
  const appended = appendedBy(context, proposed, leader, forward?.delivery);
  if (appended === undefined) return NO_ENTRY;
  const offset = forward?.offset ?? batchOf(context, proposed.known).indexOf(proposed.known);
  const index = Math.min(appended.event.last, appended.event.first + offset);
  const { place } = appended.known;
  const later = context.index.between(place, context.end);
  const firstOf = (holds: (known: IndexedEvent) => boolean): readonly IndexedEvent[] => {
    const found = new Map<number, IndexedEvent>();
    for (const known of later)
      if (!found.has(known.actor) && holds(known)) found.set(known.actor, known);
    return [...found.values()];
  };
  const covers = (
    known: IndexedEvent,
  ): known is IndexedEvent & { readonly raft: RaftOf<'commit-advanced'> } =>
    isRaft(known, ['commit-advanced']) && known.raft.previous < index && index <= known.raft.index;
  const committed = later.find(
    (known) =>
      covers(known) &&
      known.raft.reason === 'quorum' &&
      hasEntry(context, known, leader, appended, index),
  );
  const { request } = proposed.event;
  const term = committed === undefined ? appended.event.term : undefined;
  const applied = firstOf(
    (known) => isTrace(known, ['applied']) && known.trace.request === request,
  );
  return {
    appended,
    index,
    leaderSave: saveOf(context, appended.known),
    replicas: simMembers(context)
      .filter(({ actor, status }) => actor !== leader && status !== undefined)
      .map(({ actor }) => replicaOf(context, actor, leader, appended.known, index, term)),
    commit:
      committed !== undefined && covers(committed)
        ? { known: committed, event: committed.raft }
        : undefined,
    commitNotices:
      committed === undefined
        ? []
        : firstOf(
            (known) =>
              covers(known) &&
              known.raft.reason === 'told-by-leader' &&
              known.place > committed.place,
          ),
    applied,
    watched: applied.flatMap((known) =>
      context.index
        .effectsOf(known.id)
        .filter((effect) => isTrace(effect, ['watch-delivered']) && effect.place < context.end),
    ),
  };
}

/**
 * Returns whether the committing leader had this entry at the index, as opposed to one that
 * overwrote it.
 */
function hasEntry(
  context: ExplainContext,
  committed: IndexedEvent,
  leader: number,
  { known: appended, event: { term } }: EventMatch<RaftOf<'entries-appended'>>,
  index: number,
): boolean {
  const applied = context.index.first(
    committed.place,
    context.end,
    (known) =>
      known.actor === committed.actor && isTrace(known, ['applied']) && known.trace.index >= index,
  )?.trace;
  if (applied?.type === 'applied' && applied.index === index) return applied.term === term;
  if (committed.actor === leader) {
    const again = context.index.lastRaft(
      committed.place,
      leader,
      ['conflict-found'],
      (event, known) => event.index <= index && known.place > appended.place,
    );
    return again === undefined;
  }
  const own = context.index.lastRaft(
    committed.place,
    committed.actor,
    ['entries-appended'],
    (event) => event.first <= index && index <= event.last,
  );
  return (
    own !== undefined &&
    !own.event.proposed &&
    own.event.term >= term &&
    own.known.place > appended.place
  );
}

function confirmedBy(
  context: ExplainContext,
  { readWaiting, answered }: CallEvents,
): RequestTrace['readConfirmed'] {
  if (readWaiting === undefined) return undefined;
  const known =
    answered === undefined
      ? context.index.last(
          context.end,
          (each) =>
            each.actor === readWaiting.actor &&
            each.place > readWaiting.place &&
            isTrace(each, ['read-confirmed']),
        )
      : context.index.get(answered.known.cause);
  return known !== undefined && isTrace(known, ['read-confirmed'])
    ? { known, event: known.trace }
    : undefined;
}

/** Returns a request's outcome. `given-up` means that the client stopped waiting. */
export function outcomeOf(
  trace: Pick<RequestTrace, 'answered' | 'ended' | 'cancelled' | 'failed'>,
): 'waiting' | 'done' | 'failed' | 'given-up' {
  if (trace.ended !== undefined) return trace.ended.event.code === 0 ? 'done' : 'failed';
  if (trace.failed !== undefined) return 'failed';
  if (trace.cancelled !== undefined) return 'given-up';
  return 'waiting';
}
