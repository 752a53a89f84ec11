/** How long code takes depends on the machine, so a time limit ends a check without a verdict. */

import type { WorkerFailure } from '#protocol/build-raft/job.ts';

export class OutOfTimeError extends Error {
  /** @param line the line of the solution that was running, if it is known */
  constructor(readonly line?: number) {
    super('The solution ran out of time.');
  }
}

/** Returns the work's result, or the outcome of a worker that hung if it runs out of time. */
export async function unlessOutOfTime<T>(work: () => T | Promise<T>): Promise<T | WorkerFailure> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof OutOfTimeError)) throw error;
    return { type: 'worker-failed', reason: 'hung', detail: '', line: error.line };
  }
}
