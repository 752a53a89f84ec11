/** The course's lessons and their short variants, each loaded on demand. */

import type { LessonFiles } from '#web/store/actions/action-context.ts';
import { isCourseLesson } from '#protocol/lesson.ts';

const LOADERS = import.meta.glob<string>('../../../content/**/*.play', {
  query: '?raw',
  import: 'default',
});
const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1, -'.play'.length);
const BY_NAME = new Map(Object.entries(LOADERS).map(([path, load]) => [nameOf(path), load]));

export const lessonFiles: LessonFiles = {
  names: [...BY_NAME.keys()].filter(isCourseLesson).sort(),
  text: async (name) => BY_NAME.get(name)?.(),
};
