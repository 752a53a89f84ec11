import type { CourseLesson } from '#protocol/course/catalog.ts';
import type { CourseProgress } from '#web/store/saved/course-progress.ts';
import { firstOpenStep, hasTaken, NOT_STARTED } from '#web/store/saved/lesson-progress.ts';

export interface NextLesson {
  readonly lesson: CourseLesson;
  readonly action: 'start' | 'resume' | 'review';
}

/** Returns the step to continue with: the furthest, or after the last, the first one left out. */
export function savedStepOf({ name, stepCount }: CourseLesson, progress: CourseProgress): number {
  const saved = progress.lessons[name] ?? NOT_STARTED;
  const open = hasTaken(saved, stepCount - 1) ? firstOpenStep(saved, stepCount) : undefined;
  // The lesson may have become shorter since.
  return open ?? Math.min(saved.stepIndex, stepCount - 1);
}

/**
 * Suggests the lesson in progress, or else the first unfinished one. After a shorter path, that is
 * the first lesson that the shorter path left out.
 */
export function nextLessonOf(
  path: readonly CourseLesson[],
  { lessons, last }: CourseProgress,
): NextLesson | undefined {
  const open = path.filter(({ name }) => lessons[name]?.done !== true);
  // A visit to a lesson outside the path has replaced the last one.
  const begun = last === undefined ? undefined : open.findLast(({ name }) => name in lessons);
  const unfinished = path.find(({ name }) => name === last) ?? begun ?? open[0];
  if (unfinished === undefined) return path[0] && { lesson: path[0], action: 'review' };
  const hasStarted = path.some(({ name }) => name in lessons);
  return { lesson: unfinished, action: hasStarted ? 'resume' : 'start' };
}
