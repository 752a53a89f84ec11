/** The page's side: begins a conductor in the engine's worker, and wraps it. */

import { wrap } from 'comlink';
import type { SimController } from '#protocol/controller.ts';
import { rejectOnWorkerExit } from '#runtime/browser/raced-calls.ts';
import type { StartedEngine } from '#runtime/browser/start-engine.ts';

/** @param ended from then on nothing is heard of this conductor */
export function openController(engine: StartedEngine, ended: AbortSignal): SimController {
  const death = engine.lost.then((reason) => Promise.reject(new Error(reason)));
  return rejectOnWorkerExit(wrap<SimController>(engine.connect()), death, ended);
}
