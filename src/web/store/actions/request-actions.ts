/** Actions for the Client panel. */

import type { Frame } from '#protocol/frame.ts';
import { REQUEST_TERMINAL, type RequestInput } from '#protocol/panel-request.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { requestLine } from '#web/store/command-lines.ts';
import { requestTarget } from '#web/store/requests/request-target.ts';
import {
  awaitsLeader,
  isRunning,
  shownRequests,
  wasMade,
  type UnsentRequest,
} from '#web/store/requests/shown-requests.ts';
import { ACTIVE_REQUESTS_MAX, type RequestDraft } from '#web/store/state.ts';
import { currentBranch } from '#web/store/terminal/recorded-output.ts';
import { withClick } from '#web/store/terminal/terminal-tabs.ts';

const NO_RESPONSE = { members: [], stdout: '', stderr: '', events: [], hasDroppedEvents: false };

/** Creates the Client panel's actions. Each request runs in its own terminal. */
export function requestActions({ env, store, send }: ActionContext) {
  let lastId = 0;
  let lastTerminal = 0;

  const remove = (id: number): void => {
    store.setState(({ unsentRequests }) => ({
      unsentRequests: unsentRequests.filter((each) => each.id !== id),
    }));
  };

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

  const sendUnlessWaiting = (request: UnsentRequest, frame: Frame): void => {
    const target = requestTarget(frame, request.input, request.endpoint);
    if (target.awaitsLeader) return;
    const line = requestLine(request.input, ...target.members.map(({ clientUrl }) => clientUrl));
    const sent = { ...request, isWaiting: false, members: target.members.map(({ name }) => name) };
    store.setState(({ terminals, unsentRequests }) => ({
      unsentRequests: unsentRequests.map((each) => (each === request ? sent : each)),
      lastCommand: { line, error: undefined },
      terminals: withClick(terminals, line),
    }));
    send(env.controller.execute(request.terminal, line));
  };

  store.subscribe((state, before) => {
    const { frame, unsentRequests } = state;
    if (frame === undefined || frame === before.frame || frame.isRewound) return;
    for (const request of unsentRequests.filter(awaitsLeader)) {
      // Sending it from an earlier time or another branch would change that history.
      if (wasMade(request, state)) sendUnlessWaiting(request, frame);
      else remove(request.id);
    }
  });

  return {
    /** @param endpoint the member to send to, or undefined to choose one automatically */
    request: (input: RequestInput, endpoint: string | undefined) => {
      const { frame, branches, unsentRequests } = store.getState();
      const terminal = idleTerminal();
      if (frame === undefined || terminal === undefined) return;
      const request: UnsentRequest = {
        ...NO_RESPONSE,
        id: --lastId,
        terminal,
        input,
        endpoint,
        isWaiting: true,
        after: frame.requests?.list.at(-1)?.id ?? 0,
        branch: currentBranch(branches) ?? 0,
        at: Math.floor(frame.now),
      };
      store.setState({ unsentRequests: [...unsentRequests.filter(isRunning), request] });
      sendUnlessWaiting(request, frame);
    },
    /** Interrupts a running request, or removes one that is finished or has not been sent. */
    stopRequest: (id: number) => {
      const state = store.getState();
      const request = shownRequests(state).find((each) => each.id === id);
      if (request === undefined || awaitsLeader(request)) remove(id);
      else if (isRunning(request)) send(env.controller.interrupt(request.terminal));
      else store.setState({ dismissedWatches: [...state.dismissedWatches, id] });
    },
    editRequest: (changes: Partial<RequestDraft>) => {
      store.setState(({ requestDraft }) => ({ requestDraft: { ...requestDraft, ...changes } }));
    },
    setEndpoint: (endpoint: string | undefined) => {
      store.setState({ endpoint });
    },
  };
}
