import { useEffect, useState } from 'react';
import { fieldsOf } from '#base/serializable.ts';
import type { Progress } from '#web/features/practice/progress.ts';

const NAME = 'etcd-playground.practice.1';

function read(): Progress {
  try {
    return fieldsOf(JSON.parse(localStorage.getItem(NAME) ?? '{}'));
  } catch {
    return {};
  }
}

/** Returns the stored progress, which follows other tabs, and a function that saves it. */
export function useProgress(): readonly [Progress, (next: Progress) => void] {
  const [progress, setProgress] = useState(read);
  useEffect(() => {
    const follow = (): void => setProgress(read());
    addEventListener('storage', follow);
    return () => removeEventListener('storage', follow);
  }, []);
  const save = (next: Progress): void => {
    setProgress(next);
    try {
      localStorage.setItem(NAME, JSON.stringify(next));
    } catch {
      // Storage is full or blocked. The level still adapts until the learner leaves the page.
    }
  };
  return [progress, save];
}
