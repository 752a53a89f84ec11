/** Actions for the Client panel, and history queries. */

import { EMPTY_BYTES, utf8, prefixEnd } from '#base/bytes.ts';
import type { RequestProgressQuery } from '#protocol/explain/request-progress.ts';
import type { Frame } from '#protocol/frame.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { requestLine, type RequestInput } from '#web/store/command-lines.ts';
import { outputSoFar, recorded, shownOutput } from '#web/store/terminal/recorded-output.ts';
import { requestTarget } from '#web/store/requests/request-target.ts';
import {
  ACTIVE_REQUESTS_MAX,
  REQUESTS_MAX,
  type RequestDraft,
  type RequestState,
} from '#web/store/state.ts';
import { EMPTY_TERMINAL } from '#web/store/terminal/terminal-history.ts';
import { withClick } from '#web/store/terminal/terminal-tabs.ts';

/** Drops the oldest finished requests. Watches and requests in progress are always kept. */
function trimmed(requests: readonly RequestState[]): readonly RequestState[] {
  const dropped = requests.filter(({ output }) => !output.busy).slice(0, -REQUESTS_MAX);
  return requests.filter((request) => !dropped.includes(request));
}

function staleRangeOf(input: RequestInput): RequestProgressQuery['staleRange'] {
  if (input.method !== 'get' || input.serializable !== true) return undefined;
  const key = utf8(input.key);
  return { key, rangeEnd: input.prefix ? prefixEnd(key) : EMPTY_BYTES };
}

/** Creates the Client panel's actions. Each request runs in its own terminal. */
export function requestActions({ env, store, send }: ActionContext) {
  let lastId = 0;
  let lastTerminal = 0;

  const change = (id: number, changes: Partial<RequestState>): void => {
    store.setState(({ requests }) => ({
      requests: requests.map((each) => (each.id === id ? { ...each, ...changes } : each)),
    }));
  };
  const remove = (id: number): void => {
    store.setState(({ requests }) => ({ requests: requests.filter((each) => each.id !== id) }));
  };

  /** Reuses idle terminals round-robin, because the simulation worker limits their number. */
  const idleTerminal = (): string | undefined => {
    const state = store.getState();
    // A watch at the viewed time gets its terminal back when the run continues from there.
    const busy = state.requests.filter(
      (each) => each.output.busy || shownOutput(each, state)?.busy,
    );
    for (let tried = 0; tried < ACTIVE_REQUESTS_MAX; tried++) {
      lastTerminal = (lastTerminal % ACTIVE_REQUESTS_MAX) + 1;
      const name = `request-${lastTerminal}`;
      if (!busy.some(({ terminal }) => terminal === name)) return name;
    }
    return undefined;
  };

  const sendUnlessWaiting = (request: RequestState, frame: Frame): void => {
    const { members, awaitsLeader } = requestTarget(frame, request.input, request.endpoint);
    if (awaitsLeader) return;
    const line = requestLine(request.input, ...members.map(({ clientUrl }) => clientUrl));
    // A command runs at a whole µs and no later than the next event, unlike the playhead.
    const at = Math.floor(Math.min(frame.now, frame.until));
    change(request.id, { sent: { at, members: members.map(({ name }) => name) } });
    store.setState(({ terminals }) => ({
      lastCommand: { line, error: undefined },
      terminals: withClick(terminals, line),
    }));
    send(env.controller.execute(request.terminal, line));
  };

  const requestProgress = async ({ terminal, sent, input }: RequestState) =>
    sent &&
    env.controller.requestProgress({ terminal, since: sent.at, staleRange: staleRangeOf(input) });

  /** Saves how a request ended, because the trace only retains recent events. */
  const saveOutcome = async (request: RequestState): Promise<void> => {
    change(request.id, { outcome: await requestProgress(request) });
  };

  store.subscribe((state, before) => {
    const { frame, requests } = state;
    if (frame === undefined || (frame === before.frame && requests === before.requests)) return;
    for (const request of requests) {
      const { id, output, sent, input } = request;
      if (sent === undefined) {
        if (frame === before.frame || frame.isRewound) continue;
        // Sending it from an earlier time or another branch would change that history.
        if (outputSoFar(request, state).output === undefined) remove(id);
        else sendUnlessWaiting(request, frame);
      } else if (!output.busy && input.method !== 'watch') {
        if (before.requests.some((each) => each.id === id && each.output.busy))
          send(saveOutcome(request));
      }
    }
  });

  return {
    /** @param endpoint the member to send to, or undefined to choose one automatically */
    request: (input: RequestInput, endpoint: string | undefined) => {
      const { frame } = store.getState();
      const terminal = idleTerminal();
      if (frame === undefined || terminal === undefined) return;
      lastId += 1;
      const output = { ...EMPTY_TERMINAL, busy: true };
      const unsent = { id: lastId, terminal, input, endpoint, output, versions: [] };
      const request = recorded<RequestState>(unsent, output, store.getState());
      store.setState(({ requests }) => ({ requests: trimmed([...requests, request]) }));
      sendUnlessWaiting(request, frame);
    },
    /** Interrupts a running request, or removes one that is finished or has not been sent. */
    stopRequest: (id: number) => {
      const state = store.getState();
      const request = state.requests.find((each) => each.id === id);
      if (request?.sent !== undefined && shownOutput(request, state)?.busy === true)
        send(env.controller.interrupt(request.terminal));
      else remove(id);
    },
    requestProgress,
    editRequest: (changes: Partial<RequestDraft>) => {
      store.setState(({ requestDraft }) => ({ requestDraft: { ...requestDraft, ...changes } }));
    },
    setEndpoint: (endpoint: string | undefined) => {
      store.setState({ endpoint });
    },
  };
}
