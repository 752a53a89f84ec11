/** Finds the command by which the user can recognize a branch. */

import type { BranchTree } from '#runtime/run/branches.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { shortCommandLine } from '#runtime/feed/shown-command.ts';

/** Returns a branch's first command line after its earliest fork, from its parent or to a child. */
export function firstActionOf(tree: BranchTree, id: number, run: LiveRun): string | undefined {
  const forks = tree.all
    .filter((each) => each.parent === id || (each.id === id && each.parent !== undefined))
    .map(({ forkedAt }) => forkedAt);
  if (forks.length === 0) return undefined;
  const since = Math.min(...forks);
  // The tree's copy of the current branch's commands can be out of date.
  const branch = id === tree.current.id ? run.sim.spec() : tree.find(id);
  const first = branch?.commands.find(
    ({ at, command }) => at > since && shortCommandLine(command) !== undefined,
  );
  return first && shortCommandLine(first.command);
}
