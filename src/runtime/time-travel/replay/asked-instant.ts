/**
 * The run as it stood at an instant that somebody asks about while another is shown. The last one is kept: the page
 * asks again and again.
 */

import type { LiveRun } from '#runtime/run/live-run.ts';
import type { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { replayTo, type Replay } from '#runtime/time-travel/replay/replica.ts';

/** Mutable; for one run. */
export class AskedInstant {
  #last: { readonly past: CheckpointCache; readonly run: LiveRun } | undefined;

  /** @param at virtual µs, not before the floor of the past */
  async at(at: number, replay: Replay): Promise<LiveRun | undefined> {
    const last = this.#last?.past === replay.past ? this.#last.run : undefined;
    if (last?.playhead === at) return last;
    this.#last = undefined;
    const run = await replayTo(at, { ...replay, known: last });
    this.#last = run && { past: replay.past, run };
    return run;
  }

  forget(): void {
    this.#last = undefined;
  }
}
