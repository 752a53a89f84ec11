/** Converts between a stored run and its export, without opening it. */

import { spansUpTo } from '#runtime/run/actions.ts';
import { BranchTree } from '#runtime/run/branches.ts';
import type { StoredCheckpoint, StoredRun } from '#runtime/run/stored-run.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { sharedToStoredRun, stateToText } from '#runtime/share/shared-state.ts';
import { branchesOf, currentBookmarks } from '#runtime/share/whole-run.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import { replayTo, type ReplayEnvironment } from '#runtime/time-travel/replay/replica.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';

/** Returns everything but the head and the state, which need a replay. */
export function describeStored(stored: StoredRun, name: string): RunExport {
  const { spec, present, settings } = stored;
  const { note: received, ...shown } = settings?.view ?? {};
  const note = settings?.note ?? received;
  const at = String(Math.floor(present.now));
  const view = { at, ...shown, time: 'stands', ...(note ? { note } : {}) };
  const tree = new BranchTree(stored.branches);
  // The current branch's record is not written again as the run goes on.
  tree.update(spec.commands, Math.max(present.now, Number(view.at) || 0));
  const branches = tree.save();
  return {
    spec,
    head: undefined,
    view,
    bookmarks: currentBookmarks(branches),
    actions: spansUpTo(tree.actions, spec.commands.at(-1)?.at ?? 0),
    name,
    branches,
    breakpoints: settings?.breakpoints ?? [],
  };
}

/** Exports a stored run, with the state at its saved moment or the nearest later checkpoint. */
export async function exportStored(
  environment: ReplayEnvironment,
  stored: StoredRun,
  name: string,
): Promise<RunExport> {
  const run = describeStored(stored, name);
  const end = new BranchTree(run.branches).current.head;
  const replayFrom = async (base: StoredCheckpoint | undefined): Promise<RunExport> => {
    const past = CheckpointCache.begin(new ChunkPool());
    if (base !== undefined) past.add(base);
    const replay = { environment, spec: run.spec, past, isStale: () => false };
    const options = { ...replay, guardAfter: stored.present.now };
    const moment = Math.max(base?.at ?? 0, Number(run.view['at']) || 0);
    const shown = await replayTo(moment, { ...options, known: undefined });
    if (shown === undefined || shown.played < 0) return run;
    const isBase = shown.played === base?.at && stored.spec.engine === ENGINE_VERSION;
    const state = stateToText(isBase ? base : { at: shown.played, ...(await shown.checkpoint()) });
    const last = await replayTo(Math.max(moment, end), { ...options, known: shown });
    return { ...run, state, head: last && { at: last.moment, trace: last.sim.traceHash().hash } };
  };
  // The newest checkpoint may be a file's, which nothing has checked.
  return replayFrom(stored.newest).catch(() => replayFrom(undefined));
}

/**
 * Returns a file's run for storage. As when the file is opened, it continues from its state only
 * if another engine version made that. Otherwise, the state spares the next backup a replay.
 */
export function importToStored(run: RunExport): StoredRun {
  const { spec, view, breakpoints = [] } = run;
  const continued = sharedToStoredRun(run);
  return {
    spec,
    present: { now: 0, played: -1, paused: true },
    checkpoint: undefined,
    newest: continued?.newest,
    origin: undefined,
    takeOver: undefined,
    ...(spec.engine !== ENGINE_VERSION && continued),
    branches: branchesOf(run),
    settings: { breakpoints, view: { ...view, time: 'stands' }, note: view['note'] },
  };
}
