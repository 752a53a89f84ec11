/** Finds why a campaign that no voter refused ended without a majority. */

import { majorityOf } from '#base/majority.ts';
import { LIFE_EVENTS } from '#runtime/explain/connectivity.ts';
import {
  idName,
  simMemberAt,
  ticksToMicros,
  votersOf,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import { isRaft, isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';
import {
  clockFault,
  faultsOnRoundTrip,
  mainFault,
  processFaultAt,
  sufficientFaults,
  type Instant,
  type ObservedFault,
} from '#runtime/explain/observed-faults.ts';
import { isDelay } from '#runtime/requests/obstacle.ts';

export interface Setback {
  readonly reason: 'interrupted' | 'obstructed' | 'overtaken';
  readonly faults?: readonly Pick<ObservedFault, 'obstacle'>[];
}

const ENDINGS = [
  'election-started',
  'became-follower',
  'became-candidate',
  'became-leader',
] as const;

/** Returns the faults that kept a majority's votes from a candidate. */
function missingVotes(
  context: ExplainContext,
  from: IndexedEvent,
  to: Instant,
): readonly ObservedFault[] {
  const { actor } = from;
  const candidate = simMemberAt(context, actor);
  if (candidate === undefined) return [];
  const wait = { from, to, isCampaign: true };
  const answered = context.index
    .between(from.place, to.place)
    .flatMap((known) =>
      known.actor === actor && isRaft(known, ['vote-received'])
        ? idName(context, known.raft.peer)
        : [],
    );
  const { slots, count } = votersOf(context, candidate, from.place);
  const faults = slots
    .filter((slot) => slot !== candidate && !answered.includes(slot.name))
    .flatMap(
      (slot) => mainFault(context, faultsOnRoundTrip(context, actor, slot.actor, wait), wait) ?? [],
    );
  const enough = count - majorityOf(count) + 1;
  // Every failover lacks the old leader's vote.
  const isOrdinary = faults.length < enough && faults.every(({ obstacle }) => !isDelay(obstacle));
  return isOrdinary ? [] : sufficientFaults(faults, enough);
}

/** By the start of each ended campaign, because the page repeats its queries. */
const missedBy = new WeakMap<IndexedEvent, readonly ObservedFault[]>();

/** Returns undefined if the campaign succeeded, is still open, or shows no reason. */
export function setbackOf(
  context: ExplainContext,
  start: IndexedEvent,
  until: Instant,
): Setback | undefined {
  const { actor } = start;
  const end = context.index.first(start.place + 1, until.place, (known) =>
    isTrace(known, LIFE_EVENTS)
      ? known.trace.member === actor
      : known.actor === actor && isRaft(known, ENDINGS),
  );
  if (end !== undefined && isRaft(end, ['became-candidate', 'became-leader'])) return undefined;
  const isPreVote = start.raft?.type === 'became-pre-candidate';
  if (end === undefined && (isPreVote || until.place === context.end)) return undefined;
  const faults = (end && missedBy.get(start)) ?? missingVotes(context, start, end ?? until);
  if (end !== undefined) missedBy.set(start, faults);
  if (faults.length > 0) return { reason: 'obstructed', faults };
  if (end === undefined) return undefined;
  const obstacle = processFaultAt(context, actor, end.place + 1);
  if (obstacle !== undefined)
    return isPreVote ? undefined : { reason: 'interrupted', faults: [{ obstacle }] };
  if (end.raft?.type === 'became-follower')
    return end.raft.reason === 'higher-term' ? { reason: 'overtaken' } : undefined;
  // A clock is at fault only if it left too little time for a healthy round trip.
  const isRushed = end.at - start.at <= ticksToMicros(context, 1);
  const clock =
    isRushed && !isPreVote && clockFault(context, actor, { from: start, to: end }, 'fast');
  return clock ? { reason: 'obstructed', faults: [clock] } : undefined;
}
