/**
 * Simulation worker. Owns the simulator and the member workers, and serves the page through Comlink
 * (open-controller.ts). A second instance with no run of its own performs replays
 * (start-jobs.ts).
 */

import { expose } from 'comlink';
import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import { createController } from '#runtime/controller.ts';
import type { SimController } from '#protocol/controller.ts';
import type { DecisionPointResult, DecisionPointInput } from '#protocol/explain/decision-point.ts';
import { browserEnvironment } from '#runtime/browser/browser-environment.ts';

/** Minimum interval between progress messages, in milliseconds. */
const PROGRESS_INTERVAL_MILLIS = 80;

/**
 * Services exposed alongside the controller. Names must not overlap, or one would shadow the other.
 */
type ControllerServices = { readonly [K in keyof SimController]?: never } & Readonly<
  Record<string, unknown>
>;

const replayer = {
  checkSketch: async (sketch: StateSketch) =>
    (await import('#analysis/reachability/play-command/replay.ts')).checkAndReplay(sketch),
  findDecision: async (
    run: DecisionPointInput,
    onProgress: (part: number) => void,
  ): Promise<DecisionPointResult> => {
    const { findDecisionPoints } = await import('#runtime/controller/decision-point.ts');
    let reportedAt = 0;
    return findDecisionPoints(run, ({ done, of }) => {
      if (performance.now() - reportedAt < PROGRESS_INTERVAL_MILLIS) return;
      reportedAt = performance.now();
      onProgress(done / of);
    });
  },
} satisfies ControllerServices;
export type Replayer = typeof replayer;

let present: AbortController | undefined;

// Each new port gets its own controller, which replaces the previous one.
onmessage = ({ data: port }: MessageEvent<MessagePort>) => {
  present?.abort();
  present = new AbortController();
  const { signal } = present;
  signal.addEventListener('abort', () => port.close());
  // The page treats this like a worker that failed to start. A replaced controller must not end
  // its successor.
  const onLost = (error: unknown): void => {
    if (!signal.aborted) reportError(error);
  };
  expose(Object.assign(createController(browserEnvironment(signal), onLost), replayer), port);
};
