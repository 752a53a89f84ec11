/**
 * The harness page. Forwards requests to a worker that runs the simulation, as the playground does
 * with its simulation worker.
 */
import type { HarnessResponse, HarnessRequest } from './requests.ts';

declare global {
  interface Window {
    harness(request: HarnessRequest): Promise<HarnessResponse>;
  }
}

window.harness = (request) =>
  new Promise((resolve) => {
    const worker = new Worker(new URL('./run-worker.ts', import.meta.url), { type: 'module' });
    const end = (answer: HarnessResponse): void => {
      worker.terminate();
      resolve(answer);
    };
    worker.onmessage = (event: MessageEvent<HarnessResponse>) => end(event.data);
    worker.onerror = (event) => end({ type: 'failed', message: event.message });
    worker.postMessage(request);
  });
