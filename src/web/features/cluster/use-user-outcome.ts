/** Supplies the outcome of the user's latest request to their figure. */

import { useMemo } from 'react';
import { REQUEST_TERMINAL } from '#base/text/request-terminal.ts';
import type { PanelRequest } from '#protocol/panel-request.ts';
import { requestGist, requestLabel } from '#web/features/client/request-gist.ts';
import { resultOf } from '#web/features/client/request-result.ts';
import { currentResponse, isRunning } from '#web/store/requests/shown-requests.ts';
import type { DrawnClient } from '#web/features/cluster/drawing/cluster-data.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import type { PlaygroundState } from '#web/store/state.ts';

type Outcome = Omit<DrawnClient, 'name' | 'title'>;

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
    const request = requestLabel(input);
    if (fact?.type === 'request-waiting' && isRunning(shown))
      return { state: 'pending', request, result: messages.stage.waiting, member: record?.member };
    return {
      state: resultOf(shown).type === 'error' ? 'failed' : 'idle',
      request,
      result: requestGist(shown, messages),
      member: terminal.startsWith(REQUEST_TERMINAL) ? progress?.member : members[0],
    };
  }, [isBusy, shown, messages]);
}
