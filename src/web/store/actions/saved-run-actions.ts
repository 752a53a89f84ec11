/** Actions for the stored runs. The Runs dialog shows the failures of those that it awaits. */

import type { SavedRun } from '#protocol/saved-runs.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { hasPlans, loadPlans } from '#web/store/actions/plan-actions.ts';
import { offeredStoredRun } from '#web/store/standing-notices.ts';

export function savedRunActions(tools: ActionContext) {
  const { env, store, send } = tools;
  /** Also withdraws the offers to switch to a run that has been deleted. */
  const listRuns = async (): Promise<readonly SavedRun[]> => {
    // A notice that arrives in the meantime may be newer than the list.
    const earlier = store.getState().notices;
    const runs = await env.controller.listRuns();
    const outdated = earlier.filter(({ notice }) => {
      const offered = offeredStoredRun(notice);
      return offered !== undefined && !runs.some(({ id }) => id === offered);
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
    renameRun: async (id: string, name: string) => {
      if (name !== '') env.persistStorage?.();
      if (name === '' || !hasPlans(tools)) return env.controller.renameRun(id, name);
      // If this cannot be loaded, the run keeps the name that the plans use.
      const { followRenames } = await loadPlans();
      const from = (await listRuns()).find((run) => run.id === id)?.name;
      const result = await env.controller.renameRun(id, name);
      if (result === true && from) followRenames(tools.plans, [[from, name.trim()]]);
      return result;
    },
    /** Rejects if another tab has opened the run since it was listed. */
    deleteRun: async (id: string) => {
      await env.controller.deleteRun(id);
      const runs = await listRuns();
      if (runs.some((run) => run.id === id && run.openIn === 'other-tab'))
        throw new Error(`run ${id} is open in another tab`);
    },
    deleteUnnamedRuns: (ids: readonly string[]) => env.controller.deleteUnnamedRuns(ids),
  };
}
