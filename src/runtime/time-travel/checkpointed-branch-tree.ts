/** The current run's branch tree, with each branch's in-memory checkpoints and history. */

import {
  BranchHistoryCache,
  type BranchHistory,
} from '#runtime/time-travel/branch-history-cache.ts';
import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { BranchTree, type Branch } from '#runtime/run/branches.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';

/** Mutable. One per run. */
export class CheckpointedBranchTree extends BranchTree {
  readonly pool = new ChunkPool();
  readonly #pasts = new Map<number, CheckpointCache>();
  readonly #memories = new BranchHistoryCache();

  /** Checkpoints of the current branch. */
  get past(): CheckpointCache {
    return this.pastOf(this.current.id);
  }

  get pasts(): Iterable<CheckpointCache> {
    return this.#pasts.values();
  }

  pastOf(id: number): CheckpointCache {
    const known = this.#pasts.get(id) ?? CheckpointCache.begin(this.pool);
    this.#pasts.set(id, known);
    return known;
  }

  /**
   * Forks a new branch from the current one after `at`, which is -1 if they share nothing.
   * @returns the old branch
   */
  leave(before: readonly TimedCommand[], at: number, memory: BranchHistory | undefined): Branch {
    const { past } = this;
    const { left, forgotten } = this.fork(before, Math.max(0, at));
    this.#pasts.set(this.current.id, past.fork(at));
    if (memory !== undefined) this.#memories.keep(left.id, memory);
    for (const id of forgotten) this.#forget(id);
    return left;
  }

  /**
   * Switches to another branch.
   * @returns its saved history, if any
   */
  goTo(id: number, memory: BranchHistory): BranchHistory | undefined {
    const known = this.#memories.take(id);
    this.#memories.keep(this.current.id, memory);
    this.select(id);
    return known;
  }

  override delete(id: number): boolean {
    const gone = super.delete(id);
    if (gone) this.#forget(id);
    return gone;
  }

  #forget(id: number): void {
    this.#pasts.get(id)?.clear();
    this.#pasts.delete(id);
    this.#memories.take(id);
  }
}
