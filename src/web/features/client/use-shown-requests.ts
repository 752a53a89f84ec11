import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { shownOutput } from '#web/store/terminal/recorded-output.ts';
import type { RequestState } from '#web/store/state.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';

/** Returns the requests as they were at the displayed time, oldest first. */
export function useShownRequests(): readonly RequestState[] {
  const requests = useAppState((state) => state.requests);
  const outputs = useAppState(
    useShallow((state) => requests.map((request) => shownOutput(request, state))),
  );
  return useMemo(
    () =>
      requests.flatMap((request, at) => {
        const output = outputs[at];
        if (output === undefined) return [];
        return output === request.output ? request : { ...request, output };
      }),
    [requests, outputs],
  );
}
