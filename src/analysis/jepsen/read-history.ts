/** Parses a client history in any supported format. */

import { isJepsenLog, readEdn, readJepsenLog } from '#analysis/jepsen/edn.ts';
import { operationsOf } from '#analysis/jepsen/pair-events.ts';
import { isJson, readJsonLines } from '#analysis/jepsen/json-lines.ts';
import type { HistoryResult } from '#analysis/jepsen/operation.ts';

export function readHistory(text: string): HistoryResult {
  const result = read(text);
  return result.type === 'ok' && result.operations.length === 0
    ? { type: 'error', line: 1, message: 'the history contains no client operations' }
    : result;
}

function read(text: string): HistoryResult {
  const start = text.trimStart();
  if (isJson(start)) return readJsonLines(text);
  // A log line may also start with a bracket: `[2024-05-06 07:08:09]`.
  const isLog = !/^(?:[{;#]|[[(]\s*[{;#])/.test(start) && isJepsenLog(text);
  const found = isLog ? readJepsenLog(text) : readEdn(text);
  return found.type === 'error' ? found : operationsOf(found.events, isLog);
}
