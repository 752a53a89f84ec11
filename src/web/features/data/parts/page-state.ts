import { useState } from 'react';
import type { Playground } from '#web/store/playground.ts';
import { usePage } from '#web/shared/hooks/playground-context.ts';

/**
 * Creates a hook for state that survives switching views. The state belongs to the page, not the
 * run.
 */
export function createPageStateHook<T>(first: T): () => readonly [T, (next: T) => void] {
  const kept = new WeakMap<Playground, T>();
  return function useKept() {
    const { playground } = usePage();
    const [value, setValue] = useState(kept.get(playground) ?? first);
    const set = (next: T): void => {
      kept.set(playground, next);
      setValue(next);
    };
    return [value, set];
  };
}
