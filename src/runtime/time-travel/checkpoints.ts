/**
 * Checkpoints of the present run, taken as it is played, where they are due ({@link CheckpointSpacing}): at the fastest
 * pace in the middle of a slice. Each is kept in memory, to go back to ({@link CheckpointCache}). Of a run that is kept some go to
 * the tab's storage, to come back to after a reload: all of one is written, so that has a budget of wall time.
 */

import { CheckpointSpacing } from '#runtime/time-travel/checkpoint-spacing.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import type { RunStore } from '#runtime/run/store.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';

/** Wall µs between two in the tab's storage. */
const STORED_LEAST = 1_000_000;
/** Storing them takes at most this part of the time. */
const COST_SHARE = 20;

/** Mutable; owned by the conductor. */
export class Checkpoints {
  readonly #now: () => number;
  #spacing: CheckpointSpacing | undefined;
  /** The newest one that is not stored. */
  #unstored: StoredCheckpoint | undefined;
  #nextStored = 0;
  /** Where time stood when that was stored last, virtual µs. */
  #stoodAt = -1;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** Another run, or another instant. */
  reset(run: LiveRun, past: CheckpointCache): void {
    this.#spacing = new CheckpointSpacing(this.#now, run, past);
    this.#unstored = undefined;
    this.#stoodAt = -1;
  }

  /** An instant was played: marks the trace, and takes a checkpoint into memory if it is time. */
  async played(run: LiveRun, past: CheckpointCache): Promise<void> {
    past.marks.note(run.played, () => run.sim.traceHash().hash);
    if (this.#spacing?.isDue(run, past) === true)
      this.#unstored = await this.#spacing.take(run, past);
  }

  /** Stores the newest one if it is time. @param store undefined for a run that is not kept */
  store(store: RunStore | undefined): void {
    const kept = this.#unstored;
    const wall = this.#now();
    if (kept === undefined || wall < this.#nextStored) return;
    this.#unstored = undefined;
    store?.checkpoint(kept);
    this.#spend(wall);
  }

  /**
   * Time stands still: where it does is stored once, for another version of the engine. A reload plays what lies behind
   * the last stored checkpoint again, and that version may play it otherwise.
   */
  async stand(run: LiveRun, store: RunStore | undefined): Promise<void> {
    const wall = this.#now();
    if (
      store === undefined ||
      run.played < 0 ||
      run.played === this.#stoodAt ||
      wall < this.#nextStored
    )
      return;
    this.#stoodAt = run.played;
    store.standing({ at: run.played, ...(await run.checkpoint()) });
    this.#spend(wall);
  }

  #spend(wall: number): void {
    const after = this.#now();
    this.#nextStored = after + Math.max(STORED_LEAST, COST_SHARE * (after - wall));
  }
}
