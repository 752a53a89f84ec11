/** Reads state that can change faster than anyone can read, such as the log under load. */

import { useEffect, useState } from 'react';
import { createThrottle } from '#web/shared/hooks/throttle.ts';
import { usePage } from '#web/shared/hooks/playground-context.ts';
import type { PlaygroundState } from '#web/store/state.ts';

/**
 * Returns a selected value. Changes render promptly while the simulation is paused or slow, and
 * otherwise a few times per second. Both functions must keep their identity between renders.
 */
export function useThrottledState<T>(
  select: (state: PlaygroundState) => T,
  isSame: (a: T, b: T) => boolean = Object.is,
): T {
  const { playground, ticker } = usePage();
  const { store } = playground;
  const [value, setValue] = useState(() => select(store.getState()));
  useEffect(() => {
    let shown = select(store.getState());
    const show = (): void => {
      shown = select(store.getState());
      setValue(shown);
    };
    const throttle = createThrottle(() => ticker.stagger(show));
    show();
    const unsubscribe = store.subscribe((state) => {
      if (isSame(shown, select(state))) return;
      if (state.frame?.playing === true) throttle.request();
      else show();
    });
    return () => {
      unsubscribe();
      throttle.cancel();
    };
  }, [store, ticker, select, isSame]);
  return value;
}
