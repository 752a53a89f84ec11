/** Partial credit: one point for each test of the assignment. */

import { testsFor } from '#analysis/build-raft/suite/tests.ts';
import type { CheckOptions, TestTally } from '#protocol/build-raft/verdict.ts';

export interface ScoredTest extends TestTally {
  /** Absent for an extra test, which ran only because the solution chose the manual disk. */
  readonly score?: number;
  readonly rerun?: string;
}

export interface Score {
  readonly score: number;
  readonly maxScore: number;
  readonly tests: readonly ScoredTest[];
}

/** Returns the tests that count, before any run. They are the same for the whole class. */
export const assignedTests = (options: CheckOptions): TestTally[] =>
  testsFor(options).map(({ id, step, seeds }) => {
    return { test: id, step, passed: 0, planned: options.seeds ?? seeds };
  });

export const sumOfScores = (tests: readonly ScoredTest[]): number =>
  tests.reduce((sum, { score = 0 }) => sum + score, 0);

/** @param tallies undefined if no test has run */
export function scoreOf(tallies: readonly TestTally[] | undefined, options: CheckOptions): Score {
  const assigned = assignedTests(options);
  const tests = (tallies ?? assigned).map((tally): ScoredTest => {
    if (!assigned.some(({ test }) => test === tally.test)) return tally;
    return { ...tally, score: tally.status === 'passed' && tally.withheld === undefined ? 1 : 0 };
  });
  return { score: sumOfScores(tests), maxScore: assigned.length, tests };
}
