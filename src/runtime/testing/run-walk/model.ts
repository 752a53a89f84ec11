/**
 * The runs that the guide promises to keep. The model knows nothing about storage, and tells runs
 * apart by their names and keys, which are unique in a walk unless a run is copied.
 */

import type { Keys, ShownRun, WholeRun } from '#runtime/testing/run-walk/walked-tab.ts';

interface Branch {
  readonly keys: Keys;
  readonly isNamed?: boolean;
}

export interface Run {
  name: string;
  /** The last is the current one. Undo has left the others behind. */
  branches: readonly Branch[];
  /** How many keys Undo must leave. The first identifies the run, and a file's cannot be undone. */
  readonly fixedKeys: number;
  readonly isReal: boolean;
  /** Whether it is known not to come from a link or a run file. */
  readonly isOwn: boolean;
  /** Whether the user has given it a name or a key, or opened it from one of the walk's files. */
  hasWork: boolean;
  /** The name that the user gave this version. `name` is dated unless it is the current one. */
  givenName: string;
  /** The same for all versions of a run. Undefined until it gets a name. */
  origin: symbol | undefined;
  /** The edits that it has come from, which are numbered in the order of all runs' edits. */
  edits: readonly number[];
}

export const blankRun = (isOwn: boolean, isReal = false): Run => ({
  name: '',
  branches: [{ keys: [] }],
  fixedKeys: 1,
  isReal,
  isOwn,
  hasWork: false,
  givenName: '',
  origin: undefined,
  edits: [],
});

export const unnamedCopy = (run: Run): Run => ({
  ...run,
  name: '',
  givenName: '',
  origin: undefined,
});

const includes = (a: Run, b: Run): boolean => b.edits.every((edit) => a.edits.includes(edit));
const lastEditOf = ({ edits }: Run): number => Math.max(0, ...edits);

