/** The course's chapters, paths and lessons. The build generates them from `content`. */

import { assertDefined } from '#base/assert.ts';
import type { CourseCatalog, CourseLesson, CoursePath } from '#protocol/course/catalog.ts';
import { isPathId, type PathId } from '#protocol/course/outline.ts';
import catalog from '#web/shared/course/catalog.json' with { type: 'json' };

const { chapters, paths, lessons }: CourseCatalog = catalog;

export interface KnownPath extends CoursePath {
  readonly id: PathId;
}

export const CHAPTERS = chapters;
export const PATHS = paths.filter((path): path is KnownPath => isPathId(path.id));

export const pathOf = (id: PathId): KnownPath =>
  assertDefined(
    PATHS.find((path) => path.id === id),
    `the path ${id}`,
  );

/** Returns the named lessons, in course order. */
export const lessonsNamed = (names: readonly string[]): readonly CourseLesson[] =>
  lessons.filter(({ name }) => names.includes(name));

export const minutesOf = (names: readonly string[]): number =>
  lessonsNamed(names).reduce((sum, { minutes }) => sum + minutes, 0);
