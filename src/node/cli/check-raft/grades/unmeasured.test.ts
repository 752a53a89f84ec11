import { csvParse } from 'd3';
import { expect, it } from 'vitest';

import { checkSolution } from '#analysis/build-raft/check.ts';
import { measured } from '#analysis/build-raft/suite/efficiency/bench.ts';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import { classroomOutput, gradescopeResults } from '#node/cli/check-raft/grades/autograders.ts';
import { gradesCsv } from '#node/cli/check-raft/grades/csv.ts';
import { loadLabels } from '#node/cli/check-raft/labels.ts';
import { classSummary, fullReport } from '#node/cli/check-raft/text-output.ts';
import { checkedVerdict, withScore, type Verdict } from '#node/cli/check-raft/verdict.ts';

const labels = await loadLabels('en');
const options = { step: 7, baseSeed: 1, keepGoing: true } as const;
const NOTE = /^The test “.*” could not be measured\. .* does not mean that your code is wrong/;

/** Grades a solution whose log repair has no result, and whose writes take `writeMs`. */
function grade(writeMs: number): Verdict {
  const steps = checkSolution(nativeProgram(''), options, [
    measured('write-time', 'writeMs', () => ({ value: writeMs, explain: () => [] })),
    measured('repair-messages', 'repairMessages', () => undefined),
  ]);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  const setting = { subject: { file: 'raft.ts' }, labels, options, invocation: 'check-raft' };
  return withScore(checkedVerdict(step.value, [], setting), step.value.tests, setting);
}

it('reports a measure without a result as neither a pass nor a failure', () => {
  const verdict = grade(20);
  expect(verdict).toMatchObject({ status: 'error', stepsPassed: 6, score: 1 });
  expect(fullReport(verdict, labels)).toMatch(NOTE);
  const [row] = csvParse(gradesCsv([verdict], options, labels));
  expect(row).toMatchObject({ status: 'error', rule: '', 'repair-messages': '0' });
  expect(row?.['feedback']).toMatch(NOTE);
  expect(JSON.parse(gradescopeResults(verdict, labels))).toMatchObject({
    tests: [{ score: 1 }, { score: 0, output: expect.stringMatching(NOTE) as unknown }],
    leaderboard: [],
  });
  const classroom = Buffer.from(classroomOutput(verdict, labels).slice('result='.length), 'base64');
  expect(classroom.toString()).toMatch(/"status":"error".*could not be measured/);
});

it('flags a measure without a result beside a failure', () => {
  const verdict = grade(50);
  expect(verdict.status).toBe('failed');
  expect(fullReport(verdict, labels)).toContain('could not be measured');
  expect(gradesCsv([verdict], options, labels)).toContain('could not be measured');
  expect(classSummary([verdict], labels)).toMatch(/not be graded in full:\n {2}raft\.ts/);
});
