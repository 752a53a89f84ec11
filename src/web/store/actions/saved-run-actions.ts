/** Actions for the stored runs. The Runs dialog shows the failures of those that it awaits. */

import type { SavedRun } from '#protocol/saved-runs.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { offeredStoredRun } from '#web/store/standing-notices.ts';

const withVersions = (runs: readonly SavedRun[]): readonly SavedRun[] =>
  runs.flatMap((run) => [run, ...(run.earlier ?? [])]);

export function savedRunActions(tools: ActionContext) {
  const { env, store, send, plans } = tools;
  /** Also withdraws the offers to switch to a run that has been deleted. */
  const listRuns = async (): Promise<readonly SavedRun[]> => {
    // A notice that arrives in the meantime may be newer than the list.
    const earlier = store.getState().notices;
    const runs = await env.controller.listRuns();
    const outdated = earlier.filter(({ notice }) => {
      const offered = offeredStoredRun(notice);
      return offered !== undefined && !withVersions(runs).some(({ id }) => id === offered);
    });
    if (outdated.length > 0)
      store.setState(({ notices }) => ({
        notices: notices.filter((entry) => !outdated.includes(entry)),
      }));
    return runs;
  };
  return {
    listRuns,
    refreshRunName: () => send(env.controller.refreshRunName()),
    openSavedRun: (id: string) => {
      store.setState({ dialog: undefined, selected: undefined, choosing: undefined });
      send(env.controller.openSavedRun(id));
    },
    /** Resolves to false if the run has been deleted, or to `taken`. */
    renameRun: (id: string, name: string) => {
      if (name !== '') env.persistStorage?.();
      return plans.changing(() => env.controller.renameRun(id, name));
    },
    /** Resolves to false if the version has been deleted. */
    returnToVersion: (id: string) => {
      // The report of a file says which version plans play.
      store.setState({ addedRuns: undefined });
      return plans.changing(() => env.controller.returnToVersion(id));
    },
    /** Rejects if another tab has opened the run since it was listed. */
    deleteRun: async (id: string) => {
      await plans.changing(() => env.controller.deleteRun(id));
      const runs = withVersions(await listRuns());
      if (runs.some((run) => run.id === id && run.openIn === 'other-tab'))
        throw new Error(`run ${id} is open in another tab`);
    },
    deleteUnnamedRuns: (ids: readonly string[]) =>
      plans.changing(() => env.controller.deleteUnnamedRuns(ids)),
  };
}
