/**
 * Takes checkpoints of the current run when {@link CheckpointSpacing} says they are due, even
 * mid-slice at the fastest speed. All go into the {@link CheckpointCache} for rewinding. For a
 * persisted run, some are also stored for reloads. Storing has a wall time budget.
 */

import { CheckpointSpacing } from '#runtime/time-travel/checkpoint-spacing.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import type { RunStore } from '#runtime/run/store.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';
import { checkpointSize } from '#sim/simulator/checkpoint.ts';

/** Minimum wall time between stored checkpoints, in µs. */
const STORED_LEAST = 1_000_000;
/** Storing takes at most 1/COST_SHARE of wall time. */
const COST_SHARE = 20;

/** Mutable. Owned by the controller. */
export class Checkpoints {
  readonly #now: () => number;
  #spacing: CheckpointSpacing | undefined;
  /** The latest checkpoint, if it has not been stored yet. */
  #unstored: StoredCheckpoint | undefined;
  #nextStored = 0;
  /** Time of the last stored pause checkpoint, in virtual µs. */
  #stoodAt = -1;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** Resets the state after a seek or for a new run. */
  reset(run: LiveRun, past: CheckpointCache): void {
    this.#spacing = new CheckpointSpacing(this.#now, run, past);
    this.#unstored = undefined;
    this.#stoodAt = -1;
  }

  /**
   * Called after each step. Records a trace mark and takes an in-memory checkpoint if one is due.
   * @returns the size of that checkpoint in bytes
   */
  async played(run: LiveRun, past: CheckpointCache): Promise<number | undefined> {
    if (!run.isStepDue) past.marks.note(run.played, () => run.sim.traceHash().hash);
    const spacing = this.#spacing;
    if (spacing === undefined || !(spacing.isDue(run, past) || spacing.isInBurst(run)))
      return undefined;
    if (!spacing.prepare(run, past)) return undefined;
    this.#unstored = past.deduplicated(await spacing.take(run, past));
    return checkpointSize(this.#unstored.checkpoint);
  }

  /**
   * Stores the latest checkpoint if the time budget allows.
   * @param store undefined if the run is not persisted
   */
  store(store: RunStore | undefined): void {
    const kept = this.#unstored;
    const wall = this.#now();
    if (kept === undefined || wall < this.#nextStored) return;
    this.#unstored = undefined;
    store?.checkpoint(kept);
    this.#spend(wall);
  }

  /**
   * Stores a checkpoint at the paused position, once, for use by other engine versions. A reload
   * replays everything after the last stored checkpoint, and another version may replay it
   * differently.
   */
  async stand(run: LiveRun, past: CheckpointCache, store: RunStore | undefined): Promise<void> {
    const wall = this.#now();
    if (
      store === undefined ||
      run.played < 0 ||
      run.played === this.#stoodAt ||
      wall < this.#nextStored
    )
      return;
    this.#stoodAt = run.played;
    store.standing(past.deduplicated({ at: run.played, ...(await run.checkpoint()) }));
    this.#spend(wall);
  }

  #spend(wall: number): void {
    const after = this.#now();
    this.#nextStored = after + Math.max(STORED_LEAST, COST_SHARE * (after - wall));
  }
}
