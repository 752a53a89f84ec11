import { csvParse } from 'd3';
import { expect, it } from 'vitest';

import { gradesCsv } from '#node/cli/check-raft/grades/csv.ts';
import { loadLabels } from '#node/cli/check-raft/labels.ts';

it.each([
  ['张伟', '张伟'],
  ['Lee, "Sam"', 'Lee, "Sam"'],
  ['two\nlines', 'two / lines'],
  ['=1+1', "'=1+1"],
  [' @SUM(A1)', "' @SUM(A1)"],
  ['-2;+3', "'-2;'+3"],
  ['＝1', "'＝1"],
])('writes %j as text that a spreadsheet does not evaluate', async (text, cell) => {
  const verdict = { status: 'error', file: text, error: text, stepsPassed: 0 } as const;
  const csv = gradesCsv([verdict], { step: 1, baseSeed: 1 }, await loadLabels('en'));
  expect(csv[0]).toBe('\ufeff');
  expect([...csvParse(csv.slice(1))]).toMatchObject([{ submission: cell, feedback: cell }]);
});

it('keeps a failure that was found before the time limit', async () => {
  const failed = { status: 'failed', rule: 'resource-limit', rerun: 'again' } as const;
  const tests = [{ test: 'first-election', step: 1, passed: 0, planned: 2, ...failed }] as const;
  const verdict = { status: 'error', error: 'too slow', stepsPassed: 0, tests } as const;
  const [row] = csvParse(gradesCsv([verdict], { step: 1, baseSeed: 1 }, await loadLabels('en')));
  expect(row).toMatchObject({ rule: 'resource-limit', rerun: 'again', failureFile: '' });
  expect(row?.['feedback']).toMatch(/too slow.*Electing the first leader.*Resource limits/);
});
