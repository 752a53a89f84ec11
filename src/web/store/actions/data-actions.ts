/** Actions of the data views: which is open, the lines that they run, and where they read from. */

import type { AnswerTo, DataQuery, DataSource } from '#protocol/data/data.ts';
import type { SimController } from '#protocol/controller.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { withRun, type DataState } from '#web/store/data-state.ts';
import type { DataView } from '#protocol/data/data-view.ts';
import { withEntered } from '#web/store/terminal/terminal-history.ts';
import { withClick, withNewTab, withScreen } from '#web/store/terminal/terminal-tabs.ts';

/** The cluster in this tab: it can be broken, and it hides nothing. */
export function simulatedSource(controller: Pick<SimController, 'data'>): DataSource {
  return {
    flags: { faults: true, internals: true, writes: true, shell: true },
    ask: async <Q extends DataQuery>(query: Q): Promise<AnswerTo<Q>> => {
      const answer = await controller.data(query);
      if (answer.type !== query.type)
        throw new Error(`asked for ${query.type}, got ${answer.type}`);
      return answer as AnswerTo<Q>; // an answer has the type of its query: checked on the line above
    },
  };
}

export function dataActions({ env, store, send, prefer }: ActionContext) {
  const change = (next: (data: DataState) => DataState): void => {
    store.setState((state) => ({ data: next(state.data) }));
  };
  return {
    /** Opens the data tab with one of its views. */
    showData: (view: DataView) => {
      change((data) => ({ ...data, view }));
      prefer({ rail: true, railTab: 'data' });
    },
    /** Whose answers the data views show. */
    askMember: (member: string) => {
      change((data) => ({ ...data, member }));
    },
    /** Runs the line that a click in a data view stands for; the number of the run. */
    runLine: (view: DataView, line: string) => {
      const { data, run, interrupted } = withRun(store.getState().data, view, line);
      store.setState((state) => ({
        data,
        lastCommand: { line, error: undefined },
        terminals: withClick(state.terminals, line),
      }));
      if (interrupted !== undefined) send(env.controller.interrupt(interrupted));
      send(env.controller.execute(run.terminal, line));
      return run.id;
    },
    stopRun: (id: number) => {
      const run = store.getState().data.runs.find((one) => one.id === id);
      if (run !== undefined) send(env.controller.interrupt(run.terminal));
    },
    /** Forgets the finished lines of a view. */
    clearRuns: (view: DataView) => {
      change((data) => ({
        ...data,
        runs: data.runs.filter((run) => run.view !== view || run.output.busy),
      }));
    },
    /** Runs a line that goes on, such as a watch, in a terminal of its own that is seen then. */
    openInTerminal: (line: string) => {
      store.setState(({ terminals, frame }) => {
        const more = withNewTab(terminals);
        const prompt = `${frame?.members[0]?.name ?? ''} $`;
        return {
          lastCommand: { line, error: undefined },
          terminals: withScreen(more, more.active, (screen) => ({
            ...withEntered({ ...screen, prompt: screen.prompt || prompt }, line, 'input'),
            busy: true,
          })),
        };
      });
      prefer({ terminal: true });
      send(env.controller.execute(store.getState().terminals.active, line));
    },
  };
}
