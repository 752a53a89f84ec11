/**
 * The stored runs of a scope. Each has its own records (store.ts), and a shared list describes
 * them, so that listing reads no run. The list has these records, in format 1:
 * - `run-ID`: the {@link RunSummary}, which is written before the run and deleted after it
 * - `name-ID`: the user's name for the run, which any tab may write. It is empty once cleared.
 *
 * While the list is empty, {@link FIRST_RUN} may hold the run of a release that had no list.
 */

import { EMPTY_BYTES, fromUtf8, utf8, type Bytes } from '#base/bytes.ts';
import { asSerializable, decodeAs, encodePlain } from '#base/serializable.ts';
import { becomeOwner, isTaken, latestOwner, ownedRecords, resign } from '#runtime/run/ownership.ts';
import { expiredRuns, type ListedRun, type RunSummary } from '#runtime/run/retention.ts';
import { hasRealData, storedDetails, type RunCommands } from '#runtime/run/run-details.ts';
import { holdsRun, RunStore } from '#runtime/run/store.ts';
import type { StoredResult, StoredRun } from '#runtime/run/stored-run.ts';
import type {
  LockedRecords,
  RecordChanges,
  RecordStorage,
  RunStorage,
  WorkerEnvironment,
} from '#runtime/workers/environment.ts';
import { FIRST_RUN, type RunOrigin } from '#protocol/saved-runs.ts';

/** A run that this tab has locked, and may write. */
export interface OwnedRun {
  readonly records: LockedRecords;
  readonly store: RunStore;
  /** This tab's number among the run's owners (ownership.ts). */
  readonly owner: number;
}

export interface LoadedRun extends OwnedRun {
  readonly stored: StoredResult;
  /** Set if the browser has refused to record the new owner, so that the run can only be read. */
  readonly refusal?: { readonly error: unknown } | undefined;
}

type OnRefused = (error: unknown) => void;
type LibrarySetup = Pick<WorkerEnvironment, 'date' | 'now' | 'newRunId'>;

/** The largest run that is read only to add its details to the list. */
const DETAILED_BYTES_MAX = 4 * 2 ** 20;
/** While a run keeps changing, the list rests this many times as long as a pruning has taken. */
const REST_FACTOR = 20;

function listedRuns(records: ReadonlyMap<string, Bytes>): readonly ListedRun[] {
  return [...records]
    .filter(([key]) => key.startsWith('run-'))
    .map(([, bytes]) => decodeAs<RunSummary>(bytes)) // Written by `describe`.
    .map((run) => {
      const name = records.get(`name-${run.id}`);
      return { ...run, name: fromUtf8(name ?? EMPTY_BYTES), wasNamed: name !== undefined };
    })
    .toSorted((a, b) => b.changedAt - a.changedAt);
}

export const summaryOf = ({ name: _, wasNamed: __, ...summary }: ListedRun): RunSummary => summary;

const readRun = (records: RecordStorage): Promise<StoredResult> =>
  new RunStore(records, () => undefined).load();

/** Mutable. Owned by the controller. Methods reject if the browser denies access. */
export class RunLibrary {
  readonly #storage: RunStorage;
  readonly #setup: LibrarySetup;
  #list: Promise<RecordStorage> | undefined;
  /** Deletions in progress. Their locks would look like those of another tab. */
  #pruning: Promise<void> = Promise.resolve();
  /** Wall time (µs) until which changes cause no pruning. None delays the first frame. */
  #restsUntil = Infinity;
  #hasListedRuns = false;
  #reserved: { readonly id: string; readonly records: LockedRecords } | undefined;

  constructor(storage: RunStorage, setup: LibrarySetup) {
    this.#storage = storage;
    this.#setup = setup;
  }

