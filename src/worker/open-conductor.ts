/** The page's side: makes the conductor's worker and wraps it. */

import { wrap } from 'comlink';
import type { Conductor } from '#view/conductor.ts';
import { racedCalls } from '#worker/raced-calls.ts';
import { startEngine, type StartedEngine } from '#worker/start-engine.ts';

/** The conductor's worker is gone: nothing that was asked of it will be answered. */
export class ConductorLostError extends Error {
  override readonly name = 'ConductorLostError';
}

export interface OpenedConductor extends Omit<StartedEngine, 'port'> {
  readonly conductor: Conductor;
}

/** Starts the conductor's worker. */
export function openConductor(): OpenedConductor {
  const { port, lost, close } = startEngine();
  const death = lost.then((reason): never => {
    throw new ConductorLostError(reason);
  });
  death.catch(() => undefined); // told by `lost` too: nobody has to wait for a call to hear of it
  return { conductor: racedCalls(wrap<Conductor>(port), death), lost, close };
}
