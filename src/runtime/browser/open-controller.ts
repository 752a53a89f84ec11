/** Page-side client that starts a controller in the simulation worker and wraps it in a proxy. */

import { wrap } from 'comlink';
import type { SimController } from '#protocol/controller.ts';
import { rejectOnWorkerExit } from '#runtime/browser/reject-on-worker-exit.ts';
import type { StartedEngine } from '#runtime/browser/start-engine.ts';

/** @param ended once aborted, the controller delivers no more results or callbacks */
export function openController(engine: StartedEngine, ended: AbortSignal): SimController {
  const death = engine.lost.then((reason) => Promise.reject(new Error(reason)));
  return rejectOnWorkerExit(wrap<SimController>(engine.connect()), death, ended);
}
