/** The measures of step 7, beside their budgets and the reference solution's. */

import type { JSX, Ref } from 'react';
import { englishScoreboard } from '#i18n/en/scoreboard.ts';
import {
  BUDGETS,
  formatMetric,
  MEASURES,
  overBudget,
  REFERENCE_METRICS,
  type Metrics,
} from '#protocol/build-raft/efficiency.ts';
import '#web/features/build-raft/results/scoreboard.css';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

const COLUMNS = ['yours', 'budget', 'reference'] as const;
/** The length of every budget's bar. A bar that would not fit is cut off. */
const BUDGET_PERCENT = 60;

interface ScoreboardProps {
  readonly metrics: Metrics;
  readonly ref?: Ref<HTMLTableElement>;
}

export function Scoreboard({ metrics, ref }: ScoreboardProps): JSX.Element {
  const text = useMessages(englishScoreboard);
  const values = { yours: metrics, budget: BUDGETS, reference: REFERENCE_METRICS };
  const missed = overBudget(metrics);
  return (
    <table ref={ref} className="raft-scoreboard" aria-label={text.title}>
      <thead>
        <tr>
          <th scope="col">{text.heading}</th>
          {COLUMNS.map((column) => (
            <th key={column} scope="col" data-column={column}>
              {text[column]}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {MEASURES.map((measure) => (
          <tr key={measure} data-over={missed.includes(measure)}>
            <th scope="row">
              <div className="raft-measure">
                <span>{text.measures[measure]}</span>
                <span className="raft-bars" aria-hidden="true">
                  {COLUMNS.map((column) => {
                    const percent =
                      (BUDGET_PERCENT * (values[column][measure] ?? 0)) / BUDGETS[measure];
                    return (
                      <span
                        key={column}
                        data-column={column}
                        data-cut={percent > 100}
                        style={{ width: `${Math.min(percent, 100)}%` }}
                      />
                    );
                  })}
                </span>
              </div>
            </th>
            {COLUMNS.map((column) => (
              <td key={column} data-column={column}>
                {column === 'yours' && missed.includes(measure) && (
                  <span role="img" aria-label={text.over}>
                    {'✕\u00a0'}
                  </span>
                )}
                {formatMetric(values[column], measure) ?? text.unmeasured}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
