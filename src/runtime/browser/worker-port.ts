/** Adapts a dedicated worker to {@link WorkerPort}. */

import type { WorkerPort } from '#runtime/workers/node-client.ts';

/**
 * Wraps a worker. Buffers are transferred, and our workers never send anything else. A failure that
 * occurs before a listener is registered is reported upon registration.
 */
export function workerPort(worker: Worker): WorkerPort {
  let failure: string | undefined;
  let tell = (message: string): void => {
    failure ??= message;
  };
  worker.onerror = (event) => {
    // Otherwise the error would propagate to the simulation worker.
    event.preventDefault();
    tell(
      event.message === '' || event.message === undefined
        ? 'the worker could not be loaded'
        : event.message,
    );
  };
  worker.onmessageerror = () => tell('a message could not be read');
  return {
    post: (bytes) => worker.postMessage(bytes.buffer, [bytes.buffer]),
    onMessage: (listener) => {
      worker.onmessage = (event: MessageEvent<ArrayBuffer>) => listener(new Uint8Array(event.data));
    },
    onError: (listener) => {
      tell = listener;
      if (failure !== undefined) queueMicrotask(() => listener(failure ?? ''));
    },
    terminate: () => worker.terminate(),
  };
}
