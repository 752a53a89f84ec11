/** Finds leaderships and election attempts. */

import { elementAt } from '#base/assert.ts';
import { groupBy } from '#base/group-by.ts';
import type { ElectionAttempt } from '#analysis/incident/incident.ts';
import type { LogObservation } from '#analysis/incident/log/observations.ts';
import { within, type ObservationIndex } from '#analysis/incident/observation-index.ts';

/** A leader and its term. Raft allows at most one per term. */
export interface Leadership {
  readonly term: number;
  readonly leader: string;
  /** -Infinity if it was already leader when the logs start. */
  readonly at: number;
  /** -Infinity if it was elected before the start of every log that names it. */
  readonly from: number;
  readonly observations: readonly LogObservation[];
}

/** A line that shows who led in a term. */
interface Mention {
  readonly term: number;
  readonly leader: string;
  /** Whether the member followed that leader before its log starts. */
  readonly isInherited: boolean;
  readonly observation: LogObservation;
}

/** Yields the mentions in one member's log. */
function* mentionsIn(record: ObservationIndex, member: string): Generator<Mention> {
  /** The member's term before its latest change of role. */
  let term = 0;
  let isFirst = true;
  for (const observation of record.own(member)) {
    const { logged, about } = observation;
    const former =
      logged.type === 'leader-lost' || logged.type === 'handed-over'
        ? about
        : logged.type === 'leader' && logged.former !== undefined
          ? record.speakers.nameOf(logged.former)
          : undefined;
    if (logged.type === 'higher-term') term = logged.left;
    else if (logged.type === 'campaign' || logged.type === 'handed-over') term = logged.term;
    // A leader that steps down keeps its term.
    else if (logged.type === 'no-quorum') term = Infinity;
    else if (logged.type === 'leader-lost' && term === Infinity) term = logged.term;
    if (isFirst && former !== undefined && term > 0 && term < Infinity) {
      yield { term, leader: former, isInherited: true, observation };
      isFirst = false;
    }
    if (logged.type === 'leader' || (logged.type === 'role' && logged.role === 'leader')) {
      const leader = logged.type === 'leader' ? about : member;
      yield { term: logged.term, leader, isInherited: false, observation };
      isFirst = false;
    }
  }
}

/**
 * Returns the times of starts that reset the term, such as a restore from a snapshot. They show up
 * as a member naming a leader that contradicts the one it knew before.
 */
function termResets(record: ObservationIndex, mentions: readonly Mention[]): readonly number[] {
  const resets: number[] = [];
  const starts = groupBy(record.all('start'), ({ member }) => member);
  const known = new Map<string, Mention>();
  for (const mention of mentions) {
    const { term, leader, observation } = mention;
    const { member, at } = observation;
    // Its log may start after the others have seen a higher term.
    const last = known.get(member) ?? [...known.values()].find((one) => one.term > term);
    const restart = last && within(starts.get(member) ?? [], last.observation.at, at).at(-1);
    // A restarted member cannot still be leader in its old term.
    const isKept = term === last?.term && leader === last.leader && leader !== member;
    if (last !== undefined && restart !== undefined && term <= last.term && !isKept) {
      resets.push(restart.at);
      known.clear();
    }
    known.set(member, mention);
  }
  return resets;
}

/** Returns all leaderships in chronological order. */
export function findLeaderships(record: ObservationIndex): readonly Leadership[] {
  const mentions = record.speakers.members
    .flatMap((member) => [...mentionsIn(record, member)])
    .toSorted((a, b) => a.observation.at - b.observation.at);
  const resets = termResets(record, mentions);
  const eras = groupBy(mentions, (one) => resets.findLastIndex((at) => at <= one.observation.at));
  return [...eras.values()]
    .flatMap((era) => [...groupBy(era, ({ term }) => term)].toSorted(([a], [b]) => a - b))
    .map(([, all], index) => leadershipOf(record, all, index === 0));
}

/** Returns whether the logs have the election itself, and not only its result. */
export const showsElection = (
  record: ObservationIndex,
  { leader, term, observations }: Pick<Leadership, 'leader' | 'term' | 'observations'>,
): boolean =>
  observations.some(({ logged }) => logged.type === 'role') ||
  record
    .all('vote-given')
    .some(({ about, logged }) => about === leader && logged.term === term && !logged.isPre);

