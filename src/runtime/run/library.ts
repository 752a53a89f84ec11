/**
 * The stored runs of a scope. Each has its own records (store.ts), and a shared list describes them
 * (run-list.ts). While the list is empty, {@link FIRST_RUN} may hold the run of a release that had
 * no list.
 */

import type { StoredPlan } from '#runtime/run/stored-plan.ts';
import { arrangeRuns, type ArrangedRun } from '#runtime/run/arrange-runs.ts';
import {
  claimRun,
  loadRun,
  readRun,
  type LoadedRun,
  type OnRefused,
  type OwnedRun,
} from '#runtime/run/owned-run.ts';
import { encodeSummary } from '#runtime/run/own-summary.ts';
import { eraseRun, Pruner } from '#runtime/run/pruning.ts';
import type { ListedRun, RunSummary } from '#runtime/run/retention.ts';
import { hasRealData, storedDetails, type RunCommands } from '#runtime/run/run-details.ts';
import { RunList, summaryOf } from '#runtime/run/run-list.ts';
import { withVersion, type Naming, type StatedVersion } from '#runtime/run/run-version.ts';
import type { StoredResult, StoredRun } from '#runtime/run/stored-run.ts';
import type { LockedRecords, RunStorage, WorkerEnvironment } from '#runtime/workers/environment.ts';
import { FIRST_RUN, type RunOrigin } from '#protocol/saved-runs.ts';

type LibrarySetup = Pick<WorkerEnvironment, 'date' | 'now' | 'newRunId'>;

/** The largest run that is read only to add its details to the list. */
const DETAILED_BYTES_MAX = 4 * 2 ** 20;

/** Mutable. Owned by the controller. Methods reject if the browser denies access. */
export class RunLibrary {
  readonly #storage: RunStorage;
  readonly #setup: LibrarySetup;
  readonly #list: RunList;
  readonly #pruner: Pruner;
  #reserved: { readonly id: string; readonly records: LockedRecords } | undefined;

  constructor(storage: RunStorage, setup: LibrarySetup) {
    this.#storage = storage;
    this.#setup = setup;
    this.#list = new RunList(storage);
    this.#pruner = new Pruner(storage, this.#list, setup.now);
  }

