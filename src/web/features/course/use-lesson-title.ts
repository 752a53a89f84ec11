import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { useLocalizeLessonText } from '#web/features/course/Sentence.tsx';

/** Returns the title of the open lesson, if there is one. */
export function useLessonTitle(): string | undefined {
  const localize = useLocalizeLessonText();
  return useAppState(({ lesson }) => lesson && localize(lesson.title)[1]);
}
