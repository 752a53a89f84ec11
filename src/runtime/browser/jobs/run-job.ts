/** Makes one Comlink call to a worker, and terminates the worker when the call ends. */

import { releaseProxy, wrap, type Endpoint, type Remote } from 'comlink';

export interface WorkerJob<T> {
  readonly answer: Promise<T>;
  /** Cancels the job. */
  readonly end: () => void;
}

export interface JobWorker {
  readonly connect: () => Endpoint;
  /** Resolves with the reason if the worker crashes or cannot be loaded. */
  readonly lost: Promise<string>;
  readonly close: () => void;
}

export function runJob<Api, T>(
  worker: JobWorker,
  call: (api: Remote<Api>) => Promise<T>,
): WorkerJob<T> {
  const api = wrap<Api>(worker.connect());
  const failure = worker.lost.then((reason) => Promise.reject(new Error(reason)));
  const answer = Promise.race([call(api), failure]).finally(() => {
    // Keep a reference until now. Comlink closes the port of a garbage-collected proxy, even
    // during a call.
    api[releaseProxy]();
    worker.close();
  });
  return { answer, end: worker.close };
}
