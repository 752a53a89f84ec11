/** Suggests values for puts. A repeated value would hide which copies are stale. */

import type { RequestInput } from '#protocol/panel-request.ts';
import type { Playground } from '#web/store/playground.ts';
import { shownRequests } from '#web/store/requests/shown-requests.ts';
import type { PlaygroundState } from '#web/store/state.ts';

/** Numbers would look like terms and indexes. */
const FRUITS = ['fig', 'pear', 'kiwi', 'mango', 'melon', 'plum', 'lime', 'apple', 'peach', 'grape'];

/**
 * Returns a value that the key has not had, trying `preferred` first. It checks the logs too,
 * because only the latest requests are kept.
 */
export function freshValue(state: PlaygroundState, key: string, preferred?: string): string {
  const writes = new Set([
    ...shownRequests(state).map(({ input }) =>
      input.method === 'put' ? `${input.key}=${input.value}` : '',
    ),
    ...(state.frame?.members ?? []).flatMap(({ log }) => log.cells.map(({ label }) => label)),
  ]);
  const isFresh = (value: string): boolean => !writes.has(`${key}=${value}`);
  if (preferred !== undefined && isFresh(preferred)) return preferred;
  for (let round = 1; ; round++) {
    const fresh = FRUITS.map((fruit) => (round === 1 ? fruit : `${fruit}${round}`)).find(isFresh);
    if (fresh !== undefined) return fresh;
  }
}

/** Sends a request. After a put, it fills in another value, unless the user typed the form's. */
export function sendAndSuggest(
  { store, actions }: Playground,
  input: RequestInput,
  endpoint: string | undefined,
  fault?: string,
): void {
  actions.request(input, endpoint, fault);
  const state = store.getState();
  if (input.method === 'put' && state.requestDraft.isValueTyped !== true)
    actions.editRequest({ value: freshValue(state, input.key) });
}
