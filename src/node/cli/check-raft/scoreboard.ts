/** The measures of step 7 as text. */

import { testTitle } from '#analysis/build-raft/explain/explain-violation.ts';
import type { Labels } from '#node/cli/check-raft/labels.ts';
import {
  BUDGETS,
  formatMetric,
  MEASURES,
  overBudget,
  REFERENCE_METRICS,
  type Metrics,
} from '#protocol/build-raft/efficiency.ts';
import type { TestTally } from '#protocol/build-raft/verdict.ts';

const COLUMN_WIDTH = 11;

/** Aligns a cell to the right. A Chinese character takes two columns of a terminal. */
const cell = (text: string): string =>
  text.padStart(COLUMN_WIDTH - (text.match(/\p{Script=Han}/gu)?.length ?? 0));

const row = (cells: readonly string[], label: string): string =>
  `${cells.map(cell).join('')}  ${label}`;

export function unmeasuredNote({ test }: TestTally, { scoreboard, explanations }: Labels): string {
  const title = scoreboard.notMeasured(testTitle(test, explanations));
  return title + explanations.sentenceGap + scoreboard.notMeasuredReason;
}

export function scoreboardLines(metrics: Metrics | undefined, labels: Labels): string[] {
  if (metrics === undefined) return [];
  const { scoreboard: text, colon } = labels;
  const missed = overBudget(metrics);
  const rows = MEASURES.map((measure) =>
    row(
      [metrics, BUDGETS, REFERENCE_METRICS].map(
        (values) => formatMetric(values, measure) ?? text.unmeasured,
      ),
      text.measures[measure] + (missed.includes(measure) ? colon + text.over : ''),
    ),
  );
  return ['', row([text.yours, text.budget, text.reference], text.heading), ...rows];
}
