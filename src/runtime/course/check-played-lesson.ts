/** The checks that a lesson file must pass, both on the command line and in the page. */

import { rehearseLesson } from '#runtime/course/rehearse-lesson.ts';
import { checkRules } from '#runtime/lessons/check-lesson.ts';
import { checkGuided } from '#runtime/lessons/guided/check-guided.ts';
import type { Lesson, LessonError } from '#runtime/lessons/lesson.ts';
import type { PlayedLesson } from '#runtime/lessons/played-lesson.ts';

/** Returns the errors that a run of the lesson's own commands does not show. */
export const checkPlayedLesson = async (
  lesson: Lesson,
  played: PlayedLesson,
): Promise<readonly LessonError[]> => [
  ...checkRules(lesson, played),
  ...checkGuided(lesson, played),
  ...(await rehearseLesson(lesson)),
];
