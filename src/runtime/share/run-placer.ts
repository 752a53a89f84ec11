/** Applies the decisions of place-run.ts to the stored runs. */

import type { RunLibrary } from '#runtime/run/library.ts';
import type { ListedRun } from '#runtime/run/retention.ts';
import { versionOf, type Naming } from '#runtime/run/run-version.ts';
import { compareRuns, derivedId, type ComparedRun } from '#runtime/share/compare-runs.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { duplicatesIn, givenNameOf, placeRun, type Placement } from '#runtime/share/place-run.ts';
import { describeStored } from '#runtime/share/stored-export.ts';
import type { NameChange } from '#protocol/shared-run.ts';

export interface GivenRun extends ComparedRun {
  readonly contents: RunExport;
}

/** Completes a file's run. A file without an identity gets one, but no date. */
export function givenRun(contents: RunExport, newRunId: () => string): GivenRun {
  const { name = '', version } = contents;
  return { name, contents, version: version ?? { id: name ? derivedId(contents) : newRunId() } };
}

function comparedRun(listed: ListedRun, contents?: ComparedRun['contents']): ComparedRun {
  const id = listed.lineage ?? (typeof contents === 'object' ? derivedId(contents) : '');
  return { name: listed.name, version: versionOf(listed, id), contents, listed };
}

/** Mutable. Serves one opening of a file, and reads each stored run at most once. */
export class RunPlacer {
  readonly #library: RunLibrary;
  readonly #runs: Map<string, ComparedRun>;
  readonly #outdated: readonly string[];

  /** @param outdated the runs of which storage has only an earlier state */
  constructor(library: RunLibrary, listed: readonly ListedRun[], outdated: readonly string[]) {
    this.#library = library;
    this.#runs = new Map(listed.map((run) => [run.id, comparedRun(run)]));
    this.#outdated = outdated;
  }

  /** The stored runs, including those that have been placed. */
  get runs(): readonly ComparedRun[] {
    return [...this.#runs.values()];
  }

  async #read(isWanted: (run: ComparedRun) => boolean): Promise<readonly ComparedRun[]> {
    for (const [id, run] of this.#runs) {
      if (!run.listed || run.contents || this.#outdated.includes(id) || !isWanted(run)) continue;
      const found = await this.#library.peek(id).catch(() => undefined);
      const stored = found?.type === 'run' ? found.run : undefined;
      // The commands of a run that started from an earlier run's disks do not describe it.
      if (stored?.origin !== undefined) continue;
      const contents = stored ? describeStored(stored, run.name) : 'unreadable';
      this.#runs.set(id, comparedRun(run.listed, contents));
    }
    return this.runs;
  }

  /** @param file all runs of the file that `run` comes from */
  async place(run: GivenRun, file?: readonly GivenRun[]): Promise<Placement<ComparedRun>> {
    const { seed } = run.contents.spec;
    const stored = await this.#read(
      (each) =>
        // Earlier releases did not list the seed.
        (each.listed?.details?.seed ?? seed) === seed &&
        (['', each.name].includes(run.name) ||
          ['', run.version.id].includes(each.version.id) ||
          givenNameOf(each) === givenNameOf(run)),
    );
    return placeRun<ComparedRun>(stored, run, compareRuns, file);
  }

  /**
   * Writes a placement's names. A run is added before that, so that a refused write never leaves a
   * name without a run. If the tab closes in between, {@link settle} finishes the work.
   * @param id the added run or the twin
   * @param added the contents of a run that has just been stored, with its name
   */
  async commit(
    id: string,
    { naming, displaced }: Placement<ComparedRun>,
    added?: RunExport,
  ): Promise<void> {
    const names = new Map<string, Naming>();
    const isComplete = added !== undefined && !naming?.givenName && !naming?.isSuperseded;
    if (naming !== undefined && !isComplete) names.set(id, naming);
    if (displaced?.run.listed !== undefined) names.set(displaced.run.listed.id, displaced.naming);
    if (names.size > 0) await this.#library.setNames(names);
    for (const each of new Set([id, ...names.keys()])) {
      const listed = await this.#library.find(each);
      const contents = each === id && added ? added : this.#runs.get(each)?.contents;
      if (listed) this.#runs.set(each, comparedRun(listed, contents));
    }
  }

  /** Renames the runs that share a name, as those of earlier releases or of two tabs can. */
  async settle(): Promise<readonly NameChange[]> {
    const names = [...this.#runs.values()].map(({ name }) => name);
    const isShared = ({ name }: ComparedRun): boolean =>
      name !== '' && names.indexOf(name) !== names.lastIndexOf(name);
    // No stored run may disappear as the twin of another.
    const compare = (a: ComparedRun, b: ComparedRun) => {
      const relation = compareRuns(a, b);
      return relation === 'equal' || relation === 'unreadable' ? 'different' : relation;
    };
    const duplicates = duplicatesIn((await this.#read(isShared)).toReversed(), compare);
    const waiting = new Set(duplicates);
    const changes: NameChange[] = [];
    for (const run of duplicates) {
      const others = [...this.#runs.values()].filter((each) => !waiting.has(each));
      const placement = placeRun(others, run, compare);
      if (run.listed !== undefined) await this.commit(run.listed.id, placement);
      if (placement.change !== undefined) changes.push(placement.change);
    }
    return changes;
  }
}
