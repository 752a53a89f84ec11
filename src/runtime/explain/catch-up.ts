/** Explains how the last member to receive a committed entry caught up, if it was behind. */

import type { CatchUpFault, LogPosition, WhyReason } from '#protocol/explain/why.ts';
import { cutBefore, processStatusAt } from '#runtime/explain/connectivity.ts';
import {
  eventReason,
  feedReasons,
  nameOf,
  simMembers,
  ticksToMicros,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import { isRaft, isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';

/** The arrival of entries at a follower. A snapshot has no first entry. */
interface Receipt {
  readonly known: IndexedEvent;
  readonly first: number | undefined;
  readonly last: number;
}

function receiptOf(
  context: ExplainContext,
  actor: number,
  { index, term }: LogPosition,
): Receipt | undefined {
  const appended = context.index.lastRaft(
    context.end,
    actor,
    ['entries-appended'],
    (event) => event.first <= index && index <= event.last && event.term >= term,
  );
  if (appended !== undefined) {
    const { first, last, proposed } = appended.event;
    return proposed ? undefined : { known: appended.known, first, last };
  }
  const restored = context.index.lastRaft(
    context.end,
    actor,
    ['snapshot-restore-started'],
    (event) => event.committed < index && index <= event.index,
  );
  return restored && { known: restored.known, first: undefined, last: restored.event.index };
}

/** Returns the fault that kept a leader's messages from a member at one of the leader's events. */
function faultAt(
  context: ExplainContext,
  actor: number,
  { actor: leader, place }: IndexedEvent,
): { readonly fault: CatchUpFault; readonly known: IndexedEvent | undefined } | undefined {
  const joined = context.index.lastTrace(
    context.end,
    ['member-started'],
    (event) => event.member === actor && event.incarnation === 1,
  );
  if (joined !== undefined && joined.known.place > place) return undefined;
  const { life, known } = processStatusAt(context, actor, place);
  if (life !== 'up') return { fault: life === 'frozen' ? 'frozen' : 'down', known };
  const link = cutBefore(context, leader, actor, place);
  return link.cut ? { fault: 'cut', known: link.known } : undefined;
}

/** Returns what a member had to give up first: its leadership, and conflicting entries. */
function concessions(
  context: ExplainContext,
  origin: IndexedEvent,
  receipt: IndexedEvent,
): readonly WhyReason[] {
  return ['stepped-down', 'truncated'].flatMap((type) =>
    feedReasons(
      context,
      context.index.lastRaft(
        receipt.place,
        receipt.actor,
        ['became-follower', 'conflict-found'],
        (_, { id, place }) => place > origin.place && context.index.itemOf(id)?.fact.type === type,
      )?.known,
    ),
  );
}

/**
 * Returns no reasons if the entry's creation is no longer retained.
 * @param commit the event in which a leader committed the entry
 */
export function whyCaughtUp(
  context: ExplainContext,
  entry: LogPosition,
  commit: IndexedEvent | undefined,
): readonly WhyReason[] {
  const { index, term } = entry;
  const origin = context.index.lastOf(
    context.end,
    ['entries-appended'],
    (each) =>
      isRaft(each, ['entries-appended']) &&
      each.raft.proposed &&
      each.raft.term === term &&
      each.raft.first <= index &&
      index <= each.raft.last,
  );
  if (origin === undefined || commit === undefined) return [];
  const [receipt] = simMembers(context)
    .filter(({ status }) => (status?.lastIndex ?? 0) >= index)
    .flatMap(({ actor }) => receiptOf(context, actor, entry) ?? [])
    .sort((a, b) => b.known.place - a.known.place);
  if (receipt === undefined) return [];
  const { known, first, last } = receipt;
  const delivered = context.index.get(known.cause);
  if (delivered === undefined || !isTrace(delivered, ['message-delivered'])) return [];
  const [missed] = [origin, commit]
    .filter(({ place }) => place < known.place)
    .flatMap((when) => faultAt(context, known.actor, when) ?? []);
  // Some member is always last, which does not make it behind.
  if (missed === undefined && known.at - commit.at <= ticksToMicros(context, 1)) return [];
  const member = nameOf(context, known.actor);
  const leader = nameOf(context, delivered.trace.from);
  return [
    ...(missed === undefined
      ? []
      : [eventReason({ type: 'fell-behind', member, index, fault: missed.fault }, missed.known)]),
    ...concessions(context, origin, known),
    eventReason({ type: 'caught-up', member, leader, first, last, after: missed?.fault }, known),
  ];
}
