/**
 * In-memory checkpoints of one branch, for rewinding. They are deduplicated by a {@link ChunkPool}.
 * Over the limit, they are thinned so that older ones are sparser, because most rewinds are short.
 * If a gap would get too long, the oldest checkpoint is evicted and times before the next one
 * become unreachable.
 *
 * Invariants:
 * - Checkpoints are sorted by time. The one at time t includes every step up to and including t, so
 *   a fork at t can keep it.
 * - Every time from `floor` on is reachable. A floor of 0 needs no checkpoint, because the run can
 *   start again from its seed. Any other floor is the time of the first checkpoint.
 * - Each entry holds its own references to the pool, so a branch can evict a checkpoint that
 *   another still uses.
 */

import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';
import type { ChunkPool, PooledBytes } from '#runtime/time-travel/chunk-pool.ts';
import type { Bytes } from '#base/bytes.ts';
import { Reader, Writer } from '#base/codec.ts';
import { TraceMarks } from '#runtime/time-travel/trace-marks.ts';
import { splitView, joinView } from '#runtime/run/view-parts.ts';
import { checkpointSize, decodeCheckpoint, encodeCheckpoint } from '#sim/simulator/checkpoint.ts';

/** Target interval between checkpoints, in virtual µs. */
export const CHECKPOINT_INTERVAL_MICROS = 3_000_000;
/** Maximum interval between checkpoints until they have to be thinned, in virtual µs. */
export const CHECKPOINT_GAP_SOFT_MAX = 5_000_000;
/** Memory budget for all of a tab's checkpoints. */
export const CHECKPOINT_CACHE_BYTES_MAX = 96 * 1024 * 1024;
/** Maximum number of checkpoints per branch. */
export const CHECKPOINT_COUNT_MAX = 360;
/**
 * Hard limit on the gap between a branch's checkpoints, in virtual µs. This bounds the length of a
 * replay.
 */
export const CHECKPOINT_GAP_HARD_MAX = 60_000_000;

/** Penalty for creating a wide gap. It outweighs every other cost. */
const WIDE_GAP_PENALTY = 1e6;

interface CacheEntry {
  readonly at: number;
  /** In bytes, before deduplication. */
  readonly size: number;
  readonly pooled: PooledBytes;
  /** UI state, split into parts because most are unchanged between checkpoints. */
  readonly view: PooledBytes;
  /** Each member's state blocks followed by its disk blocks, in member order. */
  readonly blocks: readonly PooledBytes[];
}

/** Mutable. One per branch, with all branches sharing a pool. */
export class CheckpointCache {
  readonly #pool: ChunkPool;
  readonly #limit: number;
  #kept: CacheEntry[];
  #floor: number;
  /** Blocks that are waiting for the next checkpoint. */
  readonly #reserved: PooledBytes[] = [];
  /** Times of the checkpoints that have been checked against a replay. */
  readonly #proved = new Set<number>();
  /** Trace hashes recorded as the run played. */
  readonly marks: TraceMarks;

  private constructor(
    pool: ChunkPool,
    limit: number,
    kept: readonly CacheEntry[],
    floor: number,
    marks: TraceMarks,
  ) {
    this.marks = marks;
    this.#pool = pool;
    this.#limit = limit;
    this.#kept = [...kept];
    this.#floor = floor;
  }

  static begin(pool: ChunkPool, limit = CHECKPOINT_CACHE_BYTES_MAX): CheckpointCache {
    return new CheckpointCache(pool, limit, [], 0, new TraceMarks());
  }

  /**
   * Earliest reachable time, in virtual µs. It is 0 as long as the run can be replayed from the
   * start.
   */
  get floor(): number {
    return this.#floor;
  }

  /** Makes the checkpoint at `at` the origin. Nothing before it can be replayed. */
  beginsAt(at: number): void {
    this.#floor = at;
  }

  /** Checkpoint times in virtual µs, ascending. */
  get times(): readonly number[] {
    return this.#kept.map((kept) => kept.at);
  }

  /** Returns the time of the first checkpoint after `at` (virtual µs), if any. */
  next(at: number): number | undefined {
    let [low, high] = [0, this.#kept.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#kept[middle]?.at ?? Infinity) > at) high = middle;
      else low = middle + 1;
    }
    return this.#kept[low]?.at;
  }

  /** Returns whether there is a checkpoint at exactly this time. */
  has(at: number): boolean {
    return this.next(at - 1) === at;
  }

  /** Returns the size in bytes of the checkpoint at exactly this time, if there is one. */
  sizeAt(at: number): number | undefined {
    return this.has(at) ? this.#kept.find((kept) => kept.at === at)?.size : undefined;
  }

