/**
 * Replays the run to a time that is queried while a different time is displayed. Caches the last
 * result, because the UI repeats its queries.
 */

import type { LiveRun } from '#runtime/run/live-run.ts';
import type { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { replayTo, type ReplayToOptions } from '#runtime/time-travel/replay/replica.ts';

/** Mutable. One per run. */
export class CachedReplay {
  #last: { readonly past: CheckpointCache; readonly run: LiveRun } | undefined;

  /** @param at time in virtual µs, not before the checkpoint cache's floor */
  async at(at: number, replay: ReplayToOptions): Promise<LiveRun | undefined> {
    // The cached replica may have started too late.
    const last =
      replay.startBy === undefined && this.#last?.past === replay.past ? this.#last.run : undefined;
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
