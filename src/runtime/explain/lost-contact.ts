/** Finds the fault that came between a running leader and its followers. */

import { majorityOf } from '#base/majority.ts';
import {
  idName,
  nameOf,
  simMemberAt,
  simMemberOfId,
  votersOf,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import { isRaft, isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';
import {
  clockFault,
  clockRateAt,
  faultsOnRoundTrip,
  faultsOnWay,
  mainFault,
  sufficientFaults,
  type Instant,
  type ObservedFault,
} from '#runtime/explain/observed-faults.ts';
import { lastAcceptedMessage } from '#runtime/explain/timer-start.ts';

/** Returns the faults that made a leader's quorum check fail. */
export function quorumFaults(
  context: ExplainContext,
  fell: IndexedEvent,
): readonly ObservedFault[] {
  const { actor, place } = fell;
  const check = context.index.lastRaft(place, actor, ['quorum-not-active']);
  const leader = simMemberAt(context, actor);
  if (check === undefined || leader === undefined) return [];
  const at = fell.at - leader.config.electionMicros / clockRateAt(context, actor, place);
  const wait = { from: { at, place: context.index.endAt(at - 1) }, to: fell };
  const active = new Set(check.event.active.map((id) => idName(context, id)));
  const { slots, count } = votersOf(context, leader, place);
  const faults = slots
    .filter((slot) => slot !== leader && !active.has(slot.name))
    .flatMap(
      (slot) =>
        mainFault(context, faultsOnRoundTrip(context, actor, slot.actor, wait), wait) ??
        clockFault(context, actor, wait, 'fast') ??
        [],
    );
  return sufficientFaults(faults, count - majorityOf(count) + 1);
}

export interface MissedHeartbeats extends ObservedFault {
  readonly member: string;
  /** When the member last heard from the leader, in virtual µs. */
  readonly since: number;
}

/** Returns the fault for which a member had not heard from a leader by a given time. */
export function missedHeartbeats(
  context: ExplainContext,
  leader: number,
  actor: number,
  to: Instant,
): MissedHeartbeats | undefined {
  const { index } = context;
  const heard = lastAcceptedMessage(context, actor, to.place);
  const asked = index.lastRaft(to.place, leader, ['became-candidate'])?.known;
  // A member that has not heard of the win has been waiting since the campaign.
  const isNew = asked !== undefined && asked.place > (heard?.place ?? -1);
  const from = isNew ? asked : (heard ?? { at: index.since, place: 0 });
  const wait = { from, to };
  const faults = (isNew ? faultsOnRoundTrip : faultsOnWay)(context, leader, actor, wait);
  const fault =
    mainFault(context, [...faults, clockFault(context, leader, wait, 'slow')], wait) ??
    clockFault(context, actor, wait, 'fast');
  return (
    fault && {
      ...fault,
      known: fault.known ?? heard,
      member: nameOf(context, actor),
      since: from.at,
    }
  );
}

/** Follows a member's move beyond a term back to the candidacy that started the next one. */
export function firstCandidacy(
  context: ExplainContext,
  actor: number,
  term: number,
  before: number,
): IndexedEvent | undefined {
  const left = context.index.lastRaft(
    before,
    actor,
    ['became-candidate', 'higher-term-received'],
    (event) =>
      event.type === 'became-candidate'
        ? event.term === term + 1
        : event.term <= term && event.messageTerm > term,
  );
  if (left?.event.type !== 'higher-term-received') return left?.known;
  const peer = simMemberOfId(context, left.event.peer);
  return peer && firstCandidacy(context, peer.actor, term, left.known.place);
}

/**
 * Returns why a candidate, and the members that granted it a pre-vote, had given up on a leader. If
 * their faults differ, the latest one counts, because the leader had survived the others.
 */
export function candidacyFaults(
  context: ExplainContext,
  leader: number,
  candidacy: IndexedEvent,
): readonly MissedHeartbeats[] {
  const { index } = context;
  const started = index.lastRaft(candidacy.place, candidacy.actor, ['election-started'])?.known;
  if (started === undefined) return [];
  const preVotes = index
    .between(started.place, candidacy.place)
    .filter(
      (known) =>
        isRaft(known, ['vote-cast']) &&
        known.actor !== leader &&
        simMemberOfId(context, known.raft.peer)?.actor === candidacy.actor,
    );
  const missed = [started, ...preVotes].flatMap((known) => {
    const fault = missedHeartbeats(context, leader, known.actor, known);
    const forced = index.lastTrace(
      known.place,
      ['timeout-forced'],
      ({ member }) => member === known.actor,
    );
    return fault !== undefined && (forced?.known.at ?? -1) < fault.since ? [fault] : [];
  });
  const [latest] = missed.toSorted((a, b) => b.since - a.since);
  return missed.filter(({ obstacle }) => obstacle.type === latest?.obstacle.type);
}

/** Returns whether `play timeout` brought an event about. */
export function isForced({ index }: ExplainContext, { cause }: IndexedEvent): boolean {
  const known = index.get(cause);
  return known !== undefined && isTrace(known, ['timeout-forced']);
}
