/** Supplies the outcome of the user's latest request to their figure. */

import { useMemo } from 'react';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { REQUEST_TERMINAL } from '#protocol/panel-request.ts';
import type { FailureKind } from '#protocol/request-failure.ts';
import { resultOf, type RequestResult } from '#web/features/client/request-result.ts';
import { currentResponse } from '#web/store/requests/shown-requests.ts';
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

/** Returns whether the figure has something more urgent to show than an open watch. */
const isUserBusy = ({ frame }: PlaygroundState): boolean =>
  frame?.clients.some(
    ({ name, frozen, activity }) =>
      name === 'you' && (frozen || activity?.startsWith('watch') === false),
  ) === true;

/** Returns the outcome to show in place of the user's activity, if any. */
export function useUserOutcome(): Outcome | undefined {
  const messages = useMessages();
  const shown = useAppState(currentResponse);
  const isBusy = useAppState(isUserBusy);
  return useMemo(() => {
    // Once a write is settled, its old error would compete with the caption.
    if (isBusy || shown === undefined || shown.fate !== undefined) return undefined;
    const { input, progress, members, terminal } = shown;
    const result = resultOf(shown);
    return {
      state: result.type === 'error' ? 'failed' : 'idle',
      request: `${input.method} ${input.key}${input.method === 'put' ? ` ${input.value}` : ''}`,
      result: gistOf(result, shown.failure?.kind, messages),
      member: terminal.startsWith(REQUEST_TERMINAL) ? progress?.member : members[0],
    };
  }, [isBusy, shown, messages]);
}
