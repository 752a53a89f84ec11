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
  /** The same for all versions of a run. */
  origin: unknown;
  /** Orders the edits of all runs. */
  editedAt: number;
  /** The name that it has lost to a later version, until it is edited. */
  lostName?: string | undefined;
}

export const blankRun = (isOwn: boolean, isReal = false): Run => ({
  name: '',
  branches: [{ keys: [] }],
  fixedKeys: 1,
  isReal,
  isOwn,
  hasWork: false,
  origin: Symbol('run'),
  editedAt: 0,
});

/** Stands for the date in the name of an earlier version. */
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

const givenName = ({ name, lostName }: Run): string => lostName ?? name;

/** A file also matches a run that has got a name, or a different one, since. */
export const isSameAsFile = (run: Run, saved: Run): boolean =>
  runText({ ...inFile(run), name: saved.name }) === runText(saved) &&
  (saved.name === '' ||
    run.name === saved.name ||
    givenName(run) === givenName(saved) ||
    (run.name !== '' && run.origin === saved.origin));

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
    return this.#runs.filter(({ name }) => name !== '');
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
    run.editedAt = ++this.#edits;
    run.lostName = undefined;
  }

  /** Adds a file's run, unless the browser has it already. The last edit gets the name. */
  restore(saved: Run): void {
    const twin = this.#runs.find((run) => !isFleeting(run) && isSameAsFile(run, saved));
    const run = twin ?? this.keep({ ...saved });
    const { name, editedAt } = saved;
    if (name === '' || name.endsWith(DATED)) return;
    if (givenName(run) !== name && run.editedAt >= editedAt) return;
    const holder = this.#runs.find((each) => each !== run && each.name === name);
    const isLatest = holder === undefined || editedAt > holder.editedAt;
    if (isLatest)
      Object.assign(run, { name, lostName: undefined, editedAt: Math.max(editedAt, run.editedAt) });
    const earlier = isLatest ? holder : twin === undefined && run;
    if (earlier) Object.assign(earlier, { name: name + DATED, lostName: name });
  }

  /** A tab or a history entry may still hold real keys that have left the disk. */
  delete(run: Run): void {
    this.#maybeLast.delete(run);
    if (run.isReal) run.name = '';
    else this.#runs = this.#runs.filter((each) => each !== run);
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

  expectNames(found: readonly string[]): void {
    const expected = this.named.map(({ name }) => name);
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
