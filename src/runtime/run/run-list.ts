/**
 * The list that describes a scope's runs, so that listing reads no run. Its records, in format 2:
 * - `run-ID`: the run's row, which is written before the run and deleted after it. It is a copy of
 *   the run's own {@link RunSummary}, and may be outdated.
 * - `name-ID`: the user's name for the run, which any tab may write. It is empty once cleared.
 * - `naming-ID`: the {@link Naming}, which is written with the name. Format 1 has none, or one
 *   without an ID and edits.
 * - `plan-ID`: a lecture plan. Format 1 has none.
 */

import { EMPTY_BYTES, fromUtf8, utf8, type Bytes } from '#base/bytes.ts';
import { asSerializable, decodeAs, encodePlain } from '#base/serializable.ts';
import type { StoredPlan } from '#runtime/run/stored-plan.ts';
import type { ArrangedRun } from '#runtime/run/arrange-runs.ts';
import type { ListedRun, RunSummary } from '#runtime/run/retention.ts';
import { editedAtOf, type Naming } from '#runtime/run/run-version.ts';
import type { RecordChanges, RunStorage } from '#runtime/workers/environment.ts';

const PLAN_PREFIX = 'plan-';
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

export function summaryOf(listed: ListedRun & Partial<ArrangedRun>): RunSummary {
  const { name: _name, naming: _naming, wasNamed: _was, isConfirmed: _is, ...row } = listed;
  const { version: _version, listedName: _listed, standing: _standing, ...summary } = row;
  return summary;
}

const namingRecords = (id: string, naming: Naming): [string, Bytes][] => [
  [`name-${id}`, utf8(naming.name)],
  [`naming-${id}`, encodePlain(asSerializable(naming))],
];

const rowOf = (summary: RunSummary, isConfirmed: boolean): [string, Bytes] => [
  `run-${summary.id}`,
  encodePlain(asSerializable({ ...summary, isConfirmed })),
];

/** Mutable. Owned by the library. Methods reject if the browser denies access. */
export class RunList {
  readonly #storage: RunStorage;
  #records: ReturnType<RunStorage['openList']> | undefined;
  #hasSeenRuns = false;

  constructor(storage: RunStorage) {
    this.#storage = storage;
  }

  #open(): ReturnType<RunStorage['openList']> {
    return (this.#records ??= this.#storage.openList().catch((error: unknown) => {
      this.#records = undefined;
      throw error;
    }));
  }

  async #write(changes: RecordChanges): Promise<void> {
    const opening = this.#open();
    const records = await opening;
    try {
      await records.write(changes);
    } catch (error) {
      // After a quota error, Firefox refuses the connection's next write even if there is room.
      if (this.#records === opening) this.#records = undefined;
      records.close?.();
      throw error;
    }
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
   * @param naming that of a run which had a name before it was stored
   */
  announce(summary: RunSummary, naming?: Naming): Promise<void> {
    const names = naming?.name ? namingRecords(summary.id, naming) : [];
    return this.#write(new Map([rowOf(summary, false), ...names]));
  }

  /** Copies a summary that the run's own records have into its row. */
  describe(summary: RunSummary): Promise<void> {
    return this.#write(new Map([rowOf(summary, true)]));
  }

  /** Writes all names or none. */
  setNames(names: ReadonlyMap<string, Naming>): Promise<void> {
    return this.#write(new Map([...names].flatMap(([id, naming]) => namingRecords(id, naming))));
  }

  async readPlans(): Promise<ReadonlyMap<string, StoredPlan>> {
    const records = await (await this.#open()).read(PLAN_PREFIX);
    return new Map(
      // Written by `writePlans`.
      [...records].map(([key, bytes]) => [
        key.slice(PLAN_PREFIX.length),
        decodeAs<StoredPlan>(bytes),
      ]),
    );
  }

  /** Writes all changes or none. Undefined deletes a plan. */
  writePlans(plans: ReadonlyMap<string, StoredPlan | undefined>): Promise<void> {
    return this.#write(
      new Map(
        [...plans].map(([id, plan]) => [
          PLAN_PREFIX + id,
          plan && encodePlain(asSerializable(plan)),
        ]),
      ),
    );
  }

  remove(id: string): Promise<void> {
    return this.#write(new Map([`run-${id}`, ...nameKeys(id)].map((key) => [key, undefined])));
  }

  removeNames(ids: readonly string[]): Promise<void> {
    return this.#write(new Map(ids.flatMap(nameKeys).map((key) => [key, undefined])));
  }
}
