/** The course's lessons and the examples, each loaded on demand with its translations. */

import type { LessonFiles } from '#web/store/actions/action-context.ts';
import { currentLessonName } from '#protocol/course/outline.ts';
import { withTranslations } from '#protocol/lesson-translation.ts';

const LOADERS = import.meta.glob<string>('../../../content/**/*.play', {
  query: '?raw',
  import: 'default',
});
const TRANSLATION_LOADERS = import.meta.glob<string>('../../../content/lessons/*/*.txt', {
  query: '?raw',
  import: 'default',
});

/** Returns the loaders of the files that have a name, in any folder. */
const loadersOf = (loaders: typeof LOADERS, file: string) =>
  Object.entries(loaders).flatMap(([path, load]) =>
    path.split('/').at(-1) === file ? [load] : [],
  );

export const lessonFiles: LessonFiles = {
  text: async (given) => {
    const name = currentLessonName(given);
    const [loadLesson] = loadersOf(LOADERS, `${name}.play`);
    if (loadLesson === undefined) return undefined;
    const [lesson, ...translations] = await Promise.all([
      loadLesson(),
      ...loadersOf(TRANSLATION_LOADERS, `${name}.txt`).map((load) => load()),
    ]);
    return withTranslations(lesson, translations);
  },
};
