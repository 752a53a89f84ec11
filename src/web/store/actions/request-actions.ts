/** Actions for the request form, and history queries. */

import type { HistoryQuery } from '#protocol/space-time.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { requestLine, type RequestInput } from '#web/store/command-lines.ts';
import { REQUESTS_MAX } from '#web/store/state.ts';
import { EMPTY_TERMINAL } from '#web/store/terminal/terminal-history.ts';
import { withClick } from '#web/store/terminal/terminal-tabs.ts';

/** Number of terminals for the form. It exceeds the number of requests displayed. */
const TERMINALS = 2 * REQUESTS_MAX;

/** Creates the form's actions. Each request runs in its own terminal. */
export function requestActions({ env, store, send }: ActionContext) {
  let made = 0;
  return {
    request: (input: RequestInput, member: string) => {
      const { frame } = store.getState();
      const view = frame?.members.find((each) => each.name === member);
      if (frame === undefined || view === undefined) return;
      const line = requestLine(input, view.clientUrl);
      made += 1;
      // Reuse terminals round-robin, because the simulation worker limits their number.
      const terminal = `request-${((made - 1) % TERMINALS) + 1}`;
      const entry = { id: made, terminal, input, line, output: { ...EMPTY_TERMINAL, busy: true } };
      store.setState((state) => ({
        requests: [...state.requests, entry].slice(-REQUESTS_MAX),
        lastCommand: { line, error: undefined },
        terminals: withClick(state.terminals, line),
      }));
      send(env.controller.execute(entry.terminal, line));
    },
    stopRequest: (id: number) => {
      const request = store.getState().requests.find((each) => each.id === id);
      if (request !== undefined) send(env.controller.interrupt(request.terminal));
    },
    clearRequests: () => {
      store.setState((state) => ({
        requests: state.requests.filter((request) => request.output.busy),
      }));
    },
    setEndpoint: (endpoint: string) => {
      store.setState({ endpoint });
    },
    history: (query: HistoryQuery) => env.controller.history(query),
  };
}
