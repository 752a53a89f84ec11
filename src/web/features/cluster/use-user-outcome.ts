/** Supplies the outcome of the user's latest request to their figure. */

import { useMemo, useState } from 'react';
import type { LocaleMessages } from '#i18n/en/page.ts';
import type { PanelRequest } from '#protocol/panel-request.ts';
import { resultOf, type RequestResult } from '#web/features/client/request-result.ts';
import { isRunning, shownRequests } from '#web/store/requests/shown-requests.ts';
import { isEndpoint, type DrawnClient } from '#web/features/cluster/drawing/cluster-data.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { currentBranch } from '#web/store/terminal/recorded-output.ts';
import { useShallow } from 'zustand/react/shallow';

type Outcome = Omit<DrawnClient, 'name' | 'title'>;

const lastClause = (error: string): string => error.replace(/^.*: /, '');

function gistOf(result: RequestResult, { client }: LocaleMessages): string {
  switch (result.type) {
    case 'ok':
    case 'keys':
      return client.ok;
    case 'no-key':
      return client.noKey;
    case 'stopped':
      return client.stopped;
    case 'deleted':
      return client.deleted(result.count);
    case 'value':
      return result.text || client.emptyValue;
    case 'error':
      return lastClause(result.text);
  }
}

/** Reads the user's request in progress, and the active terminal's latest command. */
function readTyped({ frame, terminals: { tabs, active } }: PlaygroundState) {
  const screen = tabs.find(({ name }) => name === active)?.screen;
  const lines = screen?.blocks.slice(-2).flatMap((block) => block.lines) ?? [];
  const at = lines.findLastIndex(({ kind }) => kind === 'input' || kind === 'click');
  const [command, ...output] = at === -1 ? [] : lines.slice(at);
  const { activity, endpoint } = frame?.clients.find(({ name }) => name === 'you') ?? {};
  const text = command?.text ?? '';
  // Only the last line of a single, plain put or get is an outcome.
  const isPlain =
    /^(?:put|get) /.test(activity ?? '') &&
    text.includes(activity ?? '') &&
    !/[;&|$]|-w |--prefix/.test(text);
  return {
    line: `${active} ${command?.id}`,
    request: isPlain && screen?.busy === true ? activity : undefined,
    member: frame?.members.find((each) => isEndpoint(each, endpoint))?.name,
    result: screen?.busy === false && frame?.now === frame?.head ? output.at(-1)?.text : undefined,
    isFailed: screen?.code !== 0,
  };
}

/**
 * Returns the outcome of a request typed in the terminal, until the next command. Returns undefined
 * unless one was typed after the Client panel's request with the ID `after`.
 */
function useTypedOutcome(network: string, after: number | undefined): Outcome | undefined {
  const { line, request, member, result, isFailed } = useAppState(useShallow(readTyped));
  const now = { line, request, member, network, after };
  const [sent, setSent] = useState<typeof now>();
  if (request !== undefined && member !== undefined && JSON.stringify(sent) !== JSON.stringify(now))
    setSent(now);
  return useMemo(() => {
    if (sent === undefined || sent.after !== after) return undefined;
    if (sent.line !== line || sent.network !== network || result === undefined)
      return { state: 'idle' };
    return {
      state: isFailed ? 'failed' : 'idle',
      request: sent.request,
      member: sent.member,
      result: isFailed ? lastClause(result) : result,
    };
  }, [sent, after, line, network, result, isFailed]);
}

const latestRequest = (state: PlaygroundState): PanelRequest | undefined =>
  shownRequests(state).findLast(({ input }) => input.method !== 'watch');

/**
 * Returns the latest finished request while the network is as it was then. Inside a later
 * partition, an earlier OK would look like a write that a minority has committed.
 */
function currentResponse(state: PlaygroundState): PanelRequest | undefined {
  const [latest, { frame }] = [latestRequest(state), state];
  if (latest === undefined || isRunning(latest) || latest.id < (frame?.requests?.activeId ?? 0))
    return undefined;
  return JSON.stringify(latest.partition) === JSON.stringify(frame?.partition) ? latest : undefined;
}

/** Returns whether the figure has something more urgent to show than an open watch. */
const isUserBusy = ({ frame }: PlaygroundState): boolean =>
  frame?.clients.some(
    ({ name, frozen, activity }) =>
      name === 'you' && (frozen || activity?.startsWith('watch') === false),
  ) === true;

/** Returns the outcome to show in place of the user's activity, if any. */
export function useUserOutcome(): Outcome | undefined {
  const messages = useMessages();
  const network = useAppState(({ frame, branches }) =>
    JSON.stringify([frame?.run.generation, currentBranch(branches), frame?.partition]),
  );
  const shown = useAppState(currentResponse);
  const isBusy = useAppState(isUserBusy);
  const latestId = useAppState((state) => latestRequest(state)?.id);
  const typed = useTypedOutcome(network, latestId);
  return useMemo(() => {
    if (isBusy) return undefined;
    if (typed !== undefined) return typed.result === undefined ? undefined : typed;
    if (shown === undefined) return undefined;
    const { input, progress } = shown;
    const result = resultOf(shown);
    return {
      state: result.type === 'error' ? 'failed' : 'idle',
      request: `${input.method} ${input.key}${input.method === 'put' ? ` ${input.value}` : ''}`,
      result: gistOf(result, messages),
      member: progress?.member,
    };
  }, [isBusy, typed, shown, messages]);
}
