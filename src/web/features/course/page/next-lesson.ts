import type { CourseLesson } from '#protocol/course/catalog.ts';
import type { CourseProgress } from '#web/store/saved/course-progress.ts';

export interface NextLesson {
  readonly lesson: CourseLesson;
  readonly action: 'start' | 'resume' | 'review';
}

/** Returns the saved step of a lesson. The lesson may have become shorter since. */
export const savedStepOf = ({ name, beats }: CourseLesson, progress: CourseProgress): number =>
  Math.min(progress.lessons[name]?.beat ?? 0, beats - 1);

/**
 * Suggests the lesson in progress, or else the one after the furthest finished lesson, or else the
 * first one that was skipped.
 */
export function nextLessonOf(
  course: readonly CourseLesson[],
  { lessons, last }: CourseProgress,
): NextLesson | undefined {
  const isDone = ({ name }: CourseLesson): boolean => lessons[name]?.done === true;
  const unfinished =
    course.find(({ name }) => name === last) ??
    course[course.findLastIndex(isDone) + 1] ??
    course.find((lesson) => !isDone(lesson));
  if (unfinished === undefined) return course[0] && { lesson: course[0], action: 'review' };
  const hasStarted = course.some(({ name }) => name in lessons);
  return { lesson: unfinished, action: hasStarted ? 'resume' : 'start' };
}
