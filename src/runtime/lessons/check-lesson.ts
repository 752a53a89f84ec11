/** Runs a lesson on in-process members and validates it. */

import type { Lesson, LessonError } from '#runtime/lessons/lesson.ts';
import { playLesson, type LessonSetup } from '#runtime/lessons/play-lesson.ts';
import type { PlayedStep, PlayedLesson } from '#runtime/lessons/played-lesson.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { handleDriverRequest } from '#sim/scenario/driver.ts';

/** Runs a lesson to completion. */
export function playLessonSync(
  lesson: Lesson,
  setup: Omit<LessonSetup, 'programs'> = {},
): PlayedLesson {
  const host = createEtcdHost();
  const steps = playLesson(lesson, { programs: PROGRAMS, ...setup });
  for (let next = steps.next(); ; next = steps.next(handleDriverRequest(next.value, host)))
    if (next.done === true) return next.value;
}

/** Returns the names of a question's correct answers. */
export const correctAnswersOf = (step: PlayedStep | undefined): readonly string[] =>
  step?.choices.filter(({ isTrue }) => isTrue).map(({ name }) => name) ?? [];

/** Reports questions whose answer does not change when the Raft rule they name is broken. */
export function checkRules(lesson: Lesson, played: PlayedLesson): readonly LessonError[] {
  return lesson.steps.flatMap((step, i) => {
    if (step.type !== 'predict' || step.rule === undefined) return [];
    const broken = playLessonSync(lesson, { broken: [step.rule] }).steps[i];
    if (
      broken !== undefined &&
      correctAnswersOf(broken).join() !== correctAnswersOf(played.steps[i]).join()
    )
      return [];
    const found =
      broken === undefined ? 'the lesson never reaches this question' : 'the same answer is true';
    return [{ type: 'error', line: step.line, message: `with ${step.rule} broken ${found}` }];
  });
}
