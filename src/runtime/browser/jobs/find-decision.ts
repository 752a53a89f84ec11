/** The page's side: finds out when an outcome was decided, in an engine of its own, which can be ended at any time. */

import { proxy, releaseProxy, wrap } from 'comlink';
import type { DecidedAnswer, ReplayedRun } from '#protocol/explain/decided.ts';
import type { Replayer } from '#runtime/browser/simulation-thread.ts';
import { startEngine } from '#runtime/browser/start-engine.ts';

/** @param onProgress hears how much of the replays is done, from 0 to 1 */
export function findDecision(
  run: ReplayedRun,
  onProgress: (part: number) => void,
): { readonly answer: Promise<DecidedAnswer>; readonly end: () => void } {
  const { connect, lost, close } = startEngine();
  const failure = lost.then((reason) => Promise.reject(new Error(reason)));
  const replayer = wrap<Replayer>(connect());
  const answer = Promise.race([replayer.findDecision(run, proxy(onProgress)), failure]).finally(
    () => {
      // Held until here: comlink closes the port of a proxy that is collected, also in the middle of a call.
      replayer[releaseProxy]();
      close();
    },
  );
  return { answer, end: close };
}
