/** Keeps the list of stored runs up to date. */

import { useCallback, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { SavedRun } from '#protocol/saved-runs.ts';
import { inListOrder } from '#web/features/runs/run-order.ts';
import { useActions, useAppState, usePage } from '#web/shared/hooks/playground-context.ts';

interface Listing {
  /** The last list that could be read. */
  readonly runs: readonly SavedRun[] | undefined;
  readonly hasFailed: boolean;
}

export function useSavedRuns(): Listing & { readonly refresh: () => Promise<void> } {
  const { listRuns } = useActions();
  const generation = useAppState(({ frame }) => frame?.run.generation);
  const changes = useStore(usePage().playground.plans.store, (state) => state.changes);
  const [listing, setListing] = useState<Listing>({ runs: undefined, hasFailed: false });
  const lastRequest = useRef(0);
  const lastShown = useRef(0);
  const refresh = useCallback(async () => {
    const request = ++lastRequest.current;
    const runs = await listRuns().catch(() => undefined);
    if (request < lastShown.current) return;
    lastShown.current = request;
    setListing((before) => ({
      runs: runs === undefined ? before.runs : inListOrder(runs, before.runs),
      hasFailed: runs === undefined,
    }));
  }, [listRuns]);
  useEffect(() => {
    if (generation === undefined) return undefined;
    const onFocus = (): void => void refresh();
    onFocus();
    // Another tab may have opened or edited a run in the meantime.
    window.addEventListener('focus', onFocus);
    return () => window.removeEventListener('focus', onFocus);
  }, [refresh, generation, changes]);
  return { ...listing, refresh };
}
