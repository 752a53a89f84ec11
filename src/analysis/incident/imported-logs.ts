/** The result of analyzing logs imported into the page. */

import type { Incident } from '#analysis/incident/incident.ts';
import { quoteLines, type Quotes } from '#analysis/incident/log/quote-lines.ts';
import type { LogFile, LogReadError, ReadingProgress } from '#analysis/incident/log/read-logs.ts';
import { analyzeIncident } from '#analysis/incident/analyze.ts';

export type IncidentReportResult =
  | {
      readonly type: 'told';
      readonly incident: Incident;
      readonly quotes: Quotes;
      /** Files that were skipped because they are not etcd logs. */
      readonly passedOver: readonly string[];
    }
  | { readonly type: 'error'; readonly file: string; readonly problem: LogReadError };

/**
 * Analyzes logs and quotes the supporting lines. If there are several files, those that are not
 * logs are skipped.
 * @param year the year to assume for timestamps without one
 */
export function* analyzeImportedLogs(
  given: readonly LogFile[],
  year: number,
): Generator<ReadingProgress, IncidentReportResult> {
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
