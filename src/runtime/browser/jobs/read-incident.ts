/** Page-side client that parses logs in a separate, cancelable worker. */

import type { IncidentReportResult } from '#analysis/incident/imported-logs.ts';
import type { IncidentWorkerMessage } from '#runtime/browser/jobs/incident-worker.ts';

/** @param onProgress receives the fraction of the files read, from 0 to 1 */
export function readIncident(
  files: readonly File[],
  onProgress: (part: number) => void,
): { readonly answer: Promise<IncidentReportResult>; readonly end: () => void } {
  const worker = new Worker(new URL('./incident-worker.ts', import.meta.url), { type: 'module' });
  const answer = new Promise<IncidentReportResult>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<IncidentWorkerMessage>) => {
      if (data.type === 'progress') return onProgress(data.part);
      worker.terminate();
      resolve(data.answer);
    };
    worker.onerror = ({ message }) => {
      worker.terminate();
      reject(new Error(message || 'the reader of logs could not be loaded'));
    };
  });
  worker.postMessage(files);
  return { answer, end: () => worker.terminate() };
}
