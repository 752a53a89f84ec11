/** A lecture presents a named run as if it were a lesson. Its link refers to the run by name. */

const PREFIX = 'run:';

/** Returns the lesson name for a run. It has no periods, which separate a plan's scenes. */
export const lessonNameOfRun = (run: string): string =>
  PREFIX + run.replaceAll('%', '%25').replaceAll('.', '%2E');

export const isRunLesson = (lesson: string): boolean =>
  lesson.startsWith(PREFIX) && lesson !== PREFIX;

export const runNameOf = (lesson: string): string =>
  lesson.slice(PREFIX.length).replaceAll('%2E', '.').replaceAll('%25', '%');
