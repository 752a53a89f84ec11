/**
 * Page-side client that finds an outcome's decision point in a separate, cancelable engine worker.
 */

import { proxy, releaseProxy, wrap } from 'comlink';
import type { DecisionPointResult, ReplayedRun } from '#protocol/explain/decision-point.ts';
import type { Replayer } from '#runtime/browser/simulation-thread.ts';
import { startEngine } from '#runtime/browser/start-engine.ts';

/** @param onProgress receives the fraction of replays completed, from 0 to 1 */
export function findDecision(
  run: ReplayedRun,
  onProgress: (part: number) => void,
): { readonly answer: Promise<DecisionPointResult>; readonly end: () => void } {
  const { connect, lost, close } = startEngine();
  const failure = lost.then((reason) => Promise.reject(new Error(reason)));
  const replayer = wrap<Replayer>(connect());
  const answer = Promise.race([replayer.findDecision(run, proxy(onProgress)), failure]).finally(
    () => {
      // Keep a reference until now. Comlink closes the port of a garbage-collected proxy, even
      // during a call.
      replayer[releaseProxy]();
      close();
    },
  );
  return { answer, end: close };
}
