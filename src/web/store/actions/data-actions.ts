/** Actions and data source for the data views. */

import type { ResponseFor, DataQuery, DataSource } from '#protocol/data/data.ts';
import type { SimController } from '#protocol/controller.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { noteActionInTakeover } from '#web/store/actions/takeover-actions.ts';
import {
  statusOf,
  withRun,
  type DataState,
  type HistoryLink,
  type RunPurpose,
  type RunState,
} from '#web/store/data-state.ts';
import type { PutDraft, PutFormId } from '#web/store/drafts.ts';
import type { DataView } from '#protocol/data/data-view.ts';
import { withClick } from '#web/store/terminal/terminal-tabs.ts';
import { navigationActions } from '#web/store/actions/navigation-actions.ts';

/**
 * Returns a data source for the simulated cluster, which supports faults and exposes its internals.
 */
export function simulatedSource(controller: Pick<SimController, 'data'>): DataSource {
  return {
    flags: { faults: true, internals: true, writes: true, shell: true },
    ask: async <Q extends DataQuery>(query: Q): Promise<ResponseFor<Q>> => {
      const answer = await controller.data(query);
      if (answer.type !== query.type)
        throw new Error(`asked for ${query.type}, got ${answer.type}`);
      return answer as ResponseFor<Q>; // the response type was checked above
    },
  };
}

export function dataActions(tools: ActionContext) {
  const { env, store, send } = tools;
  const { showTab } = navigationActions(tools);
  const change = (next: (data: DataState) => DataState): void => {
    store.setState((state) => ({ data: next(state.data) }));
  };
  return {
    /** Opens the data tab at the given view. */
    showData: (view: DataView) => {
      change((data) => ({ ...data, view }));
      showTab('data');
    },
    /** Opens a key's history in the Keys view, which clears the link once it has followed it. */
    setHistoryLink: (historyLink: HistoryLink | undefined) => {
      change((data) => ({ ...data, view: historyLink ? 'keys' : data.view, historyLink }));
    },
    /** Sets the member that the data views query. */
    askMember: (member: string) => {
      change((data) => ({ ...data, member }));
    },
    /** Opens or edits a form. Passing no draft closes it. */
    setPutDraft: (form: PutFormId, draft: PutDraft | undefined) => {
      store.setState(({ drafts }) => ({
        drafts: { ...drafts, puts: { ...drafts.puts, [form]: draft } },
      }));
    },
    /** Runs a data view's shell command and returns the run's ID. */
    runLine: (view: DataView, line: string, purpose?: RunPurpose) => {
      noteActionInTakeover(store);
      const {
        data: before,
        drafts: { runAs },
      } = store.getState();
      const { data, run, interrupted } = withRun(before, view, line, { ...purpose, runAs });
      store.setState((state) => ({
        data,
        actionCount: state.actionCount + 1,
        lastCommand: { line, error: undefined },
        terminals: withClick(state.terminals, line),
      }));
      if (interrupted !== undefined) send(env.controller.interrupt(interrupted));
      send(env.controller.execute(run.terminal, line));
      return run.id;
    },
    /** Calls back when a running command succeeds, even if its view has closed by then. */
    onRunSuccess: (id: number, callback: (run: RunState) => void) => {
      const unsubscribe = store.subscribe(({ data }) => {
        const run = data.runs.find((one) => one.id === id);
        if (run?.output.busy === true) return;
        unsubscribe();
        if (run !== undefined && statusOf(run) === 'ok') callback(run);
      });
    },
    stopRun: (id: number) => {
      const run = store.getState().data.runs.find((one) => one.id === id);
      if (run !== undefined) send(env.controller.interrupt(run.terminal));
    },
    /** Clears a view's finished commands. */
    clearRuns: (view: DataView) => {
      change((data) => ({
        ...data,
        runs: data.runs.filter((run) => run.view !== view || run.output.busy),
      }));
    },
  };
}
