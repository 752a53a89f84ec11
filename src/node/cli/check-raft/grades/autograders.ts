/** One submission's score, in the formats of grading services. */

import { basename } from 'node:path';

import { printable } from '#analysis/findings/report/lines.ts';
import { overallFeedback, testFeedback, testName } from '#node/cli/check-raft/grades/feedback.ts';
import type { ScoredTest } from '#node/cli/check-raft/grades/score.ts';
import type { Labels } from '#node/cli/check-raft/labels.ts';
import type { Verdict } from '#node/cli/check-raft/verdict.ts';

const countedTests = ({ tests = [] }: Verdict): ScoredTest[] =>
  tests.filter(({ score }) => score !== undefined);

const feedbackText = (verdict: Verdict, labels: Labels): string =>
  overallFeedback(verdict, labels).split('\n').map(printable).join('\n');

/** Returns `results.json`, as `docs/specs.md` in gradescope/autograder_samples defines it. */
export function gradescopeResults(verdict: Verdict, labels: Labels): string {
  // A fast solution that is wrong must not lead the class.
  const metrics = verdict.status === 'passed' ? Object.entries(verdict.metrics ?? {}) : [];
  // A student may have uploaded several files.
  const file = verdict.file === undefined ? [] : [basename(verdict.file)];
  const results = {
    score: verdict.score,
    output: [...file.map(printable), feedbackText(verdict, labels)].join('\n'),
    // The output quotes the solution, so it must not be rendered as HTML.
    output_format: 'text',
    test_output_format: 'text',
    tests: countedTests(verdict).map((test) => ({
      name: testName(test, labels),
      score: test.score,
      max_score: 1,
      status: test.score === 1 ? 'passed' : 'failed',
      output: testFeedback(test, labels),
    })),
    leaderboard: metrics.map(([name, value]) => ({ name, value, order: 'asc' })),
  };
  return `${JSON.stringify(results, undefined, 2)}\n`;
}

const CLASSROOM_STATUS = { passed: 'pass', failed: 'fail', error: 'error' } as const;

/**
 * Returns the step output that classroom-resources/autograding-grading-reporter reads.
 * It both adds up the scores and counts the tests that passed, so the two must agree.
 */
export function classroomOutput(verdict: Verdict, labels: Labels): string {
  const firstMissed = countedTests(verdict).find(({ score }) => score === 0);
  const error = verdict.status === 'error' ? verdict.error : undefined;
  const results = {
    version: 1,
    status: CLASSROOM_STATUS[verdict.status],
    max_score: verdict.maxScore,
    tests: countedTests(verdict).map((test) => ({
      name: testName(test, labels),
      status: test.score === 1 ? 'pass' : 'fail',
      score: test.score,
      message:
        test === firstMissed && error !== undefined ? printable(error) : testFeedback(test, labels),
      line_no: 0,
    })),
  };
  return `result=${Buffer.from(JSON.stringify(results)).toString('base64')}\n`;
}
