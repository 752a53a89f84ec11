/** Deletes the stored runs that have expired (retention.ts). */

import { expiredRuns } from '#runtime/run/retention.ts';
import type { RunList } from '#runtime/run/run-list.ts';
import type { LockedRecords, RunStorage } from '#runtime/workers/environment.ts';

/** While a run keeps changing, the list rests this many times as long as a pruning has taken. */
const REST_FACTOR = 20;

/** Deletes a locked run and then its row, so that no records are ever left without one. */
export async function eraseRun(list: RunList, id: string, records: LockedRecords): Promise<void> {
  await records.remove();
  await list.remove(id);
}

/** Mutable. Owned by the library. */
export class Pruner {
  readonly #storage: RunStorage;
  readonly #list: RunList;
  readonly #now: () => number;
  #pruning: Promise<void> = Promise.resolve();
  /** Wall time (µs) until which changes cause no pruning. None delays the first frame. */
  #restsUntil = Infinity;

  constructor(storage: RunStorage, list: RunList, now: () => number) {
    this.#storage = storage;
    this.#list = list;
    this.#now = now;
  }

  /** Resolves when no deletion is in progress, whose lock would look like that of another tab. */
  get idle(): Promise<void> {
    return this.#pruning;
  }

  /** Deletes the expired runs. Never rejects, because the next call tries again. */
  prune(): Promise<void> {
    return (this.#pruning = this.#pruning.then(() => this.#prune()).catch(() => undefined));
  }

  /**
   * Prunes after a run has been listed or used.
   * @param isRepeat whether it has been before. A script can do so with every frame.
   */
  pruneAfterUse(isRepeat: boolean): void {
    const isResting = this.#restsUntil > (isRepeat ? this.#now() : Number.MAX_VALUE);
    if (!isResting) void this.prune();
  }

  async #prune(): Promise<void> {
    const start = this.#now();
    const { runs, orphans } = await this.#list.read();
    this.#restsUntil = start + REST_FACTOR * (this.#now() - start);
    const expired = expiredRuns(runs);
    const open = expired.length > 0 ? await this.#storage.openRuns() : undefined;
    for (const { id } of expired) {
      const locked = open?.has(id) ? undefined : await this.#storage.openRun(id);
      if (locked !== undefined) await eraseRun(this.#list, id, locked);
    }
    if (orphans.length > 0) await this.#list.removeNames(orphans);
  }
}