/**
 * Returns whether a member's log would show any election that it started after a given time. A log
 * that starts later does, if the member then still had the leader of that time.
 */
export function showsElectionsSince(
  record: ObservationIndex,
  member: string,
  at: number,
  leader: string | undefined,
): boolean {
  if (record.since(member) <= at) return true;
  const [first] = mentionsIn(record, member);
  return first?.isInherited === true && first.leader === leader;
}

/** @param mentions those of one term, in time order */
function leadershipOf(
  record: ObservationIndex,
  mentions: readonly Mention[],
  isFirst: boolean,
): Leadership {
  const first = elementAt(mentions, 0);
  const dated = mentions.filter(({ isInherited }) => !isInherited);
  const own = dated.find(({ observation }) => observation.logged.type === 'role');
  const { term, leader } = own ?? dated[0] ?? first;
  const found = { term, leader, observations: dated.map(({ observation }) => observation) };
  const [line] = found.observations;
  // Otherwise, the leader's own log would have its election.
  const isEarlier = first.isInherited || (isFirst && record.since(leader) < first.observation.from);
  if (line !== undefined && (!isEarlier || showsElection(record, found)))
    return { ...found, at: line.at, from: line.from };
  const observations = mentions.map(({ observation }) => observation);
  const at = isFirst ? -Infinity : record.since(first.observation.member);
  return { term, leader, observations, at, from: -Infinity };
}

interface Attempt {
  readonly first: LogObservation;
  readonly term: number;
  readonly observations: LogObservation[];
}

function outcomeOf(
  record: ObservationIndex,
  { first, observations }: Attempt,
  to: number,
): ElectionAttempt['outcome'] {
  if (observations.some(({ logged }) => logged.type === 'role' && logged.role === 'leader'))
    return 'won';
  const refusals = within(record.all('vote-refused'), first.at - 1, to).filter(
    ({ about }) => about === first.member,
  );
  if (refusals.some(({ logged }) => logged.why === 'log')) return 'behind';
  if (refusals.some(({ logged }) => logged.why === 'lease')) return 'leader';
  if (refusals.length > 0) return 'taken';
  return observations.some(({ logged }) => logged.type === 'vote-heard') ? 'unknown' : 'alone';
}

function* attemptsOf(record: ObservationIndex, member: string): Generator<ElectionAttempt> {
  let open: Attempt | undefined;
  const close = function* (to: LogObservation | undefined): Generator<ElectionAttempt> {
    if (open === undefined) return;
    const until = to?.at ?? open.observations.at(-1)?.at ?? open.first.at;
    const { first, term, observations } = open;
    yield {
      member,
      term,
      from: first.at,
      to: until,
      tries: 1,
      // A peer may log the last request after the member's own last line.
      outcome: outcomeOf(record, open, to?.at ?? until + record.electionTimeout),
      lines: [first, ...observations].slice(0, 6).map(({ ref }) => ref),
    };
    open = undefined;
  };
  for (const observation of record.own(member)) {
    const { logged } = observation;
    if (logged.type === 'campaign') {
      yield* close(observation);
      open = { first: observation, term: logged.term + 1, observations: [] };
    } else if (open !== undefined) {
      open.observations.push(observation);
      if (
        logged.type === 'leader' ||
        logged.type === 'boot' ||
        logged.type === 'start' ||
        (logged.type === 'role' && (logged.role === 'leader' || logged.role === 'follower'))
      )
        yield* close(observation);
    }
  }
  yield* close(undefined);
}

/**
 * Returns all election attempts in time order, merging a member's consecutive attempts that ended
 * the same way.
 */
export function findElections(record: ObservationIndex): readonly ElectionAttempt[] {
  const all: ElectionAttempt[] = [];
  for (const member of record.speakers.members) {
    let last: ElectionAttempt | undefined;
    for (const one of attemptsOf(record, member)) {
      if (
        last !== undefined &&
        last.outcome === one.outcome &&
        one.outcome !== 'won' &&
        one.from - last.to <= 2 * record.electionTimeout
      ) {
        all.pop();
        last = { ...last, term: one.term, to: one.to, tries: last.tries + 1 };
      } else last = one;
      all.push(last);
    }
  }
  return all.toSorted((a, b) => a.from - b.from);
}
