/** Captures a live run for storage or for sharing. The simulator must be between steps. */

import { spansUpTo } from '#runtime/run/actions.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { RunSettings, StoredRun } from '#runtime/run/stored-run.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { stateToText } from '#runtime/share/shared-state.ts';
import { currentBookmarks } from '#runtime/share/whole-run.ts';
import type { TimeTravel } from '#runtime/time-travel/time-travel.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';

/**
 * Returns the whole run at its current time.
 * @param origin first checkpoint of a run that started from non-empty disks
 */
export async function toStoredRun(
  run: LiveRun,
  travel: TimeTravel,
  origin: StoredRun['origin'],
): Promise<StoredRun> {
  run.catchUp();
  const { played, paused } = run;
  const checkpoint = played < 0 ? undefined : { at: played, ...(await run.checkpoint()) };
  const spec = run.sim.spec();
  return {
    spec,
    present: { now: Math.max(run.sim.now, played), played, paused },
    checkpoint,
    newest: checkpoint,
    origin,
    branches: travel.save(run),
    takeOver:
      spec.engine === ENGINE_VERSION
        ? undefined
        : { by: ENGINE_VERSION, from: travel.takenOverFrom, isPastLost: false },
  };
}

/** Storing a larger state would delay the switch to another run. */
const LEFT_STATE_BYTES_MAX = 2 ** 20;

/** Stores the state of a run that the user is leaving, so that a backup need not replay it. */
export async function saveLeftState(run: LiveRun, { past, viewedPast }: TimeTravel): Promise<void> {
  // A file's run that has only been viewed has no state of its own.
  const shown = run.played < 0 ? viewedPast : run;
  if (!run.isKept || shown === undefined || shown.played < 0) return;
  if ((past.sizeAt(shown.played) ?? 0) > LEFT_STATE_BYTES_MAX) return;
  run.store?.standing({ at: shown.played, ...(await shown.checkpoint()) });
}

/** Returns the whole run, without a view. */
export async function toSharedRun(
  run: LiveRun,
  travel: TimeTravel,
  { name, version }: Pick<RunExport, 'name' | 'version'>,
  { breakpoints }: RunSettings,
): Promise<RunExport> {
  const spec = run.sim.spec();
  const head = await travel.sharedHead(run);
  const branches = travel.save(run);
  const bookmarks = currentBookmarks(branches);
  // A run has no state before its first step.
  const hasState = head !== undefined && run.played >= 0;
  const state = hasState ? stateToText({ at: run.played, ...(await run.checkpoint()) }) : undefined;
  const actions = spansUpTo(travel.branches.actions, spec.commands.at(-1)?.at ?? 0);
  return { spec, head, view: {}, bookmarks, actions, state, name, version, branches, breakpoints };
}
