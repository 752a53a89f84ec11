/**
 * Deletes the stored runs that have expired (retention.ts). The list only suggests which runs to
 * check. A run's own records decide, and are read under its lock.
 */

import { isEmptyRun, readOwnSummary } from '#runtime/run/own-summary.ts';
import { latestOwner } from '#runtime/run/ownership.ts';
import { expiredRuns, type ListedRun } from '#runtime/run/retention.ts';
import { summaryOf, type RunList } from '#runtime/run/run-list.ts';
import type { LockedRecords, RunStorage } from '#runtime/workers/environment.ts';

/** While a run keeps changing, the list rests this many times as long as a pruning has taken. */
const REST_FACTOR = 20;

/**
 * Returns whether a row may hide real keys, or stand for a run that was never written. Earlier
 * releases confirmed no row, and the page would wait for seconds if all their runs were opened.
 * Only a lecture's copy gets real keys after it is listed.
 */
const isDoubtful = ({ isConfirmed, bytes, name, origin }: ListedRun): boolean =>
  isConfirmed === undefined
    ? bytes === 0 || (name === '' && origin.type === 'lesson')
    : !isConfirmed;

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
  /** The runs whose rows need no check by this tab, even though they may be unconfirmed. */
  readonly #known = new Set<string>();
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

  /** Never rejects, because the next pruning tries again. */
  #queue(job: () => Promise<void>): Promise<void> {
    return (this.#pruning = this.#pruning.then(job).catch(() => undefined));
  }

  /**
   * Deletes the expired and the empty runs, and corrects the rows that are wrong.
   * @param hasMovedOn see {@link expiredRuns}
   */
  prune(hasMovedOn = false): Promise<void> {
    return this.#queue(() => this.#prune(hasMovedOn));
  }

  /** Like {@link prune}, but for one run whose row may be wrong. */
  check(id: string): Promise<void> {
    return this.#queue(async () => this.#check(id, (await this.#list.read()).runs, false));
  }

  /** Keeps the row of a run that this tab is storing, and may hold in memory after a refusal. */
  spare(id: string): void {
    this.#known.add(id);
  }

  /** Returns the runs that a pruning would check. */
  suspects(runs: readonly ListedRun[], hasMovedOn = false): ReadonlySet<ListedRun> {
    const doubtful = runs.filter((run) => isDoubtful(run) && !this.#known.has(run.id));
    return new Set([...expiredRuns(runs, hasMovedOn), ...doubtful]);
  }

  /**
   * Prunes after a run has been listed or used.
   * @param isRepeat whether it has been before. A script can do so with every frame.
   */
  pruneAfterUse(isRepeat: boolean): void {
    const isResting = this.#restsUntil > (isRepeat ? this.#now() : Number.MAX_VALUE);
    if (!isResting) void this.prune();
  }

  async #prune(hasMovedOn: boolean): Promise<void> {
    const start = this.#now();
    const { runs, orphans } = await this.#list.read();
    this.#restsUntil = start + REST_FACTOR * (this.#now() - start);
    const suspects = this.suspects(runs, hasMovedOn);
    const open = suspects.size > 0 ? await this.#storage.openRuns() : undefined;
    for (const { id } of suspects)
      // A run that cannot be read or deleted must not keep the others on disk.
      if (open?.has(id) !== true)
        await this.#check(id, runs, hasMovedOn).catch(() => this.#known.add(id));
    if (orphans.length > 0) await this.#list.removeNames(orphans);
  }

  async #check(id: string, runs: readonly ListedRun[], hasMovedOn: boolean): Promise<void> {
    const records = await this.#storage.openRun(id);
    if (records === undefined) return;
    try {
      if (await isEmptyRun(records)) return await eraseRun(this.#list, id, records);
      // Another tab may have named or used the run since the list was read.
      const listed = await this.#list.find(id);
      if (listed === undefined) return;
      const own = await readOwnSummary(records, summaryOf(listed), await latestOwner(records));
      const actual = { ...listed, ...own };
      const all = [...runs.filter((run) => run.id !== id), actual];
      if (expiredRuns(all, hasMovedOn).includes(actual)) await eraseRun(this.#list, id, records);
      else await this.#list.describe(own);
    } finally {
      records.close();
    }
  }
}
