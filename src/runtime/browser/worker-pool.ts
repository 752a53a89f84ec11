/**
 * Members' workers are used again. Each change of the run (a branch, a beat of a lesson, a link) ends those that it had
 * and asks for as many, and a new one has to compile the member's code.
 */

import type { After, WorkerPort } from '#runtime/workers/node-client.ts';

/** Wall ms for which a worker waits for its next member. */
const IDLE_MILLIS = 3000;

/**
 * A worker is kept only if it has not failed and owes no answer. An empty message makes it forget its member.
 * @returns what gives a worker, until that is terminated or `ended` is aborted
 */
export function workerPool(
  spawn: () => WorkerPort,
  after: After,
): (ended: AbortSignal) => WorkerPort {
  /** With what cancels the end of each. */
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
