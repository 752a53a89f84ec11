/** The page's side: begins a conductor in the engine's worker, and wraps it. */

import { wrap } from 'comlink';
import type { Conductor } from '#protocol/conductor.ts';
import { racedCalls } from '#runtime/browser/raced-calls.ts';
import type { StartedEngine } from '#runtime/browser/start-engine.ts';

/** @param ended from then on nothing is heard of this conductor */
export function openConductor(engine: StartedEngine, ended: AbortSignal): Conductor {
  const death = engine.lost.then((reason) => Promise.reject(new Error(reason)));
  return racedCalls(wrap<Conductor>(engine.connect()), death, ended);
}
