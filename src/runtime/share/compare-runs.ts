/** Compares the contents of runs, at any playback position. */

import { sha256 } from '@noble/hashes/sha2.js';
import { toHex, utf8 } from '#base/bytes.ts';
import type { ListedRun } from '#runtime/run/retention.ts';
import type { StoredRun } from '#runtime/run/stored-run.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { givenNameOf, type NamedVersion, type Relation } from '#runtime/share/place-run.ts';
import { describeStored } from '#runtime/share/stored-export.ts';
import { branchesOf, contentOf, withoutUndone } from '#runtime/share/whole-run.ts';

/** A run of a file, or a stored run. */
export interface ComparedRun extends NamedVersion {
  /** Undefined if it has not been read, because the list shows that it is a different run. */
  readonly contents: RunExport | 'unreadable' | undefined;
  /** Undefined for a run of a file. */
  readonly listed?: ListedRun | undefined;
}

const DERIVED = 'contents-';
const hashes = new WeakMap<RunExport, string>();

/**
 * Returns the identity of a named run from before there were identities. Two browsers that have the
 * same run derive the same one, and keep it through later edits.
 */
export function derivedId(run: RunExport): string {
  const id = hashes.get(run) ?? DERIVED + toHex(sha256(utf8(contentOf(run)))).slice(0, 32);
  hashes.set(run, id);
  return id;
}

export const storedId = (run: StoredRun): string => derivedId(describeStored(run, ''));

const breakpointsOf = ({ breakpoints = [] }: RunExport): string =>
  JSON.stringify(breakpoints.map(({ condition, enabled }) => [condition, enabled]));

function hasSameSettings(given: RunExport, stored: RunExport, listed: ListedRun | undefined) {
  // A file that does not list breakpoints takes those of the run that it replaces.
  const hasInherited = given.breakpoints === undefined && listed?.isChanged === false;
  // Dismissing a link's note is not a change. A file's note outlasts that.
  const hasDismissed = listed?.origin.type === 'link' && stored.view['note'] === undefined;
  return (
    // A trace opens as a recording, even beside the run that it was made from.
    (given.isTrace !== true || listed?.isShared !== false) &&
    (hasInherited || breakpointsOf(given) === breakpointsOf(stored)) &&
    given.view['picture'] === stored.view['picture'] &&
    (hasDismissed || given.view['note'] === stored.view['note'])
  );
}

/** Returns a text for each branch that has commands. A longer branch's text starts with it. */
const historiesOf = (run: RunExport): readonly string[] =>
  branchesOf(withoutUndone(run))
    .branches.filter(({ commands }) => commands.length > 0)
    .map(({ commands }) =>
      [run.spec.options, ...commands].map((each) => `${JSON.stringify(each)}\n`).join(''),
    );

const continues = (longer: readonly string[], shorter: readonly string[]): boolean =>
  shorter.length > 0 && shorter.every((start) => longer.some((each) => each.startsWith(start)));

/** Returns how `a` relates to `b`. */
export function compareRuns(a: ComparedRun, b: ComparedRun): Relation {
  const [first, second] = [a.contents, b.contents];
  if (first === 'unreadable' || second === 'unreadable') return 'unreadable';
  if (first === undefined || second === undefined || first.spec.seed !== second.spec.seed)
    return 'different';
  if (derivedId(first) === derivedId(second) && hasSameSettings(first, second, b.listed))
    return 'equal';
  const isRelevant =
    [a, b].every(({ version }) => version.id.startsWith(DERIVED)) &&
    givenNameOf(a) === givenNameOf(b);
  if (!isRelevant) return 'different';
  const [ours, theirs] = [historiesOf(first), historiesOf(second)];
  if (continues(ours, theirs)) return continues(theirs, ours) ? 'same-length' : 'longer';
  return continues(theirs, ours) ? 'shorter' : 'different';
}

/** Returns a stored run's ID for the current branch of a file with the same contents. */
export function twinBranch(given: RunExport, stored: RunExport): number {
  const [theirs, ours] = [branchesOf(withoutUndone(given)), withoutUndone(stored).branches];
  const index = theirs.branches.findIndex(({ id }) => id === theirs.current);
  return ours?.branches[index]?.id ?? branchesOf(stored).current;
}
