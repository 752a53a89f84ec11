/**
 * Finds the message in which a follower forwarded a proposal. The trace does not link the two, and
 * times do not suffice, because a thawed member runs many steps at once. With synchronous storage,
 * a follower takes no Ready during an fsync, and sends a Ready's messages only after saving it.
 */

import { isRuleDisabled } from '#etcd/server/contract/broken-rules.ts';
import {
  deliveryOf,
  simMemberAt,
  type ExplainContext,
  type MessageDelivery,
} from '#runtime/explain/context.ts';
import { isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';
import { completionOf } from '#runtime/explain/save-trace.ts';

const isProposal = (known: IndexedEvent): boolean => isTrace(known, ['request-proposed']);
const isFsync = (known: IndexedEvent): boolean =>
  isTrace(known, ['save-submitted']) && known.trace.sync;
const entriesForwarded = (known: IndexedEvent): number =>
  isTrace(known, ['message-sent']) && known.trace.message === 'MsgProp' ? known.trace.entries : 0;

/** Returns the proposals that were handed to Raft together with this one, in order. */
export function batchOf(
  { index }: ExplainContext,
  proposed: IndexedEvent,
): readonly IndexedEvent[] {
  const isInBatch = (place: number): boolean =>
    index
      .between(place, place + 1)
      .some((known) => known.actor === proposed.actor && isProposal(known));
  let [from, to] = [proposed.place, proposed.place + 1];
  while (isInBatch(from - 1)) from--;
  while (isInBatch(to)) to++;
  return index.between(from, to);
}

/** Returns the actor's later events at the same instant, up to its next proposal. */
function eventsAfter({ index, end }: ExplainContext, from: IndexedEvent): IndexedEvent[] {
  const events = index
    .between(from.place + 1, Math.min(index.endAt(from.at), end))
    .filter(({ actor }) => actor === from.actor);
  const next = events.findIndex(isProposal);
  return next < 0 ? events : events.slice(0, next);
}

interface Ready {
  readonly proposals: readonly IndexedEvent[];
  /** The member's events from when it took the Ready. */
  readonly events: readonly IndexedEvent[];
}

/** Returns the member's latest fsync since it started, if any. */
function lastFsync(
  { index }: ExplainContext,
  { actor, place }: IndexedEvent,
): IndexedEvent | undefined {
  const last = index.lastOf(
    place,
    ['save-submitted', 'raft-started'],
    (known) => known.actor === actor && (known.raft !== undefined || isFsync(known)),
  );
  return last && isFsync(last) ? last : undefined;
}

/** Returns the Ready with a proposal, or undefined while an earlier fsync holds it back. */
function readyOf(
  context: ExplainContext,
  proposed: IndexedEvent,
  waitsForDisk: boolean,
): Ready | undefined {
  const isOwn = ({ actor }: IndexedEvent): boolean => actor === proposed.actor;
  const save = waitsForDisk ? lastFsync(context, proposed) : undefined;
  const saved = save && completionOf(context, save);
  if (save === undefined || (saved !== undefined && saved.place < proposed.place)) {
    const proposals = batchOf(context, proposed);
    return { proposals, events: eventsAfter(context, proposals.at(-1) ?? proposed) };
  }
  return (
    saved && {
      proposals: context.index.between(save.place, saved.place).filter(isOwn).filter(isProposal),
      // The completion's own effects belong to the previous Ready.
      events: eventsAfter(context, saved).filter(({ cause }) => cause !== saved.id),
    }
  );
}

export interface Forward {
  readonly delivery: MessageDelivery;
  /** The proposal's position among the message's entries. */
  readonly offset: number;
}

/** Returns undefined until the message is sent, and if the match would be a guess. */
export function forwardOf(context: ExplainContext, proposed: IndexedEvent): Forward | undefined {
  const config = simMemberAt(context, proposed.actor)?.config;
  const waitsForDisk =
    config !== undefined &&
    config.storage !== 'async' &&
    !isRuleDisabled(config, 'ack-before-flush');
  const { proposals = [], events = [] } = readyOf(context, proposed, waitsForDisk) ?? {};
  const first = events.find(
    (known) => (waitsForDisk && isFsync(known)) || entriesForwarded(known) > 0,
  );
  const cause = first && (isFsync(first) ? completionOf(context, first)?.id : first.cause);
  // Messages keep the order of their proposals, and have one entry for each.
  const slots = (cause === undefined ? [] : context.index.effectsOf(cause))
    .filter(({ place }) => place >= (first?.place ?? 0) && place < context.end)
    .flatMap((sent) => Array.from({ length: entriesForwarded(sent) }, (_, at) => ({ sent, at })));
  // The member's own proposals, such as publish, have no event, so positions would be unknown.
  const slot = slots.length === proposals.length ? slots[proposals.indexOf(proposed)] : undefined;
  const delivery = slot && deliveryOf(context, slot.sent);
  return delivery && slot && { delivery, offset: slot.at };
}
