/** Applies the model of versions (version.ts) to a file's runs, and gives each a name. */

import { currentRuns, freeName, type ArrangedRun } from '#runtime/run/arrange-runs.ts';
import { completed, givenNameOf, type Naming, type RunVersion } from '#runtime/run/run-version.ts';
import { isSameVersion, placeVersion } from '#runtime/run/version.ts';
import { fileEditor } from '#runtime/share/compare-runs.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';

export interface GivenRun {
  readonly name: string;
  readonly version: RunVersion;
  readonly contents: RunExport;
}

export function givenRun(contents: RunExport): GivenRun {
  const { name = '', version = {} } = contents;
  return { name, contents, version: completed(name, version, () => fileEditor(contents)) };
}

/**
 * Puts first the runs that should get their names: those that have their given name in the file,
 * and the longer one if the backup of an earlier release has a name twice.
 */
export function inPlacingOrder(file: readonly GivenRun[]): readonly GivenRun[] {
  const lengthOf = ({ contents }: GivenRun): number => contents.spec.commands.length;
  const yields = (run: GivenRun): boolean =>
    run.version.givenName !== undefined ||
    file.some((other) => other.name === run.name && lengthOf(other) > lengthOf(run));
  return [...file.filter((run) => !yields(run)), ...file.filter(yields)];
}

export interface RunPlacement {
  /** The stored run with the same contents. If there is one, nothing is added. */
  readonly twin?: ArrangedRun | undefined;
  /** For the added run or the twin. Undefined for an unnamed run, or a twin that stays as it is. */
  readonly naming?: Naming;
}

/** @param equal the stored runs with the same contents */
export function placeRun(
  stored: readonly ArrangedRun[],
  run: GivenRun,
  equal: readonly ArrangedRun[],
): RunPlacement {
  if (run.name === '') return { twin: equal.find(({ standing }) => !standing) ?? equal[0] };
  const given = givenNameOf(run);
  const isOwn = ({ version }: ArrangedRun): boolean => version.id === run.version.id;
  // Clearing a name is no edit, so a file gives it back.
  const match = (each: ArrangedRun) =>
    !equal.includes(each)
      ? 'different'
      : [given, ''].includes(givenNameOf(each))
        ? 'equal'
        : 'renamed';
  const own = stored.filter(isOwn);
  const placed = placeVersion(own, run.version, match, () => fileEditor(run.contents));
  // The runs of an earlier release can have different IDs here and in the file.
  const copy = equal.find(
    (each) =>
      !isOwn(each) &&
      each.name !== '' &&
      (givenNameOf(each) === given || isSameVersion(each.version, run.version)),
  );
  if (placed.twin === undefined && copy !== undefined) return { twin: copy };
  const { twin, version = twin?.name === '' ? twin.version : undefined } = placed;
  if (version === undefined) return { twin };
  const current = currentRuns(stored);
  const taken = new Set(current.filter((each) => !isOwn(each)).map((each) => each.listedName));
  const held = current.find((each) => isOwn(each) && givenNameOf(each) === given)?.listedName;
  const name = held ?? (taken.has(given) ? freeName(given, taken) : given);
  return { twin, naming: { ...version, name, givenName: name === given ? undefined : given } };
}

/**
 * Returns new names for the runs that could not have their given name, if a file has freed it.
 * @param isReplaced whether plans have switched from one run to another
 */
export function reclaimNames(
  before: readonly ArrangedRun[],
  after: readonly ArrangedRun[],
  isReplaced: (run: ArrangedRun, by: ArrangedRun) => boolean,
): ReadonlyMap<string, Naming> {
  const names = new Map<string, Naming>();
  const holders = new Map(currentRuns(after).map((run) => [run.listedName, run]));
  for (const run of currentRuns(after)) {
    const { givenName: name, ...version } = run.version;
    if (name === undefined || !before.some(({ listedName }) => listedName === name)) continue;
    const holder = holders.get(name);
    if (holder !== undefined && !isReplaced(holder, run)) continue;
    if (holder) names.set(holder.id, { ...holder.version, name: run.name, givenName: name });
    names.set(run.id, { ...version, name });
    holders.set(name, run);
  }
  return names;
}
