/** Supplies the outcome of the Client panel's latest request to the user's figure. */

import { useMemo, useState } from 'react';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { resultOf, type RequestResult } from '#web/features/client/request-result.ts';
import { useShownRequests } from '#web/features/client/use-shown-requests.ts';
import type { DrawnClient } from '#web/features/cluster/drawing/cluster-data.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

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
      return result.text.replace(/^.*: /, '');
  }
}

/**
 * Returns the latest finished request while the network is as it was then. Inside a later
 * partition, an earlier OK would look like a write that a minority has committed.
 */
export function useUserOutcome(): Omit<DrawnClient, 'name' | 'title'> | undefined {
  const messages = useMessages();
  const network = useAppState(({ frame }) => frame?.partition.join('/'));
  const latest = useShownRequests().findLast(({ input }) => input.method !== 'watch');
  const finished = latest?.output.busy === false ? latest : undefined;
  const [seen, setSeen] = useState({
    id: finished?.id ?? -1,
    network: finished ? undefined : network,
  });
  if (finished !== undefined && finished.id > seen.id) setSeen({ id: finished.id, network });
  const shown = finished?.id === seen.id && network === seen.network ? finished : undefined;
  return useMemo(() => {
    if (shown === undefined) return undefined;
    const { input, outcome } = shown;
    const result = resultOf(shown);
    return {
      state: result.type === 'error' ? 'failed' : 'idle',
      request: `${input.method} ${input.key}${input.method === 'put' ? ` ${input.value}` : ''}`,
      result: gistOf(result, messages),
      member: outcome?.member,
    };
  }, [shown, messages]);
}
