/** Checks an imported client history for linearizability. */

import { formatFileReadError } from '#base/files/read-error.ts';
import { readText } from '#base/files/text.ts';
import { checkHistoryFile } from '#analysis/jepsen/check-history-file.ts';
import { toDisplayHistory } from '#analysis/jepsen/display-history.ts';
import { parseTypedValue } from '#analysis/jepsen/value.ts';
import type { HistoryCheckResult, HistoryOptions } from '#protocol/explain/client-history.ts';

export function checkHistory(
  file: Uint8Array,
  { model, initial }: HistoryOptions,
): HistoryCheckResult {
  const text = readText(file);
  return text.type === 'error'
    ? { type: 'error', line: 0, message: formatFileReadError(text.problem) }
    : toDisplayHistory(
        checkHistoryFile(text.text, {
          model,
          initial: initial === undefined ? undefined : [parseTypedValue(initial)],
        }),
      );
}
