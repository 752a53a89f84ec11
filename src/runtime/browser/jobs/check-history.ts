/** Page-side client that checks a history in a separate, cancelable worker. */

import type { HistoryCheckResult, HistoryOptions } from '#protocol/explain/client-history.ts';
import type { HistoryCheckRequest } from '#runtime/browser/jobs/history-worker.ts';

export function checkHistoryInWorker(
  file: Uint8Array,
  options: HistoryOptions,
): { readonly answer: Promise<HistoryCheckResult>; readonly end: () => void } {
  const worker = new Worker(new URL('./history-worker.ts', import.meta.url), { type: 'module' });
  const answer = new Promise<HistoryCheckResult>((resolve) => {
    const done = (found: HistoryCheckResult): void => {
      worker.terminate();
      resolve(found);
    };
    worker.onmessage = ({ data }: MessageEvent<HistoryCheckResult>) => done(data);
    worker.onerror = ({ message }) =>
      done({ type: 'error', line: 0, message: message || 'the checker could not be loaded' });
  });
  const question: HistoryCheckRequest = { file, ...options };
  worker.postMessage(question);
  return { answer, end: () => worker.terminate() };
}
