/** A blocking connection to the worker thread that owns an external program. */

import { once } from 'node:events';
import { MessageChannel, receiveMessageOnPort } from 'node:worker_threads';

import type { PipeRequest, PipeResponse, PipeSetup } from '#node/cli/check-raft/pipe-worker.ts';
import { startWorker } from '#node/cli/check-raft/start-worker.ts';

/** The worker reports timeouts itself. This margin only guards against its own failure. */
const WORKER_MARGIN_MILLIS = 60_000;

export interface Pipe {
  request(request: PipeRequest): PipeResponse;
  close(): void;
}

export async function openPipe(command: readonly string[], timeoutMillis: number): Promise<Pipe> {
  const { port1: port, port2: remote } = new MessageChannel();
  const signal = new Int32Array(new SharedArrayBuffer(4));
  const workerData: PipeSetup = { command, timeoutMillis, port: remote, signal };
  const worker = startWorker('pipe-worker', { workerData, transferList: [remote] });
  await once(worker, 'message');
  return {
    request(request) {
      Atomics.store(signal, 0, 0);
      port.postMessage(request);
      // A notification may be left over from the previous response, so check the value again.
      while (Atomics.load(signal, 0) === 0) {
        if (Atomics.wait(signal, 0, 0, timeoutMillis + WORKER_MARGIN_MILLIS) === 'timed-out')
          throw new Error('The thread that runs the program has stopped responding.');
      }
      // The worker posts only responses.
      return receiveMessageOnPort(port)?.message as PipeResponse;
    },
    close() {
      port.close();
      void worker.terminate();
    },
  };
}
