/**
 * The list that describes a scope's runs, so that listing reads no run. Its records, in format 1:
 * - `run-ID`: the run's row, which is written before the run and deleted after it. It is a copy of
 *   the run's own {@link RunSummary}, and may be outdated.
 * - `name-ID`: the user's name for the run, which any tab may write. It is empty once cleared.
 * - `naming-ID`: the {@link Naming}, which is written with the name. Earlier releases have none.
 */

import { EMPTY_BYTES, fromUtf8, utf8, type Bytes } from '#base/bytes.ts';
import { asSerializable, decodeAs, encodePlain } from '#base/serializable.ts';
import type { ListedRun, RunSummary } from '#runtime/run/retention.ts';
import { editedAtOf, type Naming } from '#runtime/run/run-version.ts';
import type { RecordChanges, RecordStorage, RunStorage } from '#runtime/workers/environment.ts';

const nameKeys = (id: string): readonly string[] => [`name-${id}`, `naming-${id}`];
const dateOf = (run: ListedRun): number => editedAtOf(run, run.naming) ?? run.changedAt;

function listedRuns(records: ReadonlyMap<string, Bytes>): readonly ListedRun[] {
  return [...records]
    .filter(([key]) => key.startsWith('run-'))
    .map(([, bytes]) => decodeAs<RunSummary>(bytes)) // Written by `rowOf`.
    .map((run) => {
      const [name, naming] = nameKeys(run.id).map((key) => records.get(key));
      return {
        ...run,
        name: fromUtf8(name ?? EMPTY_BYTES),
        wasNamed: name !== undefined,
        naming: naming && decodeAs<Naming>(naming),
      };
    })
    .toSorted((a, b) => dateOf(b) - dateOf(a));
}

export function summaryOf(listed: ListedRun): RunSummary {
  const { name: _name, naming: _naming, wasNamed: _was, isConfirmed: _is, ...summary } = listed;
  return summary;
}

const rowOf = (summary: RunSummary, isConfirmed: boolean): [string, Bytes] => [
  `run-${summary.id}`,
  encodePlain(asSerializable({ ...summary, isConfirmed })),
];

/** Mutable. Owned by the library. Methods reject if the browser denies access. */
export class RunList {
  readonly #storage: RunStorage;
  #records: Promise<RecordStorage> | undefined;
  #hasSeenRuns = false;

  constructor(storage: RunStorage) {
    this.#storage = storage;
  }

  #open(): Promise<RecordStorage> {
    return (this.#records ??= this.#storage.openList().catch((error: unknown) => {
      this.#records = undefined;
      throw error;
    }));
  }

  async #write(changes: RecordChanges): Promise<void> {
    await (await this.#open()).write(changes);
  }

  /** Whether any reading of the list has found a run. */
  get hasSeenRuns(): boolean {
    return this.#hasSeenRuns;
  }

  /** Returns the runs, from the most recently changed, and the IDs of names that have no run. */
  async read(): Promise<{ runs: readonly ListedRun[]; orphans: readonly string[] }> {
    const records = await (await this.#open()).read();
    const runs = listedRuns(records);
    this.#hasSeenRuns ||= runs.length > 0;
    const named = [...records.keys()].flatMap((key) => /^nam(?:e|ing)-(.*)/.exec(key)?.[1] ?? []);
    return { runs, orphans: named.filter((id) => !records.has(`run-${id}`)) };
  }

  /** Returns one run, without reading the rest of the list. */
  async find(id: string): Promise<ListedRun | undefined> {
    const list = await this.#open();
    const found = await Promise.all([`run-${id}`, ...nameKeys(id)].map((key) => list.read(key)));
    return listedRuns(new Map(found.flatMap((records) => [...records]))).find(
      (run) => run.id === id,
    );
  }

  /**
   * Lists a run before its records are written, because records that the list lacks could never be
   * deleted. Pruning checks the row if no {@link describe} follows.
   * @param name the name of a run that had one before it was stored
   */
  announce(summary: RunSummary, name = ''): Promise<void> {
    const changes = new Map([rowOf(summary, false)]);
    if (name !== '') changes.set(`name-${summary.id}`, utf8(name));
    return this.#write(changes);
  }

  /** Copies a summary that the run's own records have into its row. */
  describe(summary: RunSummary): Promise<void> {
    return this.#write(new Map([rowOf(summary, true)]));
  }

  /** Writes all names or none. */
  setNames(names: ReadonlyMap<string, Naming>): Promise<void> {
    const changes = new Map<string, Bytes>();
    for (const [id, naming] of names) {
      changes.set(`name-${id}`, utf8(naming.name));
      changes.set(`naming-${id}`, encodePlain(asSerializable(naming)));
    }
    return this.#write(changes);
  }

  remove(id: string): Promise<void> {
    return this.#write(new Map([`run-${id}`, ...nameKeys(id)].map((key) => [key, undefined])));
  }

  removeNames(ids: readonly string[]): Promise<void> {
    return this.#write(new Map(ids.flatMap(nameKeys).map((key) => [key, undefined])));
  }
}
