/**
 * The order of the course's lessons, its paths and its renamed lessons. The build copies these
 * IDs from content/course.json, without the text, which only the course page needs.
 */

import ids from '#protocol/course/ids.json' with { type: 'json' };

export type PathId = keyof typeof ids.paths;

export const DEFAULT_PATH: PathId = 'short';

/** All lessons and quizzes, in course order. */
export const COURSE_LESSONS: readonly string[] = ids.paths.full.lessons;
export const SHORT_PATH_LESSONS: readonly string[] = ids.paths.short.lessons;

/** Maps the ID of each lesson that a release had to the lesson that replaces it. */
export const RENAMED_LESSONS: ReadonlyMap<string, string> = new Map(Object.entries(ids.renamed));

export const isPathId = (value: unknown): value is PathId =>
  typeof value === 'string' && Object.hasOwn(ids.paths, value);

/** Returns whether a lesson is part of the course, as opposed to an example or a user's file. */
export const isCourseLesson = (name: string): boolean => COURSE_LESSONS.includes(name);

/** Returns the ID of the lesson that a name opens, which differs if the lesson was replaced. */
export const currentLessonName = (name: string): string => RENAMED_LESSONS.get(name) ?? name;

/**
 * Returns the lesson that follows `name` on a path, or among the extra lessons that the path
 * suggests at its end. Any other lesson continues in course order.
 */
export function lessonAfterOnPath(name: string, path: PathId): string | undefined {
  const { lessons, extra } = ids.paths[path];
  const lists: readonly (readonly string[])[] = [lessons, extra, COURSE_LESSONS];
  const list = lists.find((each) => each.includes(name));
  return list?.[list.indexOf(name) + 1];
}