/** Stands for the date in the name of a version that is not the current one. */
export const DATED = ' (dated)';
export const withoutDate = (name: string): string => name.replace(/ \(.*/, DATED);

export const keysOf = ({ branches }: Run): Keys => branches.at(-1)?.keys ?? [];

export const screenOf = (run: Run): ShownRun => ({
  name: run.name,
  keys: keysOf(run),
  branches: run.branches.length,
});

/** Returns a run as its file has it. */
export const inFile = (run: Run): Run => ({
  ...run,
  branches: run.branches.filter((branch) => branch.isNamed || branch === run.branches.at(-1)),
  fixedKeys: Math.max(1, keysOf(run).length),
  isOwn: false,
});

export const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

export function expectSame(what: string, found: unknown, expected: unknown): void {
  if (isSame(found, expected)) return;
  throw new Error(`${what}: found ${JSON.stringify(found)}, expected ${JSON.stringify(expected)}`);
}

const wholeText = ({ name, branches }: WholeRun): string =>
  `${withoutDate(name)}: ${branches.map((keys) => keys.join(' ')).join(' | ')}`;

export const runText = ({ name, branches }: Run): string =>
  wholeText({ name, branches: branches.map(({ keys }) => keys) });

/** A file also matches a run that has got a name, or a different one, since. */
export const isSameAsFile = (run: Run, saved: Run): boolean =>
  runText({ ...inFile(run), name: saved.name }) === runText(saved) &&
  (saved.name === '' || run.origin === saved.origin);

/** An unchanged copy, and real keys without a name, may disappear whenever no tab shows them. */
const isFleeting = ({ hasWork, isReal, name }: Run): boolean => !hasWork || (isReal && name === '');

/** Mutable. */
export class Model {
  #runs: readonly Run[] = [];
  /** The runs with real keys that the plain address may open, so that they may stay on disk. */
  readonly #maybeLast = new Set<Run>();

  #edits = 0;

  get runs(): readonly Run[] {
    return this.#runs;
  }

  get named(): readonly Run[] {
    return this.#runs.filter((run) => run.name !== '' && !this.#isEarlier(run));
  }

  #versionsOf(run: Run): readonly Run[] {
    return this.#runs.filter((each) => each.origin !== undefined && each.origin === run.origin);
  }

  #isEarlier(run: Run): boolean {
    return this.#versionsOf(run).some((other) => includes(other, run) && !includes(run, other));
  }

  /** Returns the versions that no other continues, from the current one. */
  #headsOf(run: Run): readonly Run[] {
    const heads = this.#versionsOf(run).filter((each) => !this.#isEarlier(each));
    return heads.toSorted((a, b) => lastEditOf(b) - lastEditOf(a));
  }

  #arrange(): void {
    for (const run of this.#runs) {
      const isCurrent = (this.#headsOf(run)[0] ?? run) === run;
      run.name = run.givenName && run.givenName + (isCurrent ? '' : DATED);
    }
  }

  /** Makes the remaining separate edit, if there is one, the continuation of a run that leaves. */
  #passOn(run: Run): boolean {
    const heir = this.#isEarlier(run) ? undefined : this.#headsOf(run).find((each) => each !== run);
    if (heir !== undefined) heir.edits = [...heir.edits, ...run.edits, ++this.#edits];
    return heir !== undefined;
  }

  add(run: Run): Run {
    if (!this.#runs.includes(run)) this.#runs = [...this.#runs, run];
    return run;
  }

  /** Records that a run has the user's work. */
  keep(run: Run): Run {
    run.hasWork = true;
    return this.add(run);
  }

  edit(run: Run): void {
    run.edits = [...run.edits, ++this.#edits];
    this.#arrange();
  }

  /** Any version but the current one becomes a run of its own. */
  rename(run: Run, name: string): void {
    const isOther = run.name.endsWith(DATED);
    if (isOther) this.#passOn(run);
    if (isOther || run.origin === undefined) run.origin = Symbol(name);
    run.givenName = name;
    if (name === '') this.#arrange();
    else this.edit(this.keep(run));
  }

  /** Adds a file's run, unless the browser has it already. */
  restore(saved: Run): void {
    const twins = this.#runs.filter((run) => !isFleeting(run) && isSameAsFile(run, saved));
    const twin = twins.find((run) => includes(run, saved)) ?? twins[0];
    if (twin === undefined) this.keep(saved.name === '' ? unnamedCopy(saved) : { ...saved });
    else if (saved.name !== '' && (!includes(twin, saved) || twin.givenName === ''))
      Object.assign(twin, { givenName: saved.givenName, edits: [...twin.edits, ...saved.edits] });
    this.#arrange();
  }

  delete(run: Run): void {
    const isAlone = this.#isEarlier(run) || this.#passOn(run);
    for (const each of new Set([run, ...(isAlone ? [] : this.#versionsOf(run))]))
      this.deleteAlone(each);
  }

  /** A tab or a history entry may still hold real keys that have left the disk. */
  deleteAlone(run: Run): void {
    this.#maybeLast.delete(run);
    if (run.isReal) Object.assign(run, unnamedCopy(run));
    else this.#runs = this.#runs.filter((each) => each !== run);
    this.#arrange();
  }

  /** Records that a tab shows a run. */
  show(run: Run): void {
    if (run.isReal && run.isOwn) this.#maybeLast.add(run);
  }

  /** Records that the user has started or changed a run. */
  use(run: Run): void {
    if (run.isOwn) this.#maybeLast.clear();
    this.show(run);
  }

  /** Returns how many stored runs may have real keys while tabs have these runs. */
  realRunsMax(open: readonly Run[]): number {
    const mayStay = (run: Run): boolean =>
      run.name !== '' || this.#maybeLast.has(run) || open.includes(run);
    return this.#runs.filter((run) => run.isReal && mayStay(run)).length;
  }

  /** @param shown this tab's run, which is listed even if it is an earlier version */
  expectNames(found: readonly string[], shown: Run): void {
    const expected = [...new Set([shown, ...this.named])].flatMap(({ name }) => name || []);
    expectSame('the listed names', found.map(withoutDate).toSorted(), expected.toSorted());
  }

  /** Throws if a run is lost, incomplete, stored twice or back after its deletion. */
  expectStored(found: readonly WholeRun[]): void {
    const stored = found.map(wholeText);
    const take = (run: Run): boolean => {
      const index = stored.indexOf(runText(run));
      return index >= 0 && stored.splice(index, 1).length > 0;
    };
    const lost = this.#runs.filter((run) => !isFleeting(run) && !take(run)).map(runText);
    for (const run of this.#runs.filter(isFleeting)) take(run);
    const unknown = stored.filter((text) => text !== runText(blankRun(true)));
    expectSame('the stored runs', { lost, unknown }, { lost: [], unknown: [] });
  }
}
