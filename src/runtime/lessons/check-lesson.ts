/** A lesson played on members that answer at once, and all that can be wrong with it. */

import type { Lesson, LessonProblem } from '#runtime/lessons/lesson.ts';
import { playLesson, type LessonSetup } from '#runtime/lessons/play-lesson.ts';
import type { PlayedStep, PlayedLesson } from '#runtime/lessons/played-lesson.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { supplyFor } from '#sim/scenario/driver.ts';

/** Plays it to its end. */
export function playLessonSync(
  lesson: Lesson,
  setup: Omit<LessonSetup, 'programs'> = {},
): PlayedLesson {
  const host = createEtcdHost();
  const steps = playLesson(lesson, { programs: PROGRAMS, ...setup });
  for (let next = steps.next(); ; next = steps.next(supplyFor(next.value, host)))
    if (next.done === true) return next.value;
}

/** Names of the true answers of a question. */
export const rightOf = (beat: PlayedStep | undefined): readonly string[] =>
  beat?.choices.filter(({ isTrue }) => isTrue).map(({ name }) => name) ?? [];

/** Questions whose answer stays the same though the rule is broken that they name. */
export function checkRules(lesson: Lesson, played: PlayedLesson): readonly LessonProblem[] {
  return lesson.beats.flatMap((beat, i) => {
    if (beat.type !== 'predict' || beat.rule === undefined) return [];
    const broken = playLessonSync(lesson, { broken: [beat.rule] }).beats[i];
    if (broken !== undefined && rightOf(broken).join() !== rightOf(played.beats[i]).join())
      return [];
    const found =
      broken === undefined
        ? 'the lesson does not come to this question'
        : 'the same answer is true';
    return [{ type: 'error', line: beat.line, message: `with ${beat.rule} broken ${found}` }];
  });
}
