/** Supplies the outcome of the user's latest request to their figure. */

import { useMemo } from 'react';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { REQUEST_TERMINAL } from '#base/text/request-terminal.ts';
import type { PanelRequest } from '#protocol/panel-request.ts';
import type { FailureKind, RequestRecord } from '#protocol/request-record.ts';
import { resultOf, type RequestResult } from '#web/features/client/request-result.ts';
import { currentResponse, isRunning } from '#web/store/requests/shown-requests.ts';
import type { DrawnClient } from '#web/features/cluster/drawing/cluster-data.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import type { PlaygroundState } from '#web/store/state.ts';

type Outcome = Omit<DrawnClient, 'name' | 'title'>;

const lastClause = (error: string): string => error.replace(/^.*: /, '');

function gistOf(
  result: RequestResult,
  kind: FailureKind | undefined,
  { client }: LocaleMessages,
): string {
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
      return kind === 'timed-out' || kind === 'refused' || kind === 'disconnected'
        ? client.failures[kind]
        : lastClause(result.text);
  }
}

/** Adds what only the record knows. Present mode has no Client panel to say it. */
function withResult(
  gist: string,
  fact: RequestRecord | undefined,
  { client }: LocaleMessages,
): string {
  if (fact?.type === 'write-settled') return `${gist} · ${client.unlogged}`;
  return fact?.type === 'read-stale' && fact.isCertain ? `${client.copies.stale} · ${gist}` : gist;
}

/** Returns whether the figure has something more urgent to show than an open watch. */
const isUserBusy = ({ frame }: PlaygroundState): boolean =>
  frame?.clients.some(
    ({ name, frozen, activity }) =>
      name === 'you' && (frozen || activity?.startsWith('watch') === false),
  ) === true;

/** Returns the user's latest request if it is waiting without a timeout. */
function waitingRequest({ frame }: PlaygroundState): PanelRequest | undefined {
  const { list = [], latestId } = frame?.requests ?? {};
  return list.find(({ id, record }) => id === latestId && record?.fact.type === 'request-waiting');
}

/** Returns the outcome to show in place of the user's activity, if any. */
export function useUserOutcome(): Outcome | undefined {
  const messages = useMessages();
  const shown = useAppState((state) => waitingRequest(state) ?? currentResponse(state));
  const isBusy = useAppState(isUserBusy);
  return useMemo(() => {
    if (isBusy || shown === undefined) return undefined;
    const { input, progress, members, terminal, record } = shown;
    const fact = record?.fact;
    // The old error would compete with a caption that says "committed" or "lost".
    if (fact?.type === 'write-settled' && fact.result.type !== 'unlogged') return undefined;
    const request = `${input.method} ${input.key}${input.method === 'put' ? ` ${input.value}` : ''}`;
    if (fact?.type === 'request-waiting' && isRunning(shown))
      return { state: 'pending', request, result: messages.stage.waiting, member: record?.member };
    const result = resultOf(shown);
    const gist = gistOf(result, fact && 'kind' in fact ? fact.kind : undefined, messages);
    return {
      state: result.type === 'error' ? 'failed' : 'idle',
      request,
      result: withResult(gist, fact, messages),
      member: terminal.startsWith(REQUEST_TERMINAL) ? progress?.member : members[0],
    };
  }, [isBusy, shown, messages]);
}
