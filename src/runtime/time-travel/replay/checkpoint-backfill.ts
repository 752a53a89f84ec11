/**
 * Rebuilds in-memory checkpoints after a reload. Only one stored checkpoint survives, so a long
 * rewind would otherwise replay from the start while the user waits. The periods before and after
 * that checkpoint are replayed incrementally while idle.
 */

import {
  CHECKPOINT_GAP_SOFT_MAX,
  type CheckpointCache,
} from '#runtime/time-travel/checkpoint-cache.ts';
import {
  BACKGROUND_SPEED,
  BACKGROUND_TURNS_MAX,
  replayTo,
  type ReplayToOptions,
} from '#runtime/time-travel/replay/replica.ts';

/** Mutable. One per replaying thread. */
export class CheckpointBackfill {
  #past: CheckpointCache | undefined;
  /** End of the range to fill, in virtual µs. Undefined until the first `fill`. */
  #until: number | undefined;
  /** Time filled so far. Earlier gaps caused by later thinning are not refilled. */
  #reached = 0;
  #turns = 0;
  #isUnderWay = false;

  /** Starts backfilling the cache of a restored run. */
  begin(past: CheckpointCache): void {
    this.#past = past;
    this.#until = undefined;
    this.#reached = 0;
    this.#turns = 0;
  }

  /** Stops backfilling. */
  end(): void {
    this.#past = undefined;
  }

  /**
   * Returns whether this cache needs backfilling. An inactive branch is resumed when the user
   * switches back to it.
   */
  wants(past: CheckpointCache): boolean {
    return !this.#isUnderWay && this.#past === past;
  }

  /**
   * Continues backfilling until it is done or `replay` becomes stale, in which case it should be
   * called again.
   * @param present time of the last step, in virtual µs
   */
  async fill(replay: ReplayToOptions, present: number): Promise<void> {
    const { past } = replay;
    if (!this.wants(past)) return;
    this.#until ??= present;
    this.#isUnderWay = true;
    const isOver = (): boolean => this.#past !== past || this.#turns > BACKGROUND_TURNS_MAX;
    const isStale = (): boolean => {
      this.#turns++;
      return isOver() || replay.isStale();
    };
    try {
      for (
        let gap = this.#nextGap(past, this.#until);
        gap !== undefined;
        gap = this.#nextGap(past, this.#until)
      ) {
        const filled = await replayTo(gap - 1, {
          ...replay,
          known: undefined,
          isStale,
          pace: BACKGROUND_SPEED,
        });
        if (isOver()) break;
        if (filled === undefined) return;
        this.#reached = gap;
      }
      if (this.#past === past) this.end();
    } catch (error) {
      this.end();
      replay.onDiffers?.(String(error));
    } finally {
      this.#isUnderWay = false;
    }
  }

  /** Returns the end of the first gap that is too long to replay on demand, in virtual µs. */
  #nextGap(past: CheckpointCache, until: number): number | undefined {
    const times = [past.floor, ...past.times.filter((at) => at > past.floor && at < until), until];
    return times.find(
      (at, i) => at > this.#reached && at - (times[i - 1] ?? at) > CHECKPOINT_GAP_SOFT_MAX,
    );
  }
}
