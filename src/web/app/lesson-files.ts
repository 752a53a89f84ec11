/** The course's lessons and the examples, each loaded on demand with its translations. */

import { currentLessonName } from '#protocol/course/outline.ts';
import { withTranslations } from '#protocol/lesson-text.ts';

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

/** Returns a lesson with inline translations, or undefined if no lesson has that name. */
export async function loadLesson(given: string): Promise<string | undefined> {
  const name = currentLessonName(given);
  const [loadText] = loadersOf(LOADERS, `${name}.play`);
  if (loadText === undefined) return undefined;
  const [lesson, ...translations] = await Promise.all([
    loadText(),
    ...loadersOf(TRANSLATION_LOADERS, `${name}.txt`).map((load) => load()),
  ]);
  return withTranslations(lesson, translations);
}
