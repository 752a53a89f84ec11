/** A handout: a run that ends at the moment at which it opens. */

import { assertDefined } from '#base/assert.ts';
import { spansUpTo } from '#runtime/run/actions.ts';
import { BranchTree } from '#runtime/run/branches.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { stateToText } from '#runtime/share/shared-state.ts';
import { branchesOf, withoutUndone } from '#runtime/share/whole-run.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import { replayTo, type ReplayEnvironment } from '#runtime/time-travel/replay/replica.ts';
import type { RunRest } from '#protocol/shared-run.ts';

/** Returns the parts of a run that a handout at `at` (virtual µs) lacks, if there are any. */
export function restOf(run: RunExport, at: number): RunRest | undefined {
  const tree = new BranchTree(branchesOf(withoutUndone(run)));
  const end = Math.max(tree.current.head, run.head?.at ?? 0);
  const countLater = (items: readonly { readonly at: number }[] = []): number =>
    items.filter((item) => item.at > at).length;
  const rest = {
    end: end > at ? end : undefined,
    commands: countLater(run.spec.commands),
    bookmarks: countLater(run.bookmarks),
    branches: tree.all.length - 1,
    breakpoints: run.breakpoints?.length ?? 0,
  };
  return Object.values(rest).some(Boolean) ? rest : undefined;
}

/**
 * Returns the current branch up to and including `at` (virtual µs). It takes only the listed
 * fields, so that a new one cannot leak. A name could give the answer away, and with a name or a
 * version, the handout would compete with the whole run when its author opens it.
 * @param base a checkpoint of the branch, at or before `at`
 */
export async function handoutOf(
  environment: ReplayEnvironment,
  run: RunExport,
  at: number,
  base: StoredCheckpoint | undefined,
): Promise<RunExport> {
  const commands = run.spec.commands.filter((command) => command.at <= at);
  const spec = { ...run.spec, commands };
  const past = CheckpointCache.begin(new ChunkPool());
  if (base !== undefined) past.add(base);
  const replay = { environment, spec, past, known: undefined, isStale: () => false };
  const replica = assertDefined(await replayTo(at, replay), 'a replay that is never canceled');
  return {
    spec,
    head: { at, trace: replica.sim.traceHash().hash },
    view: {},
    bookmarks: (run.bookmarks ?? []).filter((bookmark) => bookmark.at <= at),
    actions: spansUpTo(run.actions ?? [], commands.at(-1)?.at ?? 0),
    state: stateToText({ at: replica.played, ...(await replica.checkpoint()) }),
  };
}
