/**
 * Chooses checkpoint intervals to replay in the background before the user rewinds. The first
 * replay of each kind of workload in a thread is three to five times slower. The first few
 * intervals cover startup, the election and idle time. In a busy run, another is replayed each time
 * the trace doubles, because member state has grown too.
 */

import type { RunProgress } from '#runtime/time-travel/checkpoint-spacing.ts';
import type { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';

/** Number of intervals replayed from the start of a run. */
const FIRST = 3;
/**
 * Trace bytes per virtual second at which a run counts as busy. An idle seven-member cluster
 * produces 8 KiB.
 */
const BUSY_RATE = 16 * 1024;
/** Maximum number of busy intervals replayed, across all runs. */
const BUSY_MAX = 10;
const MICROS = 1_000_000;

/** Mutable. One per replaying thread, shared by all of its runs. */
export class WarmUp {
  #first = 0;
  #busy = 0;
  /** Trace size at which a busy run gets its next warm-up. */
  #nextBytes = 0;
  /** The branch, time and trace size as of the latest checkpoint seen. */
  #seen:
    | {
        readonly past: CheckpointCache;
        readonly at: number;
        readonly played: number;
        readonly traceBytes: number;
      }
    | undefined;

  /**
   * Called as the run advances.
   * @returns the start of the interval to replay now (-1 for the start of the run), if any
   */
  next({ played, sim: { traceBytes } }: RunProgress, past: CheckpointCache): number | undefined {
    const at = past.times.at(-1);
    if (at === undefined) return undefined;
    if (this.#first < FIRST && past.times.length > this.#first)
      return past.times[this.#first++ - 1] ?? -1;
    const before = this.#seen;
    if (before?.past === past && before.at === at) return undefined;
    this.#seen = { past, at, played, traceBytes };
    if (before?.past !== past) {
      this.#nextBytes = 0;
      return undefined;
    }
    const isBusy =
      (traceBytes - before.traceBytes) * MICROS >= BUSY_RATE * (played - before.played);
    if (!isBusy || traceBytes < this.#nextBytes || this.#busy >= BUSY_MAX) return undefined;
    this.#nextBytes = 2 * traceBytes;
    this.#busy++;
    return before.at;
  }
}
