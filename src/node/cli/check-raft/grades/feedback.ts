/** Explains a score. The text contains no seeds, so students may see it before grading is over. */

import { testTitle } from '#analysis/build-raft/explain/explain-violation.ts';
import type { ScoredTest } from '#node/cli/check-raft/grades/score.ts';
import type { Labels } from '#node/cli/check-raft/labels.ts';
import { unmeasuredNote } from '#node/cli/check-raft/scoreboard.ts';
import type { Verdict } from '#node/cli/check-raft/verdict.ts';
import { unmeasuredTests } from '#protocol/build-raft/verdict.ts';
import { shorten } from '#base/text/shorten.ts';

export const testName = ({ step, test }: ScoredTest, labels: Labels): string =>
  labels.step(step) + labels.colon + testTitle(test, labels.explanations);

/** Returns the reason why a test earned no point, or '' if it earned one. */
export function testFeedback(test: ScoredTest, labels: Labels): string {
  const { status, rule, withheld, unmeasured } = test;
  if (unmeasured === true && rule === undefined) return unmeasuredNote(test, labels);
  if (status === undefined) return labels.unfinished;
  if (rule === undefined) return withheld === undefined ? '' : labels.withheld[withheld];
  const { name, statement } = labels.explanations.rules[rule];
  return name + labels.colon + statement;
}

/** Explains the points that are missing without a failure, unless the error already does. */
export function withheldNotes(verdict: Verdict, labels: Labels): string[] {
  const { tests = [] } = verdict;
  const notes = new Set([
    ...tests.flatMap(({ withheld }) => (withheld ? labels.withheld[withheld] : [])),
    ...unmeasuredTests(tests).map((test) => unmeasuredNote(test, labels)),
  ]);
  if (verdict.status === 'error') notes.delete(verdict.error);
  return [...notes];
}

/** A check that was cut short has no explanation, but may already have failed a test. */
export const firstFailedTest = ({ tests = [] }: Verdict): ScoredTest | undefined =>
  tests.find(({ status }) => status === 'failed');

/** A spreadsheet's cell and an environment variable both have a limited size. */
const CHARACTERS_MAX = 8000;

export function overallFeedback(verdict: Verdict, labels: Labels): string {
  if (verdict.status === 'passed') return '';
  const failed = firstFailedTest(verdict);
  const found = failed ? [testName(failed, labels), testFeedback(failed, labels)] : [];
  const lines =
    verdict.status === 'error'
      ? [verdict.error, ...found, ...(verdict.stderr ?? [])]
      : [verdict.explanation];
  const text = [...lines, ...withheldNotes(verdict, labels)].join('\n');
  return shorten(text, CHARACTERS_MAX);
}
