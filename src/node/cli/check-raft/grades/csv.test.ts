import { csvParse } from 'd3';
import { expect, it } from 'vitest';

import { gradesCsv } from '#node/cli/check-raft/grades/csv.ts';
import { loadLabels } from '#node/cli/check-raft/labels.ts';

it.each([
  ['张伟', '张伟'],
  ['Lee, "Sam"', 'Lee, "Sam"'],
  ['two\nlines', 'two lines'],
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