  #openList(): Promise<RecordStorage> {
    return (this.#list ??= this.#storage.openList().catch((error: unknown) => {
      this.#list = undefined;
      throw error;
    }));
  }

  async #writeList(changes: RecordChanges): Promise<void> {
    await (await this.#openList()).write(changes);
  }

  /** Returns the listed runs, from the most recently changed. */
  async list(): Promise<readonly ListedRun[]> {
    await this.#pruning;
    return listedRuns(await (await this.#openList()).read());
  }

  /** Returns one listed run, without reading the rest of the list. */
  async find(id: string): Promise<ListedRun | undefined> {
    await this.#pruning;
    const list = await this.#openList();
    const [runs, names] = await Promise.all([list.read(`run-${id}`), list.read(`name-${id}`)]);
    return listedRuns(new Map([...runs, ...names])).find((run) => run.id === id);
  }

  /** Lists the run of a release that had no list. Call this before anything else is listed. */
  async #listFirstRun(): Promise<void> {
    this.#hasListedRuns ||= (await this.list()).length > 0;
    if (this.#hasListedRuns) return;
    const records = await this.#lock(FIRST_RUN);
    try {
      const stored = records && (await readRun(records).catch(() => undefined));
      if (stored?.type === 'none') await records?.remove();
      else await this.describe(this.summarizeFirst(stored));
    } finally {
      records?.close();
    }
  }

  /** Like {@link list}, but deletes expired runs and completes those of earlier releases. */
  async listAll(): Promise<readonly ListedRun[]> {
    await this.#listFirstRun();
    let listed = await this.list();
    if (expiredRuns(listed).length > 0) listed = await this.prune().then(() => this.list());
    const runs: ListedRun[] = [];
    for (const run of listed) {
      const lacksDetails = run.details === undefined && run.bytes <= DETAILED_BYTES_MAX;
      runs.push(lacksDetails ? await this.#addDetails(run).catch(() => run) : run);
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
      await this.describe(summaryOf(detailed));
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
    await this.#pruning;
    const reserved = this.#reserved;
    if (reserved?.id !== id) return this.#storage.openRun(id);
    this.#reserved = undefined;
    return reserved.records;
  }

  /** Takes over and reads a run. Resolves to undefined if another tab has it. */
  async load(id: string, onRefused: OnRefused): Promise<LoadedRun | undefined> {
    const records = await this.#lock(id);
    if (records === undefined) return undefined;
    let owner = 0;
    let refusal: LoadedRun['refusal'];
    try {
      owner = await latestOwner(records);
      await becomeOwner(records, owner + 1);
      owner++;
    } catch (error) {
      refusal = { error };
    }
    if (isTaken(refusal?.error)) {
      records.close();
      return undefined;
    }
    const store = new RunStore(ownedRecords(records, owner), onRefused);
    const unreadable = (error: unknown) => ({ type: 'broken', detail: String(error) }) as const;
    return { records, store, owner, refusal, stored: await store.load().catch(unreadable) };
  }

  /** Leaves a run that cannot be opened as it was before {@link load}. */
  async abandon({ records, owner, refusal }: LoadedRun): Promise<void> {
    if (refusal === undefined) await resign(records, owner).catch(() => undefined);
    records.close();
  }

  /**
   * Takes the place of a run that is about to be written whole. Resolves to undefined if that would
   * overwrite what another tab has stored there.
   * @param known this tab's owner number when it last had the run, if it ever did
   */
  async claim(
    id: string,
    known: number | undefined,
    onRefused: OnRefused,
  ): Promise<OwnedRun | undefined> {
    await this.#listFirstRun();
    const records = await this.#lock(id);
    if (records === undefined) return undefined;
    try {
      const previous = await latestOwner(records);
      if (previous !== known && (await holdsRun(records))) {
        records.close();
        return undefined;
      }
      const owner = previous + 1;
      await becomeOwner(records, owner);
      const store = new RunStore(ownedRecords(records, owner), onRefused);
      // The store must know the old records in order to replace them.
      if (previous === known) await store.load();
      return { records, store, owner };
    } catch (error) {
      records.close();
      if (isTaken(error)) return undefined;
      throw error;
    }
  }

  /** Reads a run as another tab has last saved it. */
  async peek(id: string): Promise<StoredResult> {
    const records = await this.#storage.peekRun(id);
    return readRun(records).finally(() => records.close());
  }

  /** Stores a run from a file without opening it, and returns its ID. */
  async add(run: StoredRun, origin: RunOrigin, name: string): Promise<string> {
    const summary = {
      ...newSummary(this.#setup, run, origin, true),
      details: storedDetails(run),
    };
    const refusals: unknown[] = [];
    const owned = await this.claim(summary.id, undefined, (error) => refusals.push(error));
    if (owned === undefined) return this.add(run, origin, name);
    const { records, store } = owned;
    try {
      await this.describe(summary, name);
      store.put(run);
      if (run.settings !== undefined) store.settings(run.settings);
      await store.save();
      await store.settled();
      if (refusals.length > 0) throw refusals[0];
      await this.describe({ ...summary, bytes: store.bytes });
    } catch (error) {
      await this.#erase(summary.id, records).catch(() => undefined);
      throw error;
    }
    records.close();
    return summary.id;
  }

  /** @param name the name of a run that had one before it was stored */
  describe(summary: RunSummary, name = ''): Promise<void> {
    const changes = new Map<string, Bytes>([
      [`run-${summary.id}`, encodePlain(asSerializable(summary))],
    ]);
    if (name !== '') changes.set(`name-${summary.id}`, utf8(name));
    return this.#writeList(changes);
  }

  /** Resolves to false if the run is not listed. */
  async rename(id: string, name: string): Promise<boolean> {
    if ((await this.find(id)) === undefined) return false;
    await this.#writeList(new Map([[`name-${id}`, utf8(name)]]));
    await this.prune();
    return true;
  }

  /** Deletes a run. Resolves to false if a tab has it. */
  async remove(id: string): Promise<boolean> {
    const records = await this.#lock(id);
    if (records !== undefined) await this.#erase(id, records);
    return records !== undefined;
  }

  /** Unlists a run whose records are gone, or were never written. Never rejects. */
  async removeIfEmpty(id: string): Promise<void> {
    const records = await this.#lock(id).catch(() => undefined);
    if (records === undefined) return;
    const isEmpty = !(await holdsRun(records).catch(() => true));
    if (isEmpty) await this.#erase(id, records).catch(() => undefined);
    else records.close();
  }

  async #erase(id: string, records: LockedRecords): Promise<void> {
    await records.remove();
    await this.#writeList(new Map([`run-${id}`, `name-${id}`].map((name) => [name, undefined])));
  }

  /** Returns the IDs of the runs that a tab has, including this one. */
  openRuns(): Promise<ReadonlySet<string>> {
    return this.#storage.openRuns();
  }

  /** Deletes the expired runs. Never rejects, because the next call tries again. */
  prune(): Promise<void> {
    const { now } = this.#setup;
    const prune = async (): Promise<void> => {
      const start = now();
      const records = await (await this.#openList()).read();
      this.#restsUntil = start + REST_FACTOR * (now() - start);
      const runs = listedRuns(records);
      this.#hasListedRuns ||= runs.length > 0;
      const expired = expiredRuns(runs);
      const open = expired.length > 0 ? await this.openRuns() : undefined;
      for (const { id } of expired) {
        const locked = open?.has(id) ? undefined : await this.#storage.openRun(id);
        if (locked !== undefined) await this.#erase(id, locked);
      }
      const orphans = [...records.keys()].filter(
        (key) => !records.has(key.replace(/^name-/, 'run-')),
      );
      if (orphans.length > 0)
        await this.#writeList(new Map(orphans.map((key) => [key, undefined])));
    };
    return (this.#pruning = this.#pruning.then(prune).catch(() => undefined));
  }

  /**
   * Prunes after a run has been listed or used.
   * @param isRepeat whether it has been before. A script can do so with every frame.
   */
  pruneAfterUse(isRepeat: boolean): void {
    const isResting = this.#restsUntil > (isRepeat ? this.#setup.now() : Number.MAX_VALUE);
    if (!isResting) void this.prune();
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
