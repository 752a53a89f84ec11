/** What comes of logs that somebody brings to the page. */

import type { Incident } from '#analysis/incident/incident.ts';
import { quoteLines, type Quotes } from '#analysis/incident/log/quote-lines.ts';
import type { GivenLog, LogProblem, ReadingProgress } from '#analysis/incident/log/read-logs.ts';
import { analyzeIncident } from '#analysis/incident/analyze.ts';

export type IncidentAnswer =
  | {
      readonly type: 'told';
      readonly incident: Incident;
      readonly quotes: Quotes;
      /** Files that are no logs of etcd, beside those that are. */
      readonly passedOver: readonly string[];
    }
  | { readonly type: 'error'; readonly file: string; readonly problem: LogProblem };

/**
 * Tells what happened with the lines that say so. Among several files those that are no logs are passed over.
 * @param year of times that have none
 */
export function* answerLogs(
  given: readonly GivenLog[],
  year: number,
): Generator<ReadingProgress, IncidentAnswer> {
  let logs = given;
  const passedOver: string[] = [];
  for (;;) {
    const told = yield* analyzeIncident(logs, year);
    if (told.type === 'ok')
      return {
        type: 'told',
        incident: told.incident,
        quotes: yield* quoteLines(logs, told.incident),
        passedOver,
      };
    const { file, problem } = told;
    if (logs.length === 1 || (problem.type !== 'no-log' && problem.type !== 'empty')) return told;
    passedOver.push(file);
    logs = logs.filter(({ name }) => name !== file);
  }
}
