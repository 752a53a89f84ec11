/** Actions for the Client panel. */

import { splitLogin } from '#base/text/login.ts';
import { REQUEST_TERMINAL } from '#base/text/request-terminal.ts';
import type { RequestInput } from '#protocol/panel-request.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { noteActionInTakeover } from '#web/store/actions/takeover-actions.ts';
import {
  afterFault,
  executedLine,
  requestTarget,
  targetedLine,
} from '#web/store/requests/request-target.ts';
import {
  isRunning,
  shownRequests,
  type UnsentRequest,
} from '#web/store/requests/shown-requests.ts';
import { loginOf } from '#web/store/run-as.ts';
import { ACTIVE_REQUESTS_MAX, type RequestDraft } from '#web/store/state.ts';
import { currentBranch } from '#web/store/terminal/recorded-output.ts';
import { withClick } from '#web/store/terminal/terminal-tabs.ts';

const NO_RESPONSE = { stdout: '', stderr: '', events: [], hasDroppedEvents: false };

/** Creates the Client panel's actions. Each request runs in its own terminal. */
export function requestActions({ env, store, send }: ActionContext) {
  let lastId = 0;
  let lastTerminal = 0;

  /** Reuses idle terminals round-robin, because the simulation worker limits their number. */
  const idleTerminal = (): string | undefined => {
    const busy = shownRequests(store.getState()).filter(isRunning);
    for (let tried = 0; tried < ACTIVE_REQUESTS_MAX; tried++) {
      lastTerminal = (lastTerminal % ACTIVE_REQUESTS_MAX) + 1;
      const name = `${REQUEST_TERMINAL}${lastTerminal}`;
      if (!busy.some(({ terminal }) => terminal === name)) return name;
    }
    return undefined;
  };

  return {
    /**
     * @param endpoint the member to send to, or undefined to choose one automatically
     * @param fault a command that runs first, in the same instant and the same action
     */
    request: (input: RequestInput, endpoint: string | undefined, fault?: string) => {
      const { frame, branches, terminals, unsentRequests, actionCount } = store.getState();
      const terminal = idleTerminal();
      if (frame === undefined || terminal === undefined) return;
      const sent = { ...input, login: loginOf(store.getState()) };
      const target = requestTarget(frame, sent, endpoint);
      const line = afterFault(fault, targetedLine(sent, target));
      const request: UnsentRequest = {
        ...NO_RESPONSE,
        id: --lastId,
        terminal,
        input,
        members: target.members.map(({ name }) => name),
        user: splitLogin(sent.login).name,
        after: frame.requests?.list.at(-1)?.id ?? 0,
        branch: currentBranch(branches) ?? 0,
        at: Math.floor(frame.now),
      };
      store.setState({
        unsentRequests: [...unsentRequests.filter(isRunning), request],
        lastCommand: {
          line,
          error: undefined,
          ...(target.members.length === 0 && { held: { ...request, input: sent } }),
        },
        terminals: withClick(terminals, line),
        actionCount: actionCount + 1,
        ...(fault !== undefined && { isWhyExpanded: false }),
      });
      noteActionInTakeover(store);
      send(env.controller.execute(terminal, afterFault(fault, executedLine(sent, target))));
    },
    /** Interrupts a running request, or dismisses a watch that has ended. */
    stopRequest: (id: number) => {
      const state = store.getState();
      const request = shownRequests(state).find((each) => each.id === id);
      if (request === undefined) return;
      if (isRunning(request)) send(env.controller.interrupt(request.terminal));
      else store.setState({ dismissedWatches: [...state.dismissedWatches, id] });
    },
    editRequest: (changes: Partial<RequestDraft>) => {
      store.setState(({ requestDraft }) => ({ requestDraft: { ...requestDraft, ...changes } }));
    },
    /** Sets the user of the Client panel and the Data tab, as `NAME:PASSWORD`. */
    setRunAs: (runAs: string) => {
      store.setState(({ drafts }) => ({ drafts: { ...drafts, runAs } }));
    },
    setEndpoint: (endpoint: string | undefined) => {
      store.setState({ endpoint });
    },
  };
}
