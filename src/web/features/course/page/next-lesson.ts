import type { CourseLesson } from '#protocol/course/catalog.ts';
import type { CourseProgress } from '#web/store/saved/course-progress.ts';

export interface NextLesson {
  readonly lesson: CourseLesson;
  readonly action: 'start' | 'resume' | 'review';
}

/** Returns the saved step of a lesson. The lesson may have become shorter since. */
export const savedStepOf = ({ name, stepCount }: CourseLesson, progress: CourseProgress): number =>
  Math.min(progress.lessons[name]?.stepIndex ?? 0, stepCount - 1);

/**
 * Suggests the lesson in progress, or else the first unfinished one. After a shorter path, that is
 * the first lesson that the shorter path left out.
 */
export function nextLessonOf(
  path: readonly CourseLesson[],
  { lessons, last }: CourseProgress,
): NextLesson | undefined {
  const unfinished =
    path.find(({ name }) => name === last) ?? path.find(({ name }) => lessons[name]?.done !== true);
  if (unfinished === undefined) return path[0] && { lesson: path[0], action: 'review' };
  const hasStarted = path.some(({ name }) => name in lessons);
  return { lesson: unfinished, action: hasStarted ? 'resume' : 'start' };
}
