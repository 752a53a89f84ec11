/** Hooks that load lesson summaries on demand. */

import { useEffect, useState } from 'react';
import type { LessonSummary } from '#protocol/lesson.ts';
import { useActions } from '#web/shared/hooks/playground-context.ts';

/** Returns the lesson after `name`, loading it only when `isWanted` is set. */
export function useNextLesson(name: string, isWanted: boolean): LessonSummary | undefined {
  const { lessonAfter } = useActions();
  const [found, setFound] = useState<{
    readonly after: string;
    readonly head: LessonSummary | undefined;
  }>();
  useEffect(() => {
    let here = true;
    if (isWanted && name !== '')
      void lessonAfter(name).then((head) => {
        if (here) setFound({ after: name, head });
      });
    return () => {
      here = false;
    };
  }, [lessonAfter, name, isWanted]);
  return isWanted && found?.after === name ? found.head : undefined;
}

/** Returns summaries of the named lessons. Undefined while loading. */
export function useLessonSummaries(names: readonly string[]): readonly LessonSummary[] | undefined {
  const { lessonSummaries } = useActions();
  const [heads, setHeads] = useState<readonly LessonSummary[]>();
  const wanted = names.join();
  useEffect(() => {
    let here = true;
    void lessonSummaries(wanted.split(',').filter((name) => name !== '')).then((found) => {
      if (here) setHeads(found);
    });
    return () => {
      here = false;
    };
  }, [lessonSummaries, wanted]);
  return heads;
}
