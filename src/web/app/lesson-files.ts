/** The course's lessons and the examples, each loaded on demand. */

import type { LessonFiles } from '#web/store/actions/action-context.ts';
import { currentLessonName } from '#protocol/course/outline.ts';

const LOADERS = import.meta.glob<string>('../../../content/**/*.play', {
  query: '?raw',
  import: 'default',
});
const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1, -'.play'.length);
const BY_NAME = new Map(Object.entries(LOADERS).map(([path, load]) => [nameOf(path), load]));

export const lessonFiles: LessonFiles = {
  text: async (name) => BY_NAME.get(currentLessonName(name))?.(),
};
