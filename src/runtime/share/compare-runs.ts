/** Compares the contents of runs, at any playback position. */

import type { ListedRun } from '#runtime/run/retention.ts';
import { hashId } from '#runtime/run/version.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { branchesOf, contentOf, withoutUndone } from '#runtime/share/whole-run.ts';

const hashes = new WeakMap<RunExport, string>();

function contentsHash(run: RunExport): string {
  const hash = hashes.get(run) ?? hashId(contentOf(run));
  hashes.set(run, hash);
  return hash;
}

const breakpointsOf = ({ breakpoints = [] }: RunExport): string =>
  JSON.stringify(breakpoints.map(({ condition, enabled }) => [condition, enabled]));

/** Returns the editor for a file whose edits are not recorded. */
export const fileEditor = (run: RunExport): string =>
  hashId(
    JSON.stringify([
      contentsHash(run),
      run.name,
      breakpointsOf(run),
      run.view['picture'],
      run.view['note'],
    ]),
  );

export function hasSameContents(given: RunExport, stored: RunExport, listed: ListedRun): boolean {
  // A file that does not list breakpoints takes those of the run that it replaces.
  const hasInherited = given.breakpoints === undefined && !listed.isChanged;
  // Dismissing a link's note is not a change. A file's note outlasts that.
  const hasDismissed = listed.origin.type === 'link' && stored.view['note'] === undefined;
  return (
    contentsHash(given) === contentsHash(stored) &&
    // A trace opens as a recording, even beside the run that it was made from.
    (given.isTrace !== true || listed.isShared) &&
    (hasInherited || breakpointsOf(given) === breakpointsOf(stored)) &&
    given.view['picture'] === stored.view['picture'] &&
    (hasDismissed || given.view['note'] === stored.view['note'])
  );
}

/** Returns a stored run's ID for the current branch of a file with the same contents. */
export function twinBranch(given: RunExport, stored: RunExport): number {
  const [theirs, ours] = [branchesOf(withoutUndone(given)), withoutUndone(stored).branches];
  const index = theirs.branches.findIndex(({ id }) => id === theirs.current);
  return ours?.branches[index]?.id ?? branchesOf(stored).current;
}
