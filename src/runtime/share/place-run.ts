/**
 * Decides where a file's run goes among the stored runs, and which run has which name. A name means
 * one run. Among versions of a run that the user gave the same name, the last edited has it.
 */

import { textStart } from '#base/text/shorten.ts';
import type { Naming, RunVersion } from '#runtime/run/run-version.ts';
import { dateText } from '#protocol/date-text.ts';
import { RUN_NAME_MAX } from '#protocol/saved-runs.ts';
import type { NameChange } from '#protocol/shared-run.ts';

export interface NamedVersion {
  readonly name: string;
  readonly version: RunVersion;
}

/**
 * How one run's contents relate to another's. The middle three apply only to runs from before there
 * were identities, and mean that one has all commands of the other.
 */
export type Relation = 'equal' | 'shorter' | 'longer' | 'same-length' | 'different' | 'unreadable';
type Compare<T> = (a: T, b: T) => Relation;

export interface Placement<T> {
  /** The stored run with the same contents. If there is one, nothing is added. */
  readonly twin?: T | undefined;
  /** The name of the added run or the twin. Undefined if the twin stays as it is. */
  readonly naming?: Naming;
  /** The version that has had the name so far, and its new one. */
  readonly displaced?: { readonly run: T; readonly naming: Naming };
  /** Set if the user needs to be told. */
  readonly change?: NameChange | undefined;
}

export const givenNameOf = ({ name, version }: NamedVersion): string => version.givenName ?? name;

/** Returns an unused name that adds a date or a number to `given`. */
function freeName(given: string, at: number | undefined, isFree: (name: string) => boolean) {
  for (let count = at === undefined ? 2 : 1; ; count++) {
    const suffix = `${at === undefined ? '' : ` (${dateText(at)})`}${count > 1 ? ` (${count})` : ''}`;
    const name = textStart(given, RUN_NAME_MAX - suffix.length) + suffix;
    if (isFree(name)) return name;
  }
}

function isSameRun<T extends NamedVersion>(a: T, b: T, compare: Compare<T>): boolean {
  if (a.version.id === b.version.id) return true;
  const relation = compare(a, b);
  return relation === 'shorter' || relation === 'longer' || relation === 'same-length';
}

/** Returns the version of a run that has the name which the user gave it. */
export function holderOf<T extends NamedVersion>(runs: readonly T[], run: T, compare: Compare<T>) {
  const given = givenNameOf(run);
  return runs.find(
    (each) =>
      !each.version.isSuperseded && givenNameOf(each) === given && isSameRun(run, each, compare),
  );
}

function isLater<T extends NamedVersion>(a: T, b: T, compare: Compare<T>): boolean {
  const [first, second] = [a.version.editedAt, b.version.editedAt];
  if (first !== undefined && second !== undefined) return first > second;
  // Without a date, a run of an earlier release is later if it continues the other one.
  const relation = a.version.id === b.version.id ? 'different' : compare(a, b);
  return first === undefined ? relation === 'longer' : relation !== 'shorter';
}

/**
 * Returns the runs that must give up their name, because a later one has the same.
 * @param runs from the least recently changed or opened
 */
export function duplicatesIn<T extends NamedVersion>(runs: readonly T[], compare: Compare<T>): T[] {
  const last = new Map<string, T>();
  for (const run of runs) {
    const best = last.get(run.name);
    if (run.name !== '' && !(best && isLater(best, run, compare))) last.set(run.name, run);
  }
  return runs.filter((run) => run.name !== '' && last.get(run.name) !== run);
}

/** Orders a file's runs so that none takes a name that another of them should have. */
export function inPlacingOrder<T extends NamedVersion>(runs: readonly T[], compare: Compare<T>) {
  const duplicates = new Set(duplicatesIn(runs, compare));
  const rankOf = (run: T): number =>
    Number(duplicates.has(run) || run.version.isSuperseded === true);
  return runs.toSorted(
    (a, b) => rankOf(a) - rankOf(b) || (b.version.editedAt ?? 0) - (a.version.editedAt ?? 0),
  );
}

function findTwin<T extends NamedVersion>(
  stored: readonly T[],
  run: T,
  file: readonly T[],
  compare: Compare<T>,
): T | undefined {
  const equal = stored.filter((each) => compare(run, each) === 'equal');
  if (run.name === '') return equal[0];
  const own = equal.filter(({ name, version }) => name !== '' && version.id === run.version.id);
  const isNamedAs = (a: T, b: T): boolean => a.name === b.name || givenNameOf(a) === givenNameOf(b);
  const isInFile = (each: T): boolean =>
    file.some((other) => isNamedAs(other, each) && compare(other, each) === 'equal');
  // The last choice has been renamed, unless the user keeps a copy under each name.
  return (
    [...own, ...equal].find((each) => isNamedAs(each, run)) ?? own.find((each) => !isInFile(each))
  );
}

/** @param file all runs of the file that `run` comes from */
export function placeRun<T extends NamedVersion>(
  stored: readonly T[],
  run: T,
  compare: Compare<T>,
  file: readonly T[] = [],
): Placement<T> {
  const twin = findTwin(stored, run, file, compare);
  const { name } = run;
  if (name === '') return { twin };
  const { editedAt, isSuperseded = false } = run.version;
  const given = givenNameOf(run);
  const others = stored.filter((each) => each !== twin);
  const taken = new Set(others.map((each) => each.name));
  const isFree = (wanted: string): boolean => !taken.has(wanted);
  const holder = holderOf(others, run, compare);
  const isLatest = (other: T): boolean =>
    editedAt !== undefined &&
    (isLater(run, other, compare) ||
      // A backup also replaces a damaged run.
      (editedAt === other.version.editedAt && compare(run, other) === 'unreadable'));
  const wins = !isSuperseded && (holder === undefined || isLatest(holder));
  const named = (as: string): Naming => ({
    name: as,
    editedAt,
    ...(as !== given && { givenName: given }),
  });
  const superseded = ({ version }: T, as = freeName(given, version.editedAt, isFree)): Naming => ({
    ...named(as),
    editedAt: version.editedAt,
    isSuperseded: true,
  });

  if (twin !== undefined) {
    const isNewer = twin.version.id === run.version.id && isLatest(twin);
    const isRenamed = givenNameOf(twin) !== given;
    const hasPlace = !isRenamed && !twin.version.isSuperseded;
    if (hasPlace && isNewer && wins) return { twin, naming: named(twin.name) };
    if (hasPlace || !wins || (isRenamed && !isNewer)) {
      const isElsewhere = twin.name !== name && !isSuperseded;
      return { twin, change: isElsewhere ? { type: 'known', name, as: twin.name } : undefined };
    }
  }
  if (!wins) {
    const naming = superseded(run, isSuperseded && isFree(name) ? name : undefined);
    const change = { type: 'earlier', name, as: naming.name } as const;
    return { naming, change: naming.name === name ? undefined : change };
  }
  if (holder !== undefined) {
    const displaced = { run: holder, naming: superseded(holder) };
    const change = { type: 'later', name: holder.name, as: displaced.naming.name } as const;
    return { twin, naming: named(holder.name), displaced, change };
  }
  const as = isFree(name) ? name : freeName(given, undefined, isFree);
  const renamed =
    twin && twin.name !== as ? ({ type: 'renamed', name: twin.name, as } as const) : undefined;
  return { twin, naming: named(as), change: as === name ? renamed : { type: 'taken', name, as } };
}
