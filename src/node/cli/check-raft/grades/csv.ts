/** The grades of a class, as a CSV file (RFC 4180) that is safe to open in a spreadsheet. */

import { printable } from '#analysis/findings/report/lines.ts';
import { firstFailedTest, overallFeedback } from '#node/cli/check-raft/grades/feedback.ts';
import { assignedTests, sumOfScores } from '#node/cli/check-raft/grades/score.ts';
import type { Labels } from '#node/cli/check-raft/labels.ts';
import type { Verdict } from '#node/cli/check-raft/verdict.ts';
import { MEASURES } from '#protocol/build-raft/efficiency.ts';
import type { CheckOptions } from '#protocol/build-raft/verdict.ts';

type Cell = string | number | undefined;
type Column = readonly [name: string, read: (verdict: Verdict) => Cell];

/** Without it, Excel assumes the system's legacy encoding. */
const BYTE_ORDER_MARK = '\ufeff';
const FORMULA_START = /^[\s"]*[=+\-@\uff1d\uff0b\uff0d\uff20]/;

function cellText(cell: Cell): string {
  if (typeof cell !== 'string') return String(cell ?? '');
  // Students choose file names and error messages. In some regions, a semicolon starts a cell too.
  const parts = printable(cell.replaceAll('\n', ' / ')).split(';');
  const text = parts.map((part) => (FORMULA_START.test(part) ? `'${part}` : part)).join(';');
  return /[",;]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

export function gradesCsv(
  verdicts: readonly Verdict[],
  options: CheckOptions,
  labels: Labels,
): string {
  const assigned = assignedTests(options);
  const steps = [...new Set(assigned.map(({ step }) => step))];
  const measures = options.step === 7 ? MEASURES : [];
  const columns: Column[] = [
    ['submission', (one) => one.submission ?? one.file],
    ['file', (one) => one.file ?? one.command?.join(' ')],
    ['status', (one) => one.status],
    ['score', (one) => one.score],
    ['maxScore', (one) => one.maxScore],
    ['stepsPassed', (one) => one.stepsPassed],
    ...steps.map((step): Column => [
      `step${step}`,
      ({ tests = [] }) => sumOfScores(tests.filter((test) => test.step === step)),
    ]),
    ['rule', (one) => (one.status === 'failed' ? one.rule : firstFailedTest(one)?.rule)],
    ['feedback', (one) => overallFeedback(one, labels)],
    ['rerun', (one) => (one.status === 'failed' ? one.rerun : firstFailedTest(one)?.rerun)],
    ['failureFile', (one) => one.failureFile],
    ...measures.map((name): Column => [`metrics.${name}`, (one) => one.metrics?.[name]]),
    ...assigned.map(({ test }): Column => [
      test,
      ({ tests }) => tests?.find((one) => one.test === test)?.score,
    ]),
  ];
  const rows = [
    columns.map(([name]) => name),
    ...verdicts.map((verdict) => columns.map(([, read]) => read(verdict))),
  ];
  return BYTE_ORDER_MARK + rows.map((row) => `${row.map(cellText).join(',')}\r\n`).join('');
}
