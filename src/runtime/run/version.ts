/**
 * Compares the versions of a run or a plan by the edits that they have come from. Names decide
 * nothing, and dates only choose between separate edits.
 */

import { sha256 } from '@noble/hashes/sha2.js';
import { toHex, utf8 } from '#base/bytes.ts';
import { groupBy } from '#base/group-by.ts';

/**
 * A version vector: the number of edits by each editor. An editor is a random ID, under which one
 * tab edits one version after another.
 */
export type Edits = Readonly<Record<string, number>>;

export interface Version {
  /** The same for all versions of a run or a plan, in every browser. */
  readonly id: string;
  readonly edits: Edits;
  /** In ms since 1970. Undefined for an unedited run from a file that had no date. */
  readonly editedAt?: number | undefined;
}

export interface Versioned {
  readonly version: Version;
}

const countOf = (edits: Edits, editor: string): number =>
  (Object.hasOwn(edits, editor) ? edits[editor] : undefined) ?? 0;

/** Returns whether `a` has all edits of `b`. */
export const includes = (a: Version, b: Version): boolean =>
  Object.entries(b.edits).every(([editor, count]) => countOf(a.edits, editor) >= count);

export const isSameVersion = (a: Version, b: Version): boolean => includes(a, b) && includes(b, a);

/** Returns a version that also has the edits of others. */
export function merged<T extends Version>(version: T, ...others: readonly Version[]): T {
  const edits = { ...version.edits };
  for (const [editor, count] of others.flatMap((other) => Object.entries(other.edits)))
    edits[editor] = Math.max(count, countOf(edits, editor));
  const dates = [version, ...others].flatMap(({ editedAt }) => editedAt ?? []);
  return { ...version, edits, editedAt: dates.length > 0 ? Math.max(...dates) : undefined };
}

/** Returns the next version. Its date follows the previous one even if a clock is wrong. */
export const edited = <T extends Version>(version: T, editor: string, now: number) => ({
  ...version,
  edits: { ...version.edits, [editor]: countOf(version.edits, editor) + 1 },
  editedAt: Math.max(now, (version.editedAt ?? 0) + 1),
});

/** Returns an ID that every browser derives alike, as for an edit that none has recorded. */
export const hashId = (text: string): string => toHex(sha256(utf8(text))).slice(0, 32);

/** Stands for the edits of an earlier release, which knew a version only by its date. */
export const editsAt = (...dates: readonly number[]): Edits =>
  Object.fromEntries(dates.map((date) => [`at-${date}`, 1]));

const textOf = ({ edits }: Version): string => Object.entries(edits).map(String).sort().join();

/** Every browser orders dated versions the same way. */
function latestFirst({ version: a }: Versioned, { version: b }: Versioned): number {
  if (a.editedAt !== b.editedAt) return (b.editedAt ?? 0) - (a.editedAt ?? 0);
  return a.editedAt === undefined || textOf(a) === textOf(b) ? 0 : textOf(a) < textOf(b) ? 1 : -1;
}

/** A version that is not the current one: another continues it, or was edited separately later. */
export interface Standing<T> {
  readonly type: 'earlier' | 'separate';
  readonly current: T;
}

/** @param all among equals, the first is current */
export function standingsOf<T extends Versioned>(all: readonly T[]): ReadonlyMap<T, Standing<T>> {
  const standings = new Map<T, Standing<T>>();
  for (const group of groupBy(all, ({ version }) => version.id).values()) {
    const sorted = group.toSorted(latestFirst);
    const heads = sorted.filter(({ version }, place) =>
      sorted.every(
        (other, at) =>
          !includes(other.version, version) || (at >= place && includes(version, other.version)),
      ),
    );
    const [current = group[0]] = heads;
    for (const each of group)
      if (each !== current)
        standings.set(each, { type: heads.includes(each) ? 'separate' : 'earlier', current });
  }
  return standings;
}

/** Compares a file's contents and name with those of a stored version. */
export type Match<T> = (stored: T) => 'equal' | 'renamed' | 'different';

export interface Placement<T> {
  /** The stored version with the file's contents. If there is one, nothing is added. */
  readonly twin: T | undefined;
  /** The version to store, with the file's name. Undefined if the twin stays as it is. */
  readonly version: Version | undefined;
}

/**
 * Decides how to store a file's version. Its standing then follows from {@link standingsOf}.
 * @param stored the stored versions with the same ID
 * @param hash identifies the file's contents and name
 */
export function placeVersion<T extends Versioned>(
  stored: readonly T[],
  given: Version,
  match: Match<T>,
  hash: () => string,
): Placement<T> {
  const same = stored.filter(({ version }) => isSameVersion(version, given));
  const isEditedByHand = same.length > 0 && same.every((each) => match(each) !== 'equal');
  const version = isEditedByHand ? edited(given, hash(), 0) : given;
  const twins = stored.toSorted(latestFirst).filter((each) => match(each) !== 'different');
  const known = twins.find((each) => includes(each.version, version));
  if (known !== undefined) return { twin: known, version: undefined };
  const twin = twins.find((each) => includes(version, each.version) || match(each) === 'equal');
  return { twin, version: twin ? merged(version, twin.version) : version };
}