  /**
   * Returns the checkpoint interval around `at` for verification by replay, and marks it as
   * verified. `from` is -1 for the start of the run. Returns undefined if there is no such interval
   * or it is already verified.
   */
  takeUnverified(at: number): { readonly from: number; readonly to: number } | undefined {
    const i = this.#kept.findIndex((kept) => kept.at > at);
    const from = this.#kept[i - 1]?.at ?? (this.#floor === 0 ? -1 : undefined);
    const to = this.#kept[i]?.at;
    if (from === undefined || to === undefined || this.#proved.has(to)) return undefined;
    this.#proved.add(to);
    return { from, to };
  }

  /** Deduplicates some blocks of the next checkpoint now, so that adding it takes less time. */
  reserve(blocks: readonly Bytes[]): void {
    if (blocks.length > 0) this.#reserved.push(this.#pool.keepWhole(blocks));
  }

  #releaseReserved(): void {
    for (const each of this.#reserved.splice(0)) this.#pool.release(each);
  }

  /** Adds a checkpoint, replacing any with the same time. */
  add({ at, checkpoint, view }: StoredCheckpoint): void {
    const { world, members } = checkpoint;
    const bare = members.map((member) => ({ ...member, stateBlocks: [], diskBlocks: [] }));
    const bytes = new Writer(1 << 16)
      .varint(at)
      .bytes(encodeCheckpoint({ world, members: bare }))
      .finish();
    const blocks = members.flatMap(({ stateBlocks, diskBlocks }) => [
      this.#pool.keepWhole(stateBlocks),
      this.#pool.keepWhole(diskBlocks),
    ]);
    this.#releaseReserved();
    this.#drop((kept) => kept.at === at);
    this.#kept.push({
      at,
      size: checkpointSize(checkpoint),
      pooled: this.#pool.keep(bytes),
      view: this.#pool.keepWhole(splitView(view)),
      blocks,
    });
    this.#kept.sort((a, b) => a.at - b.at);
    // Older checkpoints share most blocks with the newest, so evicting them would not free those.
    const limit = Math.max(this.#limit, this.#kept.at(-1)?.size ?? 0);
    while (
      (this.#pool.held > limit || this.#kept.length > CHECKPOINT_COUNT_MAX) &&
      this.#kept.length > 1
    )
      this.#thin();
  }

  /** Returns an equal checkpoint that uses the cached blocks, so that each is stored only once. */
  deduplicated(kept: StoredCheckpoint): StoredCheckpoint {
    const members = kept.checkpoint.members.map((member) => ({
      ...member,
      stateBlocks: this.#pool.canonical(member.stateBlocks),
      diskBlocks: this.#pool.canonical(member.diskBlocks),
    }));
    return { ...kept, checkpoint: { ...kept.checkpoint, members } };
  }

  /** Returns the latest checkpoint at or before `at`. */
  nearest(at: number): StoredCheckpoint | undefined {
    const kept = this.#kept.findLast((each) => each.at <= at);
    if (kept === undefined) return undefined;
    const r = new Reader(this.#pool.read(kept.pooled));
    const [time, bare] = [r.varint(), decodeCheckpoint(r.bytes())];
    const view = joinView(this.#pool.readWhole(kept.view));
    const blocks = kept.blocks.map((each) => this.#pool.readWhole(each));
    const members = bare.members.map((member, i) => ({
      ...member,
      stateBlocks: blocks[2 * i] ?? [],
      diskBlocks: blocks[2 * i + 1] ?? [],
    }));
    return { at: time, view, checkpoint: { world: bare.world, members } };
  }

  /** Creates a cache for a new branch that shares all checkpoints up to and including `at`. */
  fork(at: number): CheckpointCache {
    const common = this.#kept.filter((kept) => kept.at <= at);
    return new CheckpointCache(
      this.#pool,
      this.#limit,
      common.map(({ pooled, view, blocks, ...rest }) => ({
        ...rest,
        pooled: this.#pool.share(pooled),
        view: this.#pool.share(view),
        blocks: blocks.map((each) => this.#pool.share(each)),
      })),
      this.#floor,
      this.marks.fork(at),
    );
  }

  /**
   * Takes over the earlier checkpoints of another cache for the same branch and pool, leaving that
   * cache empty.
   */
  prependFrom(earlier: CheckpointCache): void {
    const first = this.#kept[0]?.at ?? Infinity;
    const more = earlier.#kept.filter((kept) => kept.at < first);
    earlier.#kept = earlier.#kept.filter((kept) => kept.at >= first);
    earlier.clear();
    this.#kept = [...more, ...this.#kept];
    this.#floor = earlier.#floor;
  }

  clear(): void {
    this.#releaseReserved();
    this.#drop(() => true);
  }

  /**
   * Evicts the checkpoint that costs least to lose. Older gaps cost less, and a gap of more than a
   * few seconds is a last resort. If the gap would be too long to replay, the oldest checkpoint is
   * evicted instead.
   */
  #thin(): void {
    const newest = this.#kept.at(-1)?.at ?? 0;
    let least = Infinity;
    let victim: number | undefined;
    for (const [i, kept] of this.#kept.entries()) {
      if (i === this.#kept.length - 1) break;
      // With a floor of 0, the run can be replayed from the start. Otherwise its first checkpoint
      // is the origin and must stay.
      if (i === 0 && this.#floor > 0) continue;
      const gap = (this.#kept[i + 1]?.at ?? newest) - (this.#kept[i - 1]?.at ?? 0);
      const cost =
        gap / (newest - kept.at + CHECKPOINT_INTERVAL_MICROS) +
        (gap > CHECKPOINT_GAP_SOFT_MAX ? WIDE_GAP_PENALTY : 0);
      if (cost < least) [least, victim] = [cost, gap <= CHECKPOINT_GAP_HARD_MAX ? i : undefined];
    }
    this.#drop((_, i) => i === (victim ?? 0));
    if (victim === undefined) this.#floor = this.#kept[0]?.at ?? this.#floor;
  }

  #drop(goes: (kept: CacheEntry, i: number) => boolean): void {
    this.#kept = this.#kept.filter((kept, i) => {
      if (!goes(kept, i)) return true;
      for (const each of [kept.pooled, kept.view, ...kept.blocks]) this.#pool.release(each);
      return false;
    });
  }
}
