/**
 * The conductor's worker: owns the world and the members' workers; the page talks to it through comlink
 * (open-controller.ts). A second one, which has no run, plays an earlier one again (find-decision.ts).
 */

import { expose } from 'comlink';
import { createController } from '#runtime/controller.ts';
import type { SimController } from '#protocol/controller.ts';
import type { DecidedAnswer, ReplayedRun } from '#protocol/explain/decided.ts';
import { browserEnvironment } from '#runtime/browser/browser-environment.ts';

/** Milliseconds between two messages of how far it is. */
const OFTEN = 80;

/** It is exposed with the conductor: a name that both had would hide one of them. */
type ControllerServices = { readonly [K in keyof SimController]?: never } & Readonly<
  Record<string, unknown>
>;

const replayer = {
  findDecision: async (
    run: ReplayedRun,
    onProgress: (part: number) => void,
  ): Promise<DecidedAnswer> => {
    const { answerDecided } = await import('#runtime/controller/decided.ts');
    let told = 0;
    return answerDecided(run, ({ done, of }) => {
      if (performance.now() - told < OFTEN) return;
      told = performance.now();
      onProgress(done / of);
    });
  },
} satisfies ControllerServices;
export type Replayer = typeof replayer;

let present: AbortController | undefined;

// Each port gets a conductor of its own, in the place of the one before.
onmessage = ({ data: port }: MessageEvent<MessagePort>) => {
  present?.abort();
  present = new AbortController();
  present.signal.addEventListener('abort', () => port.close());
  // What cannot be loaded is heard of as of a worker that did not start.
  expose(
    Object.assign(createController(browserEnvironment(present.signal), reportError), replayer),
    port,
  );
};
