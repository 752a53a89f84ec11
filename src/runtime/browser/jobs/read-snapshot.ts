/** Page-side client that reads a snapshot file in a separate, cancelable worker. */

import type { SnapshotImportResult } from '#protocol/data/snapshot.ts';
import type { SnapshotReadRequest } from '#runtime/browser/jobs/snapshot-worker.ts';

export function readSnapshot(
  file: File,
  prefix: string,
): { readonly answer: Promise<SnapshotImportResult>; readonly end: () => void } {
  const worker = new Worker(new URL('./snapshot-worker.ts', import.meta.url), { type: 'module' });
  const answer = new Promise<SnapshotImportResult>((resolve) => {
    const done = (found: SnapshotImportResult): void => {
      worker.terminate();
      resolve(found);
    };
    worker.onmessage = ({ data }: MessageEvent<SnapshotImportResult>) => done(data);
    // The worker most likely ran out of memory.
    worker.onerror = ({ message }) =>
      done({
        type: 'error',
        problem: 'unreadable',
        detail: message || 'the snapshot reader could not be loaded',
      });
  });
  const question: SnapshotReadRequest = { file, prefix };
  worker.postMessage(question);
  return { answer, end: () => worker.terminate() };
}
