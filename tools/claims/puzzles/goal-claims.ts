/** A check for each kind of goal and setback. A missing kind is a compile error. */

import type { Setback } from '#protocol/puzzle.ts';
import type { ConditionName } from '#runtime/puzzles/conditions.ts';
import { holds, isMajority, type State, type Stored, type Witness } from './witness.ts';

type Check = (witness: Witness) => boolean;

const hasWrite = ({ calls }: Witness, outcome: string, value?: string): boolean =>
  calls.some((c) => c.type === 'write' && c.outcome === outcome && (value ?? c.value) === c.value);

const somePair = (states: readonly State[], test: (a: State, b: State) => boolean): boolean =>
  states.some((a) => states.some((b) => a.name !== b.name && test(a, b)));

/** Returns every entry that a leader has committed, with that leader's term. */
const commits = ({ actions }: Witness): readonly (readonly [Stored, number])[] =>
  actions
    .filter(({ before, after }) => after.commit > before.commit && (before.leads || after.leads))
    .filter(({ before, after, received }) => !received || before.term === after.term)
    .flatMap(({ before, after }) =>
      after.log.slice(before.commit, after.commit).map((entry) => [entry, after.term] as const),
    );

const isLost = (witness: Witness, counts: (entry: Stored) => boolean): boolean =>
  commits(witness).some(
    ([entry, term]) =>
      counts(entry) && witness.members.some((m) => m.leads && m.term > term && !holds(m, entry)),
  );

const onMajority = (members: readonly State[]): readonly Stored[] =>
  members
    .flatMap(({ log }) => log)
    .filter(({ value }) => value !== undefined)
    .filter((entry) => isMajority(members.filter((m) => holds(m, entry)).length, members.length));

function wasOnMajority({ actions, members }: Witness, entry: Stored): boolean {
  const holders = new Set<string>();
  return actions.some(({ after }) => {
    if (holds(after, entry)) holders.add(after.name);
    else holders.delete(after.name);
    return isMajority(holders.size, members.length);
  });
}

const deleted = ({ actions }: Witness): readonly Stored[] =>
  actions.flatMap(({ before, after }) => before.log.filter((entry) => !holds(after, entry)));

const differsUpTo = (a: State, b: State, index: number): boolean =>
  a.log.slice(0, index).some((entry) => !holds(b, entry));

export const GOAL_CLAIMS: { readonly [Name in ConditionName]: Check } = {
  'write-acknowledged': (w) => hasWrite(w, 'ok'),
  'write-failed': (w) => hasWrite(w, 'error'),
  'failed-write-committed': (w) =>
    commits(w).some(([{ value }]) => value !== undefined && hasWrite(w, 'error', value)),
  'write-on-majority': (w) => onMajority(w.members).length > 0,
  'majority-overwritten': (w) =>
    deleted(w).some(
      (entry) =>
        entry.value !== undefined &&
        w.members.every((m) => m.life !== 'up' || !holds(m, entry)) &&
        wasOnMajority(w, entry),
    ),
  'earlier-term-committed': (w) => commits(w).some(([entry, term]) => entry.term < term),
  'two-leaders': (w) => somePair(w.members, (a, b) => a.leads && b.leads),
  'two-leaders-in-term': (w) =>
    w.members.some(
      ({ name, term, leads }) =>
        leads &&
        w.actions.some(({ after }) => after.leads && after.term === term && after.name !== name),
    ),
  'logs-mismatch': (w) =>
    somePair(w.members, (a, b) =>
      a.log.some(({ index, term }) => b.log[index - 1]?.term === term && differsUpTo(a, b, index)),
    ),
  'commits-differ': (w) =>
    somePair(w.members, (a, b) => differsUpTo(a, b, Math.min(a.commit, b.commit))),
  'commit-lost': (w) => isLost(w, () => true),
  'write-lost': (w) => isLost(w, ({ value }) => value !== undefined && hasWrite(w, 'ok', value)),
  'stale-read': (w) => w.calls.some(({ isStale }) => isStale),
  'any-violation': (w) =>
    (
      [
        'two-leaders-in-term',
        'logs-mismatch',
        'commits-differ',
        'commit-lost',
        'stale-read',
      ] as const
    ).some((name) => GOAL_CLAIMS[name](w)),
};

const stores = ({ log }: State, value: string | undefined): boolean =>
  log.some((entry) => entry.value === value);

/** A setback promises something about the future, so it must hold after any further moves too. */
export const SETBACK_CLAIMS: {
  readonly [Type in Setback['type']]: (
    witness: Witness,
    value: string | undefined,
    isSolved: boolean,
  ) => boolean;
} = {
  committed: (w, value) =>
    commits(w).some(([entry]) => entry.value === value) &&
    isMajority(w.members.filter((m) => stores(m, value)).length, w.members.length),
  everywhere: (w, value) => w.members.every((m) => stores(m, value)),
  gone: (w, value) => !w.members.some((m) => stores(m, value)),
  'too-few-voters': (w, _, isSolved) =>
    !isSolved && w.members.every(({ voters }) => voters.length <= 2),
};
