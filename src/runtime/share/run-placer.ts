/** Reads the stored runs that place-run.ts needs, and writes its decisions. */

import { arrangeRuns, type ArrangedRun } from '#runtime/run/arrange-runs.ts';
import type { RunLibrary } from '#runtime/run/library.ts';
import { givenNameOf } from '#runtime/run/run-version.ts';
import { isSameVersion } from '#runtime/run/version.ts';
import { hasSameContents } from '#runtime/share/compare-runs.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import {
  placeRun,
  reclaimNames,
  type GivenRun,
  type RunPlacement,
} from '#runtime/share/place-run.ts';
import { changeOf } from '#runtime/share/run-change.ts';
import { describeStored } from '#runtime/share/stored-export.ts';
import type { RunChange } from '#protocol/shared-run.ts';

/** Mutable. Serves one opening of a file, and reads each stored run at most once. */
export class RunPlacer {
  readonly #library: RunLibrary;
  readonly #before: readonly ArrangedRun[];
  #runs: readonly ArrangedRun[];
  /** By stored run. Undefined for a run that no file can equal. */
  readonly #contents: Map<string, RunExport | undefined>;
  readonly #placed = new Map<GivenRun, string>();

  /** @param outdated the runs of which storage has only an earlier state */
  constructor(library: RunLibrary, runs: readonly ArrangedRun[], outdated: readonly string[]) {
    this.#library = library;
    this.#runs = this.#before = runs;
    this.#contents = new Map(outdated.map((id) => [id, undefined]));
  }

  async contentsOf({ id, name }: ArrangedRun): Promise<RunExport | undefined> {
    if (!this.#contents.has(id)) {
      const found = await this.#library.peek(id).catch(() => undefined);
      // The commands of a run that started from an earlier run's disks do not describe it.
      const isWhole = found?.type === 'run' && found.run.origin === undefined;
      this.#contents.set(id, isWhole ? describeStored(found.run, name) : undefined);
    }
    return this.#contents.get(id);
  }

  async place(run: GivenRun): Promise<RunPlacement> {
    const { seed } = run.contents.spec;
    const equal: ArrangedRun[] = [];
    for (const each of this.#runs) {
      const isRelated =
        ['', givenNameOf(each)].includes(givenNameOf(run)) ||
        each.version.id === run.version.id ||
        isSameVersion(each.version, run.version);
      // Earlier releases did not list the seed.
      const mayEqual = isRelated && (each.details?.seed ?? seed) === seed;
      const contents = mayEqual ? await this.contentsOf(each) : undefined;
      if (contents && hasSameContents(run.contents, contents, each)) equal.push(each);
    }
    return placeRun(this.#runs, run, equal);
  }

  /** @param id the twin, or the run that has been added with its naming */
  async commit(run: GivenRun, id: string, { twin, naming }: RunPlacement): Promise<void> {
    if (twin === undefined) this.#contents.set(id, run.contents);
    else if (naming !== undefined) await this.#library.setNames(new Map([[id, naming]]));
    this.#placed.set(run, id);
    const row = twin && !naming ? undefined : await this.#library.find(id);
    if (row) this.#runs = arrangeRuns([row, ...this.#runs.filter((each) => each.id !== id)]);
  }

  /** Returns whether the browser had any version of a file's run. */
  hadVersionOf({ name, version }: GivenRun): boolean {
    return name !== '' && this.#before.some((each) => each.version.id === version.id);
  }

  /** Returns the ID that a file's run has in this browser. */
  identityOf(run: GivenRun): string {
    const id = this.#placed.get(run);
    return (this.#runs.find((each) => each.id === id) ?? run).version.id;
  }

  /** Settles the names, and returns the effects of the file. @see reclaimNames */
  async finish(
    isReplaced: Parameters<typeof reclaimNames>[2] = () => false,
  ): Promise<readonly RunChange[]> {
    const names = reclaimNames(this.#before, this.#runs, isReplaced);
    // On a full disk, the runs keep their numbered names.
    if (names.size > 0) await this.#library.setNames(names).catch(() => undefined);
    this.#runs = await this.#library.list().catch(() => this.#runs);
    const changes = [...this.#placed].flatMap(([run, id]) => {
      const placed = this.#runs.find((each) => each.id === id);
      return (placed && changeOf(run, placed, this.#before, this.#runs)) ?? [];
    });
    for (const { name: other, givenName: name } of names.values())
      if (name !== undefined && this.#runs.some((run) => run.name === other))
        changes.push({ type: 'displaced', name, other });
    // A file can have both separate edits.
    return [...new Map(changes.map((each) => [`${each.name}\n${each.other}`, each])).values()];
  }

  /** Returns the version that has just taken the place of a run. */
  successorOf(id: string | undefined): string | undefined {
    const standingIn = (runs: readonly ArrangedRun[]) =>
      runs.find((run) => run.id === id)?.standing;
    return standingIn(this.#before) ? undefined : standingIn(this.#runs)?.current.id;
  }
}
