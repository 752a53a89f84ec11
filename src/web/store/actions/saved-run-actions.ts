/** Actions for the stored runs. The Runs dialog shows the failures of those that it awaits. */

import type { ActionContext } from '#web/store/actions/action-context.ts';

export function savedRunActions({ env, store, send }: ActionContext) {
  return {
    listRuns: () => env.controller.listRuns(),
    openSavedRun: (id: string) => {
      store.setState({ dialog: undefined, selected: undefined, choosing: undefined });
      send(env.controller.openSavedRun(id));
    },
    renameRun: (id: string, name: string) => env.controller.renameRun(id, name),
    /** Rejects if another tab has opened the run since it was listed. */
    deleteRun: async (id: string) => {
      await env.controller.deleteRun(id);
      const runs = await env.controller.listRuns();
      if (runs.some((run) => run.id === id && run.openIn === 'other-tab'))
        throw new Error(`run ${id} is open in another tab`);
    },
  };
}
