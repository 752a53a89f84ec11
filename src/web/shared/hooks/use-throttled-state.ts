/** Reads state that can change faster than anyone can read, for a secondary panel. */

import { useEffect, useState } from 'react';
import { createThrottle } from '#web/shared/hooks/throttle.ts';
import { usePage } from '#web/shared/hooks/playground-context.ts';
import type { PlaygroundState } from '#web/store/state.ts';

/** Under heavy traffic, each render replaces every row, so it counts as this many. */
const HEAVY_COST = 3;

/**
 * Returns a selected value. Changes render promptly while the simulation is paused or slow, and
 * otherwise a few times per second.
 * @param select must keep its identity between renders
 */
export function useThrottledState<T>(select: (state: PlaygroundState) => T): T {
  const { playground, ticker } = usePage();
  const { store } = playground;
  const [value, setValue] = useState(() => select(store.getState()));
  useEffect(() => {
    let shown = select(store.getState());
    const show = (): void => {
      shown = select(store.getState());
      setValue(shown);
    };
    const throttle = createThrottle(
      () => ticker.stagger(show),
      () => (store.getState().frame?.hasHeavyTraffic === true ? HEAVY_COST : 1),
    );
    show();
    const unsubscribe = store.subscribe((state) => {
      if (select(state) === shown) return;
      if (state.frame?.playing === true) throttle.request();
      else show();
    });
    return () => {
      unsubscribe();
      throttle.cancel();
    };
  }, [store, ticker, select]);
  return value;
}
