import { useSyncExternalStore } from 'react';
import { usePage } from '#web/shared/hooks/playground-context.ts';

const never = (): (() => void) => () => undefined;

/**
 * Returns the virtual time (µs) and rerenders on each animation frame in which it changes. If
 * `live` is false, reads it without subscribing.
 */
export function useNow(live: boolean): number {
  const { ticker } = usePage();
  return useSyncExternalStore(live ? ticker.subscribe : never, ticker.now);
}
