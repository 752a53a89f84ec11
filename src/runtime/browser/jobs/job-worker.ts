/** Entry script of the worker that runs one slow job while the cluster keeps running. */

import { expose } from 'comlink';
import type { HistoryOptions } from '#protocol/explain/client-history.ts';
import type { ProblemId } from '#protocol/practice.ts';

/** Each job loads only its own code. */
const jobs = {
  checkHistory: async (file: Uint8Array, options: HistoryOptions) =>
    (await import('#runtime/browser/jobs/check-history.ts')).checkHistory(file, options),
  diagnoseFiles: async (files: readonly File[], onProgress: (part: number) => void) =>
    (await import('#runtime/browser/jobs/diagnose-files.ts')).diagnoseFiles(files, onProgress),
  generateProblem: async (id: ProblemId) =>
    (await import('#runtime/practice/generate.ts')).generateWithProofs(id),
  generateWorksheet: async (ids: readonly ProblemId[]) =>
    ids.map((await import('#runtime/practice/generate.ts')).generateProblem),
  readSnapshot: async (file: File, prefix: string) =>
    (await import('#runtime/browser/jobs/read-snapshot.ts')).readSnapshot(file, prefix),
};

export type Jobs = typeof jobs;

expose(jobs);
