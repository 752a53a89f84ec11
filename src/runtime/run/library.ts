/**
 * The stored runs of a scope. Each has its own records (store.ts), and a shared list describes
 * them, so that listing reads no run. The list has these records, in format 1:
 * - `run-ID`: the {@link RunSummary}, which is written before the run and deleted after it
 * - `name-ID`: the user's name for the run, which any tab may write
 *
 * While the list is empty, {@link FIRST_RUN} may hold the run of a release that had no list.
 */

import { EMPTY_BYTES, fromUtf8, utf8 } from '#base/bytes.ts';
import { sensitiveContent } from '#base/files/sensitive-content.ts';
import { asSerializable, decodeAs, encodePlain } from '#base/serializable.ts';
import { expiredRuns, type ListedRun, type RunSummary } from '#runtime/run/retention.ts';
import { RunStore } from '#runtime/run/store.ts';
import type { StoredResult } from '#runtime/run/stored-run.ts';
import type { LockedRecords, RecordStorage, RunStorage } from '#runtime/workers/environment.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import { FIRST_RUN } from '#protocol/saved-runs.ts';

/** A run that this tab has locked and read. */
export interface LoadedRun {
  readonly records: LockedRecords;
  readonly store: RunStore;
  readonly stored: StoredResult;
}

/** The first command of a run shows whether it is a copy of real keys. */
export const hasRealData = ({ commands }: RunSpec): boolean =>
  sensitiveContent(commands.slice(0, 1)).includes('real-data');

/** Mutable. Owned by the controller. Methods reject if the browser denies access. */
export class RunLibrary {
  readonly #storage: RunStorage;
  readonly #date: () => number;
  #list: Promise<RecordStorage> | undefined;
  /** Deletions in progress. Their locks would look like those of another tab. */
  #pruning: Promise<void> = Promise.resolve();
  #reserved: { readonly id: string; readonly records: LockedRecords } | undefined;

  constructor(storage: RunStorage, date: () => number) {
    this.#storage = storage;
    this.#date = date;
  }

  #openList(): Promise<RecordStorage> {
    return (this.#list ??= this.#storage.openList().catch((error: unknown) => {
      this.#list = undefined;
      throw error;
    }));
  }

  /** Returns the listed runs, from the most recently changed. */
  async list(): Promise<readonly ListedRun[]> {
    const records = await (await this.#openList()).read();
    return [...records]
      .filter(([key]) => key.startsWith('run-'))
      .map(([, bytes]) => decodeAs<RunSummary>(bytes)) // Written by `describe`.
      .map((run) => ({ ...run, name: fromUtf8(records.get(`name-${run.id}`) ?? EMPTY_BYTES) }))
      .toSorted((a, b) => b.changedAt - a.changedAt);
  }

  /** Like {@link list}, but first lists the run of an earlier release. */
  async listAll(): Promise<readonly ListedRun[]> {
    const runs = await this.list();
    if (runs.length > 0) return runs;
    const first = await this.load(FIRST_RUN, () => undefined);
    if (first?.stored.type === 'none') await first.records.remove();
    else await this.describe(this.summarizeFirst(first)).finally(() => first?.records.close());
    return this.list();
  }

  /**
   * Describes the run of an earlier release.
   * @param first undefined if another tab has it
   */
  summarizeFirst(first: LoadedRun | undefined): RunSummary {
    const spec = first?.stored.type === 'run' ? first.stored.run.spec : undefined;
    const branches = first?.stored.type === 'run' ? first.stored.run.branches : undefined;
    return {
      id: FIRST_RUN,
      origin: { type: 'new' },
      members: spec?.options.nodes,
      changedAt: this.#date(),
      usedAt: this.#date(),
      bytes: first?.store.bytes ?? 0,
      hasRealData: spec !== undefined && hasRealData(spec),
      isShared: false,
      isChanged: spec === undefined || spec.commands.length > 0 || branches !== undefined,
    };
  }

  /** The run that this tab has locked without showing it. */
  get reservedId(): string | undefined {
    return this.#reserved?.id;
  }

  /** Keeps a run locked until this tab loads, removes or releases it. */
  reserve(id: string, records: LockedRecords): void {
    this.release();
    this.#reserved = { id, records };
  }

  release(): void {
    this.#reserved?.records.close();
    this.#reserved = undefined;
  }

  /** Locks and reads a run. Resolves to undefined if another tab has it. */
  async load(id: string, onRefused: (error: unknown) => void): Promise<LoadedRun | undefined> {
    await this.#pruning;
    if (id === this.reservedId) this.release();
    const records = await this.#storage.openRun(id);
    if (records === undefined) return undefined;
    const store = new RunStore(records, onRefused);
    const unreadable = (error: unknown) => ({ type: 'broken', detail: String(error) }) as const;
    return { records, store, stored: await store.load().catch(unreadable) };
  }

  /** Reads a run as another tab has last saved it. */
  async peek(id: string): Promise<StoredResult> {
    const records = await this.#storage.peekRun(id);
    return new RunStore(records, () => undefined).load().finally(() => records.close());
  }

  async describe(summary: RunSummary): Promise<void> {
    const record = encodePlain(asSerializable(summary));
    await (await this.#openList()).write(new Map([[`run-${summary.id}`, record]]));
  }

  async rename(id: string, name: string): Promise<void> {
    const record = name === '' ? undefined : utf8(name);
    await (await this.#openList()).write(new Map([[`name-${id}`, record]]));
  }

  /** Deletes a run. Resolves to false if a tab has it. */
  async remove(id: string): Promise<boolean> {
    await this.#pruning;
    if (id === this.reservedId) this.release();
    return this.#remove(id);
  }

  async #remove(id: string): Promise<boolean> {
    const records = await this.#storage.openRun(id);
    if (records === undefined) return false;
    await records.remove();
    const names = [`run-${id}`, `name-${id}`];
    await (await this.#openList()).write(new Map(names.map((name) => [name, undefined])));
    return true;
  }

  /** Returns the IDs of the runs that a tab has. */
  async openAmong(runs: readonly ListedRun[]): Promise<ReadonlySet<string>> {
    const isOpen = await Promise.all(runs.map(({ id }) => this.#storage.isOpen(id)));
    return new Set(runs.filter((_, i) => isOpen[i]).map(({ id }) => id));
  }

  /** Deletes the expired runs. Never rejects, because the next call tries again. */
  prune(): Promise<void> {
    const prune = async (): Promise<void> => {
      const runs = await this.list();
      for (const { id } of expiredRuns(runs, await this.openAmong(runs))) await this.#remove(id);
    };
    return (this.#pruning = this.#pruning.then(prune).catch(() => undefined));
  }
}
