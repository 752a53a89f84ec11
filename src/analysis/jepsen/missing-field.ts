/** Errors for a history that lacks facts that a verdict needs, as when a field is misnamed. */

import type { HistoryError, HistoryGap } from '#protocol/explain/client-history.ts';

export const unknownFieldsOf = (map: object, known: readonly string[]): readonly string[] =>
  Object.keys(map).filter((name) => !known.includes(name));

export function gapError(line: number, gap: HistoryGap): HistoryError {
  const problem =
    gap.type === 'field'
      ? `${gap.operation} has no "${gap.field}"`
      : 'no operation finished, so there is no response to check';
  const names = gap.unknownFields.map((name) => JSON.stringify(name));
  const hint =
    names.length === 0 ? '' : ` (unknown field${names.length > 1 ? 's' : ''}: ${names.join(', ')})`;
  return { type: 'error', line, message: problem + hint, gap };
}
