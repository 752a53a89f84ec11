import { useCallback, useState } from 'react';
import type { Playground } from '#web/store/playground.ts';
import { usePage } from '#web/shared/hooks/playground-context.ts';

/**
 * Creates a hook for state that survives switching views. The state belongs to the page, not the
 * run.
 */
export function createPageStateHook<T>(first: T): () => readonly [T, (next: T) => void] {
  // A real cluster's views get a new playground object after each outage, but the same store.
  const kept = new WeakMap<Playground['store'], T>();
  return function useKept() {
    const { store } = usePage().playground;
    const [value, setValue] = useState(kept.get(store) ?? first);
    const set = useCallback(
      (next: T): void => {
        kept.set(store, next);
        setValue(next);
      },
      [store],
    );
    return [value, set];
  };
}
