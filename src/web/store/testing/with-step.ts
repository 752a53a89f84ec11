import { withLessonRecord, type CourseProgress } from '#web/store/saved/course-progress.ts';

/** Returns the progress of a learner who has reached a step in order, or finished the lesson. */
export const withStep = (
  progress: CourseProgress,
  name: string,
  stepIndex: number,
  done = false,
): CourseProgress => withLessonRecord(progress, name, { stepIndex: done ? 0 : stepIndex, done });