  /** Returns the listed runs, from the most recently changed. */
  async list(): Promise<readonly ArrangedRun[]> {
    await this.#pruner.idle;
    return arrangeRuns((await this.#list.read()).runs);
  }

  /** Returns one listed run, without reading the rest of the list. */
  async find(id: string): Promise<ListedRun | undefined> {
    await this.#pruner.idle;
    return this.#list.find(id);
  }

  /** Lists the run of a release that had no list. Call this before anything else is listed. */
  async #listFirstRun(): Promise<void> {
    if (this.#list.hasSeenRuns || (await this.list()).length > 0) return;
    const records = await this.#lock(FIRST_RUN);
    try {
      const stored = records && (await readRun(records).catch(() => undefined));
      if (stored?.type === 'none') await records?.remove();
      else await this.announce(this.summarizeFirst(stored));
    } finally {
      records?.close();
    }
  }

  /** Like {@link list}, but deletes expired runs and completes those of earlier releases. */
  async listAll(): Promise<readonly ArrangedRun[]> {
    await this.#listFirstRun();
    let listed = await this.list();
    if (this.#pruner.suspects(listed).size > 0) listed = await this.prune().then(() => this.list());
    const runs: ArrangedRun[] = [];
    for (const run of listed) {
      const lacksDetails = run.details === undefined && run.bytes <= DETAILED_BYTES_MAX;
      runs.push(lacksDetails ? { ...run, ...(await this.#addDetails(run).catch(() => run)) } : run);
    }
    return runs;
  }

  async #addDetails(run: ListedRun): Promise<ListedRun> {
    const records = (await this.openRuns()).has(run.id) ? undefined : await this.#lock(run.id);
    if (records === undefined) return run;
    try {
      const [stored, latest] = await Promise.all([readRun(records), this.find(run.id)]);
      if (stored.type !== 'run' || latest === undefined) return run;
      const detailed = { ...latest, details: storedDetails(stored.run) };
      await (latest.isConfirmed === true
        ? this.describe(summaryOf(detailed))
        : this.announce(summaryOf(detailed)));
      return detailed;
    } finally {
      records.close();
    }
  }

  /**
   * Describes the run of a release that had no list.
   * @param stored undefined if another tab has it
   */
  summarizeFirst(stored: StoredResult | undefined): RunSummary {
    const run = stored?.type === 'run' ? stored.run : undefined;
    const spec = run?.spec;
    const now = this.#setup.date();
    return {
      id: FIRST_RUN,
      origin: { type: 'new' },
      members: spec?.options.nodes,
      changedAt: now,
      usedAt: now,
      bytes: 0,
      hasRealData: run !== undefined && hasRealData(run),
      isShared: false,
      isChanged: spec === undefined || spec.commands.length > 0 || run?.branches !== undefined,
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
    if (this.#reserved === undefined) return;
    this.#reserved.records.close();
    this.#reserved = undefined;
    void this.prune();
  }

  /** Resolves to undefined if another tab has the run. */
  async #lock(id: string): Promise<LockedRecords | undefined> {
    await this.#pruner.idle;
    const reserved = this.#reserved;
    if (reserved?.id !== id) return this.#storage.openRun(id);
    this.#reserved = undefined;
    return reserved.records;
  }

  /** Takes over and reads a run. Resolves to undefined if another tab has it. */
  async load(id: string, onRefused: OnRefused): Promise<LoadedRun | undefined> {
    const records = await this.#lock(id);
    return records && loadRun(records, onRefused);
  }

  /** Locks a run for {@link claimRun}. Resolves to undefined if another tab has it. */
  async claim(
    id: string,
    known: number | undefined,
    onRefused: OnRefused,
  ): Promise<OwnedRun | undefined> {
    await this.#listFirstRun();
    const records = await this.#lock(id);
    if (records !== undefined) this.#pruner.spare(id);
    return records && claimRun(records, known, onRefused);
  }

  /** Reads a run as another tab has last saved it. */
  async peek(id: string): Promise<StoredResult> {
    const records = await this.#storage.peekRun(id);
    return readRun(records).finally(() => records.close());
  }

  /** Stores a run from a file without opening it, and returns its ID. */
  async add(
    run: StoredRun,
    origin: RunOrigin,
    version: StatedVersion,
    naming?: Naming,
  ): Promise<string> {
    const summary = {
      ...withVersion(newSummary(this.#setup, run, origin, true), version),
      details: storedDetails(run),
    };
    const refusals: unknown[] = [];
    const owned = await this.claim(summary.id, undefined, (error) => refusals.push(error));
    if (owned === undefined) return this.add(run, origin, version, naming);
    try {
      await this.announce(summary, naming);
      if (!(await this.#writeWhole(owned, run, summary))) throw refusals[0];
    } catch (error) {
      await eraseRun(this.#list, summary.id, owned.records).catch(() => undefined);
      throw error;
    }
    owned.records.close();
    return summary.id;
  }

  /**
   * Stores a listed run whose latest state the browser has refused, without opening it.
   * @param known this tab's owner number when it last had the run
   * @returns its owner number now, and whether the run is stored
   */
  async storeAgain(
    run: StoredRun,
    summary: RunSummary,
    known: number,
  ): Promise<{ readonly owner: number; readonly wasStored: boolean }> {
    const listed = await this.find(summary.id);
    const owned = listed && (await this.claim(summary.id, known, () => undefined));
    if (owned === undefined) return { owner: known, wasStored: false };
    const wasStored = await this.#writeWhole(owned, run, summary).catch(() => false);
    owned.records.close();
    return { owner: owned.owner, wasStored };
  }

  /** Resolves to false if the browser refuses the run's records. */
  async #writeWhole({ store, owner }: OwnedRun, run: StoredRun, summary: RunSummary) {
    store.put(run);
    if (run.settings !== undefined) store.settings(run.settings);
    store.summary(encodeSummary(summary, owner));
    await store.save();
    await store.settled();
    if (store.works) await this.describe({ ...summary, bytes: store.bytes });
    return store.works;
  }

  /** @see RunList.announce */
  announce(summary: RunSummary, naming?: Naming): Promise<void> {
    return this.#list.announce(summary, naming);
  }

  /** @see RunList.describe */
  describe(summary: RunSummary): Promise<void> {
    return this.#list.describe(summary);
  }

  setNames(names: ReadonlyMap<string, Naming>): Promise<void> {
    return this.#list.setNames(names);
  }

  readPlans(): Promise<ReadonlyMap<string, StoredPlan>> {
    return this.#list.readPlans();
  }

  writePlans(plans: ReadonlyMap<string, StoredPlan | undefined>): Promise<void> {
    return this.#list.writePlans(plans);
  }

  /** @see RunStorage.exclusively */
  exclusively<T>(task: () => Promise<T>): Promise<T> {
    return this.#storage.exclusively(task);
  }

  /** Deletes a run. Resolves to false if a tab has it. */
  async remove(id: string): Promise<boolean> {
    const records = await this.#lock(id);
    if (records !== undefined) await eraseRun(this.#list, id, records);
    return records !== undefined;
  }

  /** @see Pruner.check */
  check(id: string): Promise<void> {
    return this.#pruner.check(id);
  }

  /** Returns the IDs of the runs that a tab has, including this one. */
  openRuns(): Promise<ReadonlySet<string>> {
    return this.#storage.openRuns();
  }

  /** @see Pruner.prune */
  prune(hasMovedOn?: boolean): Promise<void> {
    return this.#pruner.prune(hasMovedOn);
  }

  /** @see Pruner.pruneAfterUse */
  pruneAfterUse(isRepeat: boolean): void {
    this.#pruner.pruneAfterUse(isRepeat);
  }
}

/** Describes a run that has just started. */
export const newSummary = (
  { newRunId, date }: LibrarySetup,
  run: RunCommands,
  origin: RunOrigin,
  isShared: boolean,
): RunSummary => ({
  id: newRunId(),
  origin,
  members: run.spec.options.nodes,
  changedAt: date(),
  bytes: 0,
  hasRealData: hasRealData(run),
  isShared,
  isChanged: false,
});
