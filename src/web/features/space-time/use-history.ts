/** Fetches the history for the space-time diagram and refreshes it as the run advances. */

import { useEffect, useState } from 'react';
import type { Frame } from '#protocol/frame.ts';
import type { SpaceTimeData } from '#protocol/space-time.ts';
import { latestQueryRunner } from '#web/shared/hooks/latest-query.ts';
import { useAppState, useQueries } from '#web/shared/hooks/playground-context.ts';

/** How far back to fetch, in virtual µs. */
const REACH = 120_000_000;
/** Wall-clock delay between queries, in ms. */
const ASK_MILLIS = 120;

interface LoadedHistory {
  readonly history: SpaceTimeData;
  readonly now: number;
}

/**
 * Returns the history up to the displayed time.
 * @param heartbeats whether to include heartbeats
 */
export function useHistory(heartbeats: boolean): LoadedHistory | undefined {
  const { history } = useQueries();
  const frame = useAppState((state) => state.frame);
  const [known, setKnown] = useState<LoadedHistory>();
  const [setQuestion] = useState(() =>
    latestQueryRunner<{ readonly frame: Frame; readonly heartbeats: boolean }>({
      ask: async (question) => {
        const { now } = question.frame;
        const found = await history({
          from: Math.max(0, now - REACH),
          to: now,
          heartbeats: question.heartbeats,
        });
        setKnown({ history: found, now });
      },
      isSame: (a, b) => a.frame === b.frame && a.heartbeats === b.heartbeats,
      restMillis: ASK_MILLIS,
    }),
  );
  useEffect(() => {
    if (frame !== undefined) setQuestion({ frame, heartbeats });
  }, [setQuestion, frame, heartbeats]);
  useEffect(
    () => () => {
      setQuestion(undefined);
    },
    [setQuestion],
  );
  return known;
}
