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
  readonly signs: readonly LogObservation[];
}

/** Yields each observation with the member's last logged term. */
function* termsOf(own: readonly LogObservation[]): Generator<readonly [LogObservation, number]> {
  let term = 0;
  for (const sign of own) {
    const { told } = sign;
    if (told.type === 'higher-term') term = told.left;
    else if (told.type === 'campaign') term = told.term;
    yield [sign, term];
    if (told.type === 'leader') term = told.term;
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
  for (const { told, member, about, at } of record.signs) {
    const last = known.get(member);
    if (told.type === 'start' && last !== undefined) last.restarted = at;
    if (told.type !== 'leader' && !(told.type === 'role' && told.role === 'leader')) continue;
    const leader = told.type === 'leader' ? about : member;
    // A restarted member cannot still be leader in its old term.
    const isKept = told.term === last?.term && leader === last.leader && leader !== member;
    if (last?.restarted !== undefined && told.term <= last.term && !isKept) {
      starts.push(last.restarted);
      known.clear();
    }
    known.set(member, { term: told.term, leader });
  }
  return starts;
}

/** Returns all leaderships in chronological order. */
export function findLeaderships(record: ObservationIndex): readonly Leadership[] {
  const begins = [-Infinity, ...termResets(record)];
  if (begins.length === 1) return byTerms(record);
  return begins.flatMap((from, index) => {
    const signs = record.signs.slice(
      firstFrom(record.signs, from),
      firstFrom(record.signs, begins[index + 1] ?? Infinity),
    );
    const all = byTerms(new ObservationIndex(signs, record.speakers, record.electionTimeout));
    return all.filter((leadership) => index === 0 || leadership.from !== -Infinity);
  });
}

/** Returns leaderships in term order. */
function byTerms(record: ObservationIndex): readonly Leadership[] {
  const byTerm = new Map<number, LogObservation[]>();
  const leaders = new Map<number, string>();
  const note = (term: number, leader: string, sign: LogObservation): void => {
    if (leaders.get(term) === undefined) leaders.set(term, leader);
    byTerm.set(term, [...(byTerm.get(term) ?? []), sign]);
  };
  for (const sign of record.all('role'))
    if (sign.told.role === 'leader') note(sign.told.term, sign.member, sign);
  for (const sign of record.all('leader')) note(sign.told.term, sign.about, sign);
  const seen = new Set(byTerm.keys());
  const first = record.signs[0]?.at ?? 0;
  // If a member lost a leader whose election is not logged, that leadership predates the logs.
  for (const member of record.speakers.members)
    for (const [sign, term] of termsOf(record.own(member)))
      if (sign.told.type === 'leader-lost' && term > 0 && !seen.has(term))
        note(term, sign.about, sign);
  return [...byTerm.entries()]
    .toSorted(([a], [b]) => a - b)
    .map(([term, unsorted]) => {
      const signs = unsorted.toSorted((a, b) => a.at - b.at);
      const isEarlier = !seen.has(term);
      return {
        term,
        leader: assertDefined(leaders.get(term), 'leader'),
        at: isEarlier ? first : elementAt(signs, 0).at,
        from: isEarlier ? -Infinity : elementAt(signs, 0).from,
        signs,
      };
    });
}

interface Attempt {
  readonly first: LogObservation;
  readonly term: number;
  readonly signs: LogObservation[];
}

function outcomeOf(
  record: ObservationIndex,
  { first, signs }: Attempt,
  to: number,
): ElectionAttempt['outcome'] {
  if (signs.some(({ told }) => told.type === 'role' && told.role === 'leader')) return 'won';
  const refusals = within(record.all('vote-refused'), first.at - 1, to).filter(
    ({ about }) => about === first.member,
  );
  if (refusals.some(({ told }) => told.why === 'log')) return 'behind';
  if (refusals.some(({ told }) => told.why === 'lease')) return 'leader';
  if (refusals.length > 0) return 'taken';
  return signs.some(({ told }) => told.type === 'vote-heard') ? 'unknown' : 'alone';
}

function* attemptsOf(record: ObservationIndex, member: string): Generator<ElectionAttempt> {
  let open: Attempt | undefined;
  const close = function* (to: LogObservation | undefined): Generator<ElectionAttempt> {
    if (open === undefined) return;
    const until = to?.at ?? open.signs.at(-1)?.at ?? open.first.at;
    const { first, term, signs } = open;
    yield {
      member,
      term,
      from: first.at,
      to: until,
      tries: 1,
      outcome: outcomeOf(record, open, until),
      lines: [first, ...signs].slice(0, 6).map(({ ref }) => ref),
    };
    open = undefined;
  };
  for (const sign of record.own(member)) {
    const { told } = sign;
    if (told.type === 'campaign') {
      yield* close(sign);
      open = { first: sign, term: told.term + 1, signs: [] };
    } else if (open !== undefined) {
      open.signs.push(sign);
      if (
        told.type === 'leader' ||
        told.type === 'boot' ||
        told.type === 'start' ||
        (told.type === 'role' && (told.role === 'leader' || told.role === 'follower'))
      )
        yield* close(sign);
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
