/**
 * Pool of member workers. Every change of run (a branch, lesson step or link) releases its workers
 * and needs as many again, and each new worker would have to compile the member code.
 */

import type { After, WorkerPort } from '#runtime/workers/node-client.ts';

/** Wall ms that an idle worker is kept. */
const IDLE_MILLIS = 3000;

/**
 * Creates a worker pool. A worker is only reused if it has not failed and has no pending requests.
 * An empty message resets it.
 * @returns a function that leases a worker until it is terminated or `ended` is aborted
 */
export function workerPool(
  spawn: () => WorkerPort,
  after: After,
): (ended: AbortSignal) => WorkerPort {
  /** Idle workers, each with a function that cancels its termination timer. */
  const idle = new Map<WorkerPort, () => void>();

  const take = (worker: WorkerPort): WorkerPort => {
    idle.get(worker)?.();
    idle.delete(worker);
    return worker;
  };

  const keep = (worker: WorkerPort): void => {
    const end = (): void => take(worker).terminate();
    idle.set(worker, after(IDLE_MILLIS, end));
    worker.onError(end);
    worker.post(new Uint8Array(0));
  };

  return (ended) => {
    const [waiting] = idle.keys();
    let worker = ended.aborted ? undefined : take(waiting ?? spawn());
    let unanswered = 0;
    let hasFailed = false;
    const terminate = (): void => {
      ended.removeEventListener('abort', terminate);
      if (unanswered > 0 || hasFailed) worker?.terminate();
      else if (worker !== undefined) keep(worker);
      worker = undefined;
    };
    ended.addEventListener('abort', terminate);
    return {
      post: (bytes) => {
        unanswered++;
        worker?.post(bytes);
      },
      onMessage: (listener) =>
        worker?.onMessage((bytes) => {
          unanswered--;
          listener(bytes);
        }),
      onError: (listener) =>
        worker?.onError((message) => {
          hasFailed = true;
          listener(message);
        }),
      terminate,
    };
  };
}
