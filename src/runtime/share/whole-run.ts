/** Converts between the parts of a run and its export, and compares the contents of two runs. */

import { sensitiveContent, type SensitiveKind } from '#base/files/sensitive-content.ts';
import { BranchTree, type BranchState } from '#runtime/run/branches.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { bookmarksOn } from '#runtime/share/file-branches.ts';
import { toSharedBookmark } from '#runtime/share/shared-bookmarks.ts';

/** Returns a run's branches. A link or a file of an earlier format has one. */
export function branchesOf({ branches, spec, head, bookmarks, actions }: RunExport): BranchState {
  if (branches !== undefined) return branches;
  const tree = new BranchTree();
  tree.update(spec.commands, head?.at ?? 0);
  for (const bookmark of bookmarks ?? []) tree.bookmark(bookmark.at, bookmark);
  if (actions !== undefined) tree.actions = actions;
  return tree.save();
}

/** Returns the bookmarks of the current branch, including those that it has inherited. */
export const currentBookmarks = (state: BranchState): NonNullable<RunExport['bookmarks']> =>
  new BranchTree(state).bookmarks.filter(({ here }) => here).map(toSharedBookmark);

/**
 * Returns a run as the user hands it out: without the branches that Undo left behind, and in the
 * format of earlier releases if it needs nothing more.
 */
export function withoutUndone(run: RunExport): RunExport {
  const tree = new BranchTree(branchesOf(run));
  tree.deleteUndone();
  const isPlain = tree.all.length === 1 && tree.current.name === '';
  return isPlain && !run.name && !run.breakpoints?.length
    ? { ...run, name: undefined, branches: undefined, breakpoints: undefined }
    : { ...run, branches: tree.save() };
}

/** Returns the sensitive content on any of a run's branches. */
export const sensitiveIn = (run: RunExport): readonly SensitiveKind[] => [
  ...new Set(branchesOf(run).branches.flatMap(({ commands }) => sensitiveContent(commands))),
];

/**
 * Returns a text that is equal for two runs with the same cluster, branches and bookmarks. It does
 * not depend on IDs or on how far the run has played. The specs must have been validated, which
 * puts their fields in one order.
 */
export function contentOf(run: RunExport): string {
  const state = branchesOf(withoutUndone(run));
  const branches = state.branches.map(({ id, name, commands }) => [
    name,
    commands,
    bookmarksOn(state, id).toSorted((a, b) => a.at - b.at),
  ]);
  return JSON.stringify([run.spec.seed, run.spec.options, branches]);
}
