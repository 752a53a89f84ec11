/**
 * Problems that ask whether a set of logs is possible. The reachability search decides each one.
 *
 * Every problem is one of a pair that differs in a single entry: one set is possible, and the other
 * is not. Both have the same lengths, terms and number of branches, so those reveal nothing.
 */

import { prefixesOf } from '#analysis/reachability/prefixes.ts';
import { runOf } from '#analysis/reachability/run.ts';
import { findPathToSketch } from '#analysis/reachability/search.ts';
import { elementAt } from '#base/assert.ts';
import { majorityOf } from '#base/majority.ts';
import type { Prng } from '#base/prng.ts';
import {
  HISTORY_PROOF,
  type LeaderTerm,
  type LogRule,
  type PracticeLevel,
  type TermLog,
} from '#protocol/practice.ts';
import { branchesOf, isAhead, named, onlyFlaw, sketchOf } from '#runtime/practice/log-flaws.ts';
import { playHistory } from '#runtime/practice/play-history.ts';
import { pick, type Shape } from '#runtime/practice/random-history.ts';
import type { SolvedProblem } from '#runtime/practice/recorded-run.ts';

type Logs = readonly TermLog[];
type Size = Pick<Shape, 'members' | 'leaders' | 'length'>;

/** Smaller than in the other topics, because the learner has to reconstruct a whole history. */
const SIZES: Readonly<Record<PracticeLevel, Size>> = {
  1: { members: 3, leaders: 3, length: [3, 4] },
  2: { members: 3, leaders: 4, length: [5, 6] },
  3: { members: 5, leaders: 4, length: [4, 5] },
  4: { members: 5, leaders: 5, length: [5, 7] },
};

/** Logs that need a longer search are not posed. */
const STEPS_MAX = 5000;

/**
 * Lets random members lead. This is much faster than the Raft core, and few results are usable.
 * @param isBranching whether to prefer leaders that start a new branch
 */
function randomLogs(random: Prng, { members, leaders }: Size, isBranching: boolean): Logs {
  let logs: Logs = Array.from({ length: members }, () => [1]);
  for (let term = 1, left = leaders; left > 0; left--, term += pick(random, [1, 1, 1, 2])) {
    const before = logs;
    const electable = before.flatMap((log, row) =>
      before.filter((other) => !isAhead(other, log)).length >= majorityOf(members) ? [row] : [],
    );
    const tips = isBranching ? branchesOf(logs) : [];
    const preferred = electable.filter((row) => !tips.includes(row));
    const leader = pick(random, preferred.length > 0 ? preferred : electable);
    const written = Array.from({ length: 1 + random.nextBelow(2) }, () => term);
    const full = [...elementAt(logs, leader), ...written];
    logs = logs.map((log, row) => {
      if (row === leader) return full;
      if (random.nextFloat() >= (isBranching && term > 1 ? 0.15 : 0.4)) return log;
      return full.slice(0, full.length - random.nextBelow(written.length + 1));
    });
  }
  return logs;
}

const termsIn = (logs: Logs): readonly number[] => [...new Set(logs.flat())];

/** Lists the sets of logs that differ in one entry, but look alike. All still start with term 1. */
function lookalikes(logs: Logs): readonly Logs[] {
  const terms = termsIn(logs);
  const branches = branchesOf(logs).length;
  return logs
    .flatMap((log, row) =>
      log.flatMap((old, at) =>
        terms
          .filter((term) => at > 0 && term !== old)
          .map((term) => logs.with(row, log.with(at, term))),
      ),
    )
    .filter((each) => termsIn(each).length === terms.length)
    .filter((each) => branchesOf(each).length === branches);
}

/** Finds a history in which every leader appends an entry, so that it is valid for etcd too. */
function historyOf(logs: Logs): readonly LeaderTerm[] | undefined {
  const sketch = sketchOf(logs);
  const prefixes = prefixesOf(sketch);
  const path = findPathToSketch(sketch, prefixes, { emptyEntry: true, stepsMax: STEPS_MAX });
  if (path.type !== 'found') return undefined;
  const nameOf = (row: number): string => elementAt(sketch, row).name;
  return runOf(path.elections, prefixes, logs.length).map((plan) => ({
    term: plan.term,
    leader: nameOf(plan.leader),
    voters: plan.voters.map(nameOf).toSorted(),
    log: plan.log,
    copies: plan.reaches.map(({ length, members }) => ({ length, followers: members.map(nameOf) })),
  }));
}

/** Returns whether no run reaches the logs, even if leaders may append nothing, as in the paper. */
function isUnreachable(logs: Logs): boolean {
  const sketch = sketchOf(logs);
  const rules = { emptyEntry: false, stepsMax: STEPS_MAX };
  return findPathToSketch(sketch, prefixesOf(sketch), rules).type === 'none';
}

/** @param rule the rule that the impossible set of the pair breaks */
export function possibleProblem(
  random: Prng,
  level: PracticeLevel,
  rule: LogRule,
  isPossible: boolean,
): SolvedProblem | undefined {
  const size = SIZES[level];
  const isElection = rule === 'majority-elects';
  const logs = randomLogs(random, size, isElection);
  const longest = Math.max(...logs.map(({ length }) => length));
  if (longest < size.length[0] || longest > size.length[1]) return undefined;
  // An election is provably lost only if a majority of the members conflict with the candidate.
  const branchesMin = isElection ? majorityOf(size.members) + 1 : 2;
  if (branchesOf(logs).length < branchesMin) return undefined;
  const twins = lookalikes(logs).filter((each) => onlyFlaw(each)?.rule === rule);
  if (twins.length === 0) return undefined;
  const twin = pick(random, twins);
  const history = historyOf(logs);
  if (history === undefined || (isElection && !isUnreachable(twin))) return undefined;
  return isPossible
    ? {
        problem: { type: 'possible', logs: named(logs), flaw: undefined, history },
        runs: new Map([[HISTORY_PROOF, playHistory(logs.length, history)]]),
      }
    : {
        problem: { type: 'possible', logs: named(twin), flaw: onlyFlaw(twin), history: [] },
        runs: new Map(),
      };
}
