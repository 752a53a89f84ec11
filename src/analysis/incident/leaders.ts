/** Finds leaderships and election attempts. */

import { assertDefined, elementAt } from '#base/assert.ts';
import type { ElectionAttempt } from '#analysis/incident/incident.ts';
import type { LogObservation } from '#analysis/incident/log/observations.ts';
import { firstFrom, ObservationIndex, within } from '#analysis/incident/observation-index.ts';

/** A leader and its term. Raft allows at most one per term. */
export interface Leadership {
  readonly term: number;
  readonly leader: string;
  readonly at: number;
  /** -Infinity if it was already leader when the logs start. */
  readonly from: number;
  readonly observations: readonly LogObservation[];
}

/** Yields each observation with the member's last logged term. */
function* termsOf(own: readonly LogObservation[]): Generator<readonly [LogObservation, number]> {
  let term = 0;
  for (const observation of own) {
    const { logged } = observation;
    if (logged.type === 'higher-term') term = logged.left;
    else if (logged.type === 'campaign') term = logged.term;
    yield [observation, term];
    if (logged.type === 'leader') term = logged.term;
  }
}

/**
 * Returns the times of starts that reset the term, such as a restore from a snapshot. They show up
 * as a member naming a leader that contradicts the one it knew before.
 */
function termResets(record: ObservationIndex): readonly number[] {
  const starts: number[] = [];
  const known = new Map<
    string,
    { readonly term: number; readonly leader: string; restarted?: number }
  >();
  for (const { logged, member, about, at } of record.observations) {
    const last = known.get(member);
    if (logged.type === 'start' && last !== undefined) last.restarted = at;
    if (logged.type !== 'leader' && !(logged.type === 'role' && logged.role === 'leader')) continue;
    const leader = logged.type === 'leader' ? about : member;
    // A restarted member cannot still be leader in its old term.
    const isKept = logged.term === last?.term && leader === last.leader && leader !== member;
    if (last?.restarted !== undefined && logged.term <= last.term && !isKept) {
      starts.push(last.restarted);
      known.clear();
    }
    known.set(member, { term: logged.term, leader });
  }
  return starts;
}

/** Returns all leaderships in chronological order. */
export function findLeaderships(record: ObservationIndex): readonly Leadership[] {
  const begins = [-Infinity, ...termResets(record)];
  if (begins.length === 1) return byTerms(record);
  return begins.flatMap((from, index) => {
    const observations = record.observations.slice(
      firstFrom(record.observations, from),
      firstFrom(record.observations, begins[index + 1] ?? Infinity),
    );
    const all = byTerms(
      new ObservationIndex(observations, record.speakers, record.electionTimeout),
    );
    return all.filter((leadership) => index === 0 || leadership.from !== -Infinity);
  });
}

/** Returns leaderships in term order. */
function byTerms(record: ObservationIndex): readonly Leadership[] {
  const byTerm = new Map<number, LogObservation[]>();
  const leaders = new Map<number, string>();
  const note = (term: number, leader: string, observation: LogObservation): void => {
    if (leaders.get(term) === undefined) leaders.set(term, leader);
    byTerm.set(term, [...(byTerm.get(term) ?? []), observation]);
  };
  for (const observation of record.all('role'))
    if (observation.logged.role === 'leader')
      note(observation.logged.term, observation.member, observation);
  for (const observation of record.all('leader'))
    note(observation.logged.term, observation.about, observation);
  const seen = new Set(byTerm.keys());
  const first = record.observations[0]?.at ?? 0;
  // If a member lost a leader whose election is not logged, that leadership predates the logs.
  for (const member of record.speakers.members) {
    let known: string | undefined;
    for (const [observation, term] of termsOf(record.own(member))) {
      const { logged, about } = observation;
      if (logged.type === 'leader') known = about;
      else if (logged.type === 'leader-lost' && about !== known && term > 0 && !seen.has(term))
        note(term, about, observation);
    }
  }
  return [...byTerm.entries()]
    .toSorted(([a], [b]) => a - b)
    .map(([term, unsorted]) => {
      const observations = unsorted.toSorted((a, b) => a.at - b.at);
      const isEarlier = !seen.has(term);
      return {
        term,
        leader: assertDefined(leaders.get(term), 'leader'),
        at: isEarlier ? first : elementAt(observations, 0).at,
        from: isEarlier ? -Infinity : elementAt(observations, 0).from,
        observations,
      };
    });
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
