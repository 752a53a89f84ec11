/** Page-side client that checks a state sketch's reachability in a separate, cancelable worker. */

import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import type { ReachabilityResult } from '#analysis/reachability/check.ts';

export function checkSketch(drawing: StateSketch): {
  readonly answer: Promise<ReachabilityResult>;
  readonly end: () => void;
} {
  const worker = new Worker(new URL('./possible-worker.ts', import.meta.url), { type: 'module' });
  const answer = new Promise<ReachabilityResult>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<ReachabilityResult>) => {
      worker.terminate();
      resolve(data);
    };
    worker.onerror = ({ message }) => {
      worker.terminate();
      reject(new Error(message || 'the search could not be loaded'));
    };
  });
  worker.postMessage(drawing);
  return { answer, end: () => worker.terminate() };
}
