import { useEffect, useState } from 'react';
import type { LessonSheet } from '#protocol/lesson.ts';
import { useActions } from '#web/shared/hooks/playground-context.ts';

type Sheets = ReadonlyMap<string, LessonSheet | undefined>;

/** Simulates lessons one by one, and returns their sheets so far. One that cannot run has none. */
export function useSheets(names: readonly string[]): Sheets {
  const { lessonSheet } = useActions();
  const [sheets, setSheets] = useState<Sheets>(new Map());
  // A run's name can have commas, but its periods are escaped.
  const wanted = names.join('.');
  useEffect(() => {
    let here = true;
    const find = async (): Promise<void> => {
      for (const name of wanted.split('.')) {
        const sheet = await lessonSheet(name);
        if (!here) return;
        setSheets((before) => new Map(before).set(name, sheet));
      }
    };
    void find();
    return () => {
      here = false;
    };
  }, [lessonSheet, wanted]);
  return sheets;
}
