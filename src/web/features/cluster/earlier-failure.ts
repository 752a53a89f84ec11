/** Finds the other half of a demo with writes on both sides of a partition. */

import type { PanelRequest } from '#protocol/panel-request.ts';
import { categoryOf, lastBeforeRecovery } from '#web/features/cluster/latest-result.ts';
import { counterpartOf } from '#web/store/requests/shown-requests.ts';
import type { PlaygroundState } from '#web/store/state.ts';

/** Returns the write that failed before the latest success, until the next request or fault. */
export function earlierFailure({ frame, feed }: PlaygroundState): PanelRequest | undefined {
  const { list = [], latestId = 0 } = frame?.requests ?? {};
  const requests = list.filter(({ input }) => input.method !== 'watch').toReversed();
  const [latest] = requests;
  if (latest?.code !== 0 || latest.id < latestId) return undefined;
  const failure = counterpartOf(requests);
  const last = failure && lastBeforeRecovery(feed);
  return last && categoryOf(last) === 'success' ? failure : undefined;
}
