/** Errors for a history that lacks facts that a verdict needs, as when a field is misnamed. */

import {
  quoteFields,
  type HistoryError,
  type HistoryGap,
} from '#protocol/explain/client-history.ts';

export const unknownFieldsOf = (map: object, known: readonly string[]): readonly string[] =>
  Object.keys(map).filter((name) => !known.includes(name));

function problemOf(gap: HistoryGap): string {
  switch (gap.type) {
    case 'field':
      return `${gap.operation || 'the operation'} has no "${gap.field}"`;
    case 'time':
      return `"${gap.field}" is ${gap.found}, but must be a number, such as milliseconds since 1970`;
    case 'nothing-finished':
      return 'no operation finished, so there is no response to check';
  }
}

export function gapError(line: number, gap: HistoryGap): HistoryError {
  const names = gap.unknownFields;
  const hint =
    names.length === 0
      ? ''
      : ` (unknown field${names.length > 1 ? 's' : ''}: ${quoteFields(names)})`;
  return { type: 'error', line, message: problemOf(gap) + hint, gap };
}
