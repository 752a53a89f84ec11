/** Runs a query against the simulation worker whenever the state that it depends on changes. */

import { useEffect, useState } from 'react';
import type { PlaygroundState } from '#web/store/state.ts';
import { keepUnchanged } from '#web/store/structural-share.ts';
import { latestQueryRunner } from '#web/shared/hooks/latest-query.ts';
import { usePage } from '#web/shared/hooks/playground-context.ts';

/** Minimum wall-clock delay between queries, in ms. */
const REST_MILLIS = 120;
/** The delay under load, when results change too fast to read. */
const LOADED_REST_MILLIS = 800;
/** The cluster counts as loaded if it gains more revisions than this between two queries. */
const LOADED_REVISIONS = 5;

export interface ThrottledQuery<T> {
  /** Returns a value that changes whenever the result may have changed. */
  readonly versionOf: (state: PlaygroundState) => unknown;
  readonly ask: (state: PlaygroundState) => Promise<T>;
}

const revisionOf = ({ frame }: PlaygroundState): number =>
  Math.max(0, ...(frame?.members.map(({ revision }) => revision) ?? []));

/**
 * Returns the latest result, which stays in place while the next one is fetched. Unlike
 * `useLiveQuery`, it only rerenders when the result changes.
 * @param query must keep its identity between renders
 */
export function useThrottledQuery<T>(query: ThrottledQuery<T>): T | undefined {
  const { store } = usePage().playground;
  const [result, setResult] = useState<T>();
  useEffect(() => {
    const setQuery = latestQueryRunner<PlaygroundState>({
      ask: async (state) => {
        const next = await query.ask(state);
        setResult((before) => keepUnchanged(before, next));
        await new Promise((resolve) => setTimeout(resolve, REST_MILLIS));
      },
      isSame: (a, b) => query.versionOf(a) === query.versionOf(b),
      restMillis: LOADED_REST_MILLIS,
      isUrgent: (a, b) => revisionOf(a) - revisionOf(b) <= LOADED_REVISIONS,
    });
    let version: unknown = query;
    const update = (state: PlaygroundState): void => {
      const next = query.versionOf(state);
      if (next !== version) setQuery(state);
      version = next;
    };
    update(store.getState());
    const unsubscribe = store.subscribe(update);
    return () => {
      unsubscribe();
      setQuery(undefined);
    };
  }, [store, query]);
  return result;
}
