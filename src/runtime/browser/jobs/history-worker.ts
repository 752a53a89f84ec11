/**
 * Worker that checks one history. The search can take seconds, and the cluster keeps running
 * meanwhile.
 */

import { problemText } from '#base/files/problem.ts';
import { readText } from '#base/files/text.ts';
import { checkHistoryFile } from '#analysis/jepsen/judge.ts';
import { shownHistory } from '#analysis/jepsen/shown-history.ts';
import { typedValue } from '#analysis/jepsen/value.ts';
import type { HistoryAnswer, HistoryOptions } from '#protocol/explain/client-history.ts';

export interface HistoryQuestion extends HistoryOptions {
  readonly file: Uint8Array;
}

function answer({ file, model, initial }: HistoryQuestion): HistoryAnswer {
  const text = readText(file);
  return text.type === 'error'
    ? { type: 'error', line: 0, message: problemText(text.problem) }
    : shownHistory(
        checkHistoryFile(text.text, {
          model,
          initial: initial === undefined ? undefined : [typedValue(initial)],
        }),
      );
}

onmessage = ({ data }: MessageEvent<HistoryQuestion>) => postMessage(answer(data));
