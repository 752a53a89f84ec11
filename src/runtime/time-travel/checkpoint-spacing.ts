/**
 * Decides when to take checkpoints on a branch, during both live playback and replays. Consecutive
 * checkpoints are never more than {@link CHECKPOINT_GAP_SOFT_MAX} apart, regardless of speed or
 * cost. Replay cost grows with trace size, so busy periods get more checkpoints, as long as they
 * use at most 5% of wall time.
 */

import { BURST_TRACE_BYTES } from '#runtime/memory/size-guard.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import {
  CHECKPOINT_GAP_SOFT_MAX,
  CHECKPOINT_INTERVAL_MICROS,
  type CheckpointCache,
} from '#runtime/time-travel/checkpoint-cache.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';

/**
 * Trace size that takes about 10 ms to replay. An idle seven-member cluster produces this much in
 * {@link CHECKPOINT_INTERVAL_MICROS}.
 */
const TRACE_BYTES = 24 * 1024;
/** Minimum interval between checkpoints, except in such a burst, in virtual µs. */
const LEAST_MICROS = 250_000;

/** The number of snapshot blocks to encode at first, and the virtual µs per further block. */
const BLOCKS_AT_ONCE = 256;
const MICROS_PER_BLOCK = 200;

const COST_SHARE = 20;
/** Minimum wall time before an optional checkpoint, in µs. */
const WALL_LEAST = 60_000;

/** A run's progress so far. */
export interface RunProgress {
  /** Virtual µs. */
  readonly played: number;
  readonly sim: { readonly traceBytes: number };
}

/** Mutable. One per live run or replay. */
export class CheckpointSpacing {
  readonly #now: () => number;
  /** Time of the last checkpoint taken or passed. */
  #at: number;
  #traceBytes: number;
  /** Earliest wall time for an optional checkpoint, in µs. */
  #nextWall: number;
  /** Virtual time up to which {@link prepare} has done its share of the work. */
  #preparedTo: number | undefined;

  /** @param now returns the wall time in µs */
  constructor(now: () => number, { played, sim }: RunProgress, past: CheckpointCache) {
    this.#now = now;
    this.#at = past.times.findLast((at) => at <= played) ?? played;
    this.#traceBytes = sim.traceBytes;
    this.#nextWall = now() + WALL_LEAST;
  }

  /** Returns whether to take a checkpoint after the step that just ran. */
  isDue(run: RunProgress, past: CheckpointCache): boolean {
    const { played } = run;
    if (past.has(played)) {
      this.#passed(run);
      return false;
    }
    const passed = played - this.#at;
    if (passed < LEAST_MICROS) return false;
    const next = past.next(played) ?? Infinity;
    if (passed >= CHECKPOINT_INTERVAL_MICROS && next - this.#at > CHECKPOINT_GAP_SOFT_MAX)
      return true;
    const isLong = run.sim.traceBytes - this.#traceBytes >= TRACE_BYTES;
    return isLong && next - played >= LEAST_MICROS && this.#now() >= this.#nextWall;
  }

  /** Returns whether large writes call for an early checkpoint, which measures the run's size. */
  isInBurst({ sim }: RunProgress): boolean {
    return sim.traceBytes - this.#traceBytes >= BURST_TRACE_BYTES;
  }

  /**
   * Does this step's share of the work for a checkpoint that is due. Each new etcd snapshot holds
   * all of a member's data, and encoding them in one go would stall playback for seconds.
   * @returns whether to take the checkpoint now, because it is ready or cannot wait any longer
   */
  prepare({ played, host, sim }: LiveRun, past: CheckpointCache): boolean {
    this.#preparedTo ??= played - BLOCKS_AT_ONCE * MICROS_PER_BLOCK;
    while (this.#preparedTo < played) {
      const blocks = host.encodeAhead();
      if (blocks === undefined) return true;
      past.reserve(blocks);
      this.#preparedTo += Math.max(1, blocks.length) * MICROS_PER_BLOCK;
    }
    return (
      (sim.nextStepAt() ?? Infinity) - this.#at > CHECKPOINT_GAP_SOFT_MAX ||
      sim.traceBytes - this.#traceBytes >= 2 * BURST_TRACE_BYTES
    );
  }

  /** Takes a checkpoint. The simulator must be between steps. */
  async take(run: LiveRun, past: CheckpointCache): Promise<StoredCheckpoint> {
    const before = this.#now();
    const kept = { at: run.played, ...(await run.checkpoint()) };
    past.add(kept);
    this.#passed(run);
    const after = this.#now();
    this.#nextWall = after + Math.max(WALL_LEAST, COST_SHARE * (after - before));
    return kept;
  }

  #passed({ played, sim }: RunProgress): void {
    this.#at = played;
    this.#preparedTo = undefined;
    this.#traceBytes = sim.traceBytes;
  }
}
