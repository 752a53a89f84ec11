/** Explains a score. The text contains no seeds, so students may see it before grading is over. */

import { testTitle } from '#analysis/build-raft/explain/explain-violation.ts';
import type { ScoredTest } from '#node/cli/check-raft/grades/score.ts';
import type { Labels } from '#node/cli/check-raft/labels.ts';
import type { Verdict } from '#node/cli/check-raft/verdict.ts';

export const testName = ({ step, test }: ScoredTest, labels: Labels): string =>
  labels.step(step) + labels.colon + testTitle(test, labels.explanations);

/** Returns the reason why a test earned no point, or '' if it earned one. */
export function testFeedback({ status, rule, withheld }: ScoredTest, labels: Labels): string {
  if (status === undefined) return labels.unfinished;
  if (rule === undefined) return withheld === undefined ? '' : labels.withheld[withheld];
  const { name, statement } = labels.explanations.rules[rule];
  return name + labels.colon + statement;
}

export const withheldNotes = ({ tests = [] }: Verdict, labels: Labels): string[] => [
  ...new Set(tests.flatMap(({ withheld }) => (withheld ? labels.withheld[withheld] : []))),
];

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
  return text.length > CHARACTERS_MAX ? `${text.slice(0, CHARACTERS_MAX)}…` : text;
}
