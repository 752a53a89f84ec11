/** Page-side client that checks a history in a separate, cancelable worker. */

import type { HistoryAnswer, HistoryOptions } from '#protocol/explain/client-history.ts';
import type { HistoryQuestion } from '#runtime/browser/jobs/history-worker.ts';

export function judgeHistory(
  file: Uint8Array,
  options: HistoryOptions,
): { readonly answer: Promise<HistoryAnswer>; readonly end: () => void } {
  const worker = new Worker(new URL('./history-worker.ts', import.meta.url), { type: 'module' });
  const answer = new Promise<HistoryAnswer>((resolve) => {
    const done = (found: HistoryAnswer): void => {
      worker.terminate();
      resolve(found);
    };
    worker.onmessage = ({ data }: MessageEvent<HistoryAnswer>) => done(data);
    worker.onerror = ({ message }) =>
      done({ type: 'error', line: 0, message: message || 'the checker could not be loaded' });
  });
  const question: HistoryQuestion = { file, ...options };
  worker.postMessage(question);
  return { answer, end: () => worker.terminate() };
}
