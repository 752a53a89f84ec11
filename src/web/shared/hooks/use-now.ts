import { useSyncExternalStore } from 'react';
import { usePage } from '#web/shared/hooks/playground-context.ts';

const never = (): (() => void) => () => undefined;

/**
 * Virtual now (µs), drawn again every animation frame in which it moved. With `live` false it is read once and not
 * followed.
 */
export function useNow(live: boolean): number {
  const { ticker } = usePage();
  return useSyncExternalStore(live ? ticker.subscribe : never, ticker.now);
}
