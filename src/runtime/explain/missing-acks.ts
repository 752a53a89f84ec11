/** Explains which voters have acknowledged an entry to the leader, and why the others have not. */

import { majorityOf } from '#base/majority.ts';
import type { RaftInspection } from '#etcd/server/contract/inspection.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { IndexedEvent } from '#runtime/explain/event-index.ts';
import {
  deliveryOf,
  queryRaft,
  simMemberNamed,
  stateReason,
  votersOf,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import { cutBefore, processStatusAt, lossOf } from '#runtime/explain/connectivity.ts';
import type { MissingReason, WhyReason } from '#protocol/explain/why.ts';

/** Returns why the leader lacks a voter's acknowledgment of an index. */
export function missingAckReason(
  context: ExplainContext,
  leader: SimMember,
  voter: SimMember,
  index: number,
  raft: RaftInspection,
): { readonly reason: MissingReason; readonly known: IndexedEvent | undefined } {
  const { life, known } = processStatusAt(context, voter.actor, context.end);
  if (life !== 'up') return { reason: life, known };
  for (const [from, to] of [
    [leader.actor, voter.actor],
    [voter.actor, leader.actor],
  ] as const) {
    const cut = cutBefore(context, from, to, context.end);
    if (cut.cut) return { reason: 'cut', known: cut.known };
  }
  const progress = raft.progress.find(({ id }) => id === voter.status?.id);
  if (progress?.state === 'snapshot')
    return {
      reason: 'snapshot',
      known: context.index.lastRaft(
        context.end,
        leader.actor,
        ['snapshot-sent'],
        (event) => event.peer === voter.status?.id,
      )?.known,
    };
  const ack = context.index.lastTrace(
    context.end,
    ['message-sent'],
    (event, each) =>
      each.actor === voter.actor &&
      event.message === 'MsgAppResp' &&
      event.to === leader.status?.id &&
      event.index >= index &&
      !event.reject,
  );
  const acknowledged = ack && notArrived(context, ack.known);
  if (acknowledged !== undefined) return acknowledged;
  const sent = context.index.lastTrace(
    context.end,
    ['message-sent'],
    (event, each) =>
      each.actor === leader.actor &&
      event.message === 'MsgApp' &&
      event.to === voter.status?.id &&
      event.index < index &&
      index <= event.index + event.entries,
  );
  const carried = sent && notArrived(context, sent.known);
  if (carried !== undefined) return carried;
  if ((voter.status?.lastIndex ?? 0) >= index && (voter.status?.saving ?? 0) > 0)
    return {
      reason: 'saving',
      known: context.index.lastTrace(
        context.end,
        ['save-submitted'],
        (event, each) => each.actor === voter.actor && event.sync,
      )?.known,
    };
  const isSent = progress?.state === 'replicate' && progress.next > index;
  return { reason: isSent ? 'unanswered' : 'behind', known: sent?.known };
}

/** Returns why a message has not arrived, or undefined if it has. */
function notArrived(
  context: ExplainContext,
  sent: IndexedEvent,
): { readonly reason: MissingReason; readonly known: IndexedEvent } | undefined {
  const journey = deliveryOf(context, sent);
  if (journey === undefined || journey.end?.event.type === 'message-delivered') return undefined;
  return journey.end === undefined
    ? { reason: 'on-the-way', known: sent }
    : { reason: lossOf(journey.end.event), known: journey.end.known };
}

/** Returns reasons for the acknowledgments of an index that a leader has and lacks. */
export function acknowledgements(
  context: ExplainContext,
  leader: SimMember,
  index: number,
  raft: RaftInspection,
): { readonly reasons: readonly WhyReason[]; readonly have: number; readonly needed: number } {
  const voters = votersOf(context, leader);
  const match = (slot: SimMember): number =>
    slot === leader
      ? raft.stable
      : (raft.progress.find(({ id }) => id === slot.status?.id)?.match ?? 0);
  const holders = voters.slots.filter((slot) => match(slot) >= index);
  const missing = voters.slots.filter((slot) => match(slot) < index);
  const needed = majorityOf(voters.count);
  const held = stateReason(context, {
    type: 'holders',
    index,
    holders: holders.map(({ name }) => name),
    needed,
    of: voters.count,
  });
  const lacks = missing.map((voter) => {
    if (voter === leader)
      return stateReason(context, {
        type: 'missing-ack',
        index,
        leader: leader.name,
        voter: voter.name,
        reason: 'saving',
        match: match(voter),
      });
    const { reason, known } = missingAckReason(context, leader, voter, index, raft);
    return stateReason(
      context,
      {
        type: 'missing-ack',
        index,
        leader: leader.name,
        voter: voter.name,
        reason,
        match: match(voter),
      },
      known,
    );
  });
  return { reasons: [held, ...lacks], have: holders.length, needed };
}

const FAULTS: readonly MissingReason[] = ['dead', 'crashed', 'frozen', 'cut'];

/** Returns the faults that keep a leader's committed entry from the remaining voters. */
export async function whyLacking(
  context: ExplainContext,
  leader: SimMember,
  index: number,
): Promise<readonly WhyReason[]> {
  if (leader.life !== 'up' || leader.status?.role !== 'leader') return [];
  const raft = await queryRaft(context, leader);
  if (raft === undefined) return [];
  // A new leader has no acknowledgments from before its term, even for entries that a voter has.
  const lacks = (voter: string): boolean =>
    (simMemberNamed(context, voter)?.status?.lastIndex ?? 0) < index;
  return acknowledgements(context, leader, index, raft).reasons.filter(
    ({ fact }) => fact.type === 'missing-ack' && FAULTS.includes(fact.reason) && lacks(fact.voter),
  );
}
