/** Starts slow jobs from the page, each in a new worker, so that they can be canceled. */

import { proxy, type Remote } from 'comlink';
import type { DiagnosedFiles } from '#analysis/findings/diagnosed-files.ts';
import type { ReplayedResult } from '#analysis/reachability/check.ts';
import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import type { SnapshotImportResult } from '#protocol/data/snapshot.ts';
import type { HistoryCheckResult, HistoryOptions } from '#protocol/explain/client-history.ts';
import type { DecisionPointResult, DecisionPointInput } from '#protocol/explain/decision-point.ts';
import type { PracticeJobs } from '#protocol/practice.ts';
import type { Jobs } from '#runtime/browser/jobs/job-worker.ts';
import { runJob, type WorkerJob } from '#runtime/browser/jobs/run-job.ts';
import type { Replayer } from '#runtime/browser/simulation-thread.ts';
import { startEngine } from '#runtime/browser/start-engine.ts';

/** Receives the completed fraction of a job, from 0 to 1. */
type OnProgress = (part: number) => void;

function start<T>(call: (jobs: Remote<Jobs>) => Promise<T>): WorkerJob<T> {
  const worker = new Worker(new URL('./job-worker.ts', import.meta.url), { type: 'module' });
  const lost = new Promise<string>((resolve) => {
    worker.onerror = ({ message }) => resolve(message || 'the worker could not be loaded');
  });
  return runJob({ connect: () => worker, lost, close: () => worker.terminate() }, call);
}

/** Replays the run that it finds, so it needs a worker with the whole engine. */
export const startSketchCheck = (sketch: StateSketch): WorkerJob<ReplayedResult> =>
  runJob<Replayer, ReplayedResult>(startEngine(), (replayer) => replayer.checkSketch(sketch));

export const startHistoryCheck = (
  file: Uint8Array,
  options: HistoryOptions,
): WorkerJob<HistoryCheckResult> =>
  start<HistoryCheckResult>((jobs) => jobs.checkHistory(file, options));

export const startDiagnosis = (
  files: readonly File[],
  onProgress: OnProgress,
): WorkerJob<DiagnosedFiles> =>
  start<DiagnosedFiles>((jobs) => jobs.diagnoseFiles(files, proxy(onProgress)));

export const startSnapshotImport = (file: File, prefix: string): WorkerJob<SnapshotImportResult> =>
  start<SnapshotImportResult>((jobs) => jobs.readSnapshot(file, prefix));

export const practiceJobs: PracticeJobs = {
  problem: (id) => start((jobs) => jobs.generateProblem(id)),
  worksheet: (ids) => start((jobs) => jobs.generateWorksheet(ids)),
};

/** Replays the run many times, so it needs a worker with the whole engine. */
export const startDecisionPointSearch = (
  run: DecisionPointInput,
  onProgress: OnProgress,
): WorkerJob<DecisionPointResult> =>
  runJob<Replayer, DecisionPointResult>(startEngine(), (replayer) =>
    replayer.findDecision(run, proxy(onProgress)),
  );
