import { useEffect, useState } from 'react';
import { fieldsOf } from '#base/serializable.ts';
import type { Progress } from '#web/features/practice/progress.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';

const NAME = 'etcd-playground.practice.1';

function read(): Progress {
  try {
    return fieldsOf(JSON.parse(localStorage.getItem(NAME) ?? '{}'));
  } catch {
    return {};
  }
}

function write(progress: Progress): boolean {
  try {
    localStorage.setItem(NAME, JSON.stringify(progress));
    return true;
  } catch {
    return false;
  }
}

/**
 * Returns the stored progress, which follows other tabs, a function that saves it, and whether the
 * storage is full or blocked. The level then still adapts until the learner leaves the page.
 */
export function useProgress(): readonly [Progress, (next: Progress) => void, boolean] {
  const [progress, setProgress] = useState(read);
  const isStorageUnusable = useAppState((state) => state.isProgressUnsaved);
  /** Undefined before the first write. */
  const [isRefused, setRefused] = useState<boolean>();
  useEffect(() => {
    if (isRefused === true) return undefined;
    const follow = (): void => setProgress(read());
    addEventListener('storage', follow);
    return () => removeEventListener('storage', follow);
  }, [isRefused]);
  const save = (next: Progress): void => {
    setProgress(next);
    setRefused(!write(next));
  };
  return [progress, save, isRefused ?? isStorageUnusable];
}
