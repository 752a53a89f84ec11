/**
 * Hook for a simulation worker query that refreshes as new frames arrive. Queries are throttled and
 * run one at a time.
 */

import { useEffect, useState } from 'react';
import type { Frame } from '#protocol/frame.ts';
import { keepUnchanged } from '#web/store/structural-share.ts';
import { latestQueryRunner } from '#web/shared/hooks/latest-query.ts';
import { usePage } from '#web/shared/hooks/playground-context.ts';

/** Wall-clock delay between queries with the same key, in ms. */
const AGAIN_MILLIS = 350;

interface KeyedResult<T> {
  readonly key: string;
  readonly answer: T;
}

interface LiveQuery<T> {
  readonly key: string;
  /** Frame at the time of the query. Commands produce a new frame even while paused. */
  readonly frame: Frame | undefined;
  readonly ask: () => Promise<T>;
}

/**
 * @param key identifies the query, or undefined to disable it
 * @param ask runs the query. Its identity may change on every render.
 * @returns the latest result for this key, or undefined until there is one
 */
export function useLiveQuery<T>(key: string | undefined, ask: () => Promise<T>): T | undefined {
  const { store } = usePage().playground;
  const [known, setKnown] = useState<KeyedResult<T>>();
  const [setQuestion] = useState(() =>
    latestQueryRunner<LiveQuery<T>>({
      ask: async (question) => {
        const answer = await question.ask();
        setKnown((before) =>
          before?.key !== question.key
            ? { key: question.key, answer }
            : keepUnchanged(before, { key: question.key, answer }),
        );
      },
      isSame: (a, b) => a.key === b.key && a.frame === b.frame,
      restMillis: AGAIN_MILLIS,
      isUrgent: (a, b) => a.key !== b.key,
    }),
  );
  useEffect(() => {
    const refresh = (): void =>
      setQuestion(key === undefined ? undefined : { key, frame: store.getState().frame, ask });
    refresh();
    // Subscribe outside of rendering, so that only a changed result rerenders the caller.
    return store.subscribe(refresh);
  }, [setQuestion, store, key, ask]);
  useEffect(
    () => () => {
      setQuestion(undefined);
    },
    [setQuestion],
  );
  return known?.key === key ? known?.answer : undefined;
}
