/**
 * Plays a lesson to its end and says what came out: for each beat the run that leads to its end, which answers it made
 * true, when its moment was. The page's run gets the same commands at the same times, so what a visitor sees is what
 * was graded here.
 */

import { SeenViolations } from '#analysis/checker/live/seen-violations.ts';
import type { ProgramRegistry } from '#terminal/program.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import { fromUtf8 } from '#base/bytes.ts';
import { LessonRecorder } from '#runtime/lessons/lesson-recorder.ts';
import { ResponseRecorder } from '#runtime/lessons/response-recorder.ts';
import type { Lesson } from '#runtime/lessons/lesson.ts';
import type { Done, PlayedLesson } from '#runtime/lessons/played-lesson.ts';
import { playScenario } from '#sim/scenario/scenario.ts';
import type { Steps, DriverResponse } from '#sim/hosts/driver-requests.ts';

/** The client that the commands of lessons belong to: whoever learns. */
export const LESSON_CLIENT = 'you';

export interface LessonSetup {
  readonly programs: ProgramRegistry;
  /** Rules that its clusters break on purpose. */
  readonly broken?: readonly BrokenRule[];
  /** One for each beat at most, ascending. */
  readonly done?: readonly Done[];
  /** Shows what a terminal would. */
  readonly print?: (text: string) => void;
}

/** Plays all of it, or up to what is wrong. */
export function* playLesson(lesson: Lesson, setup: LessonSetup): Steps<PlayedLesson> {
  const violations = new SeenViolations();
  const { programs, broken = [], print = () => undefined } = setup;
  const heard = new ResponseRecorder(LESSON_CLIENT);
  const scenario = playScenario({
    text: lesson.script,
    programs,
    broken,
    client: LESSON_CLIENT,
    print,
    output: (name, stderr, data) => {
      heard.hear(name, stderr, fromUtf8(data));
      print(fromUtf8(data));
    },
    listener: violations.listener,
    violations: violations.names,
  });
  const course = new LessonRecorder(lesson, violations, {
    isStrict: broken.length === 0,
    done: setup.done ?? [],
    heard,
  });
  const end = yield* lookingOn(scenario, course);
  if (end !== undefined) {
    const { failure, sim } = end;
    if (failure !== undefined)
      course.fail({
        type: 'error',
        line: failure.line,
        message: `${failure.text}\n${failure.message}`,
      });
    yield* course.end(sim);
  }
  return course.played;
}

/** Lets a course look on while steps are played. @returns undefined if it gave up before their end */
function* lookingOn<T>(steps: Steps<T>, course: LessonRecorder): Steps<T | undefined> {
  for (let next = steps.next(); ;) {
    if (next.done === true) return next.value;
    const demand = next.value;
    let supply: DriverResponse;
    switch (demand.type) {
      case 'line':
        supply = yield* course.line(demand.line, demand.sim);
        break;
      case 'played':
        yield* course.instant(demand.instant, demand.sim);
        supply = { type: 'played' };
        break;
      case 'reset':
        course.begun(demand.sim);
        supply = yield demand;
        break;
      default:
        supply = yield demand;
    }
    if (course.played.problem !== undefined) return undefined;
    next = steps.next(supply);
  }
}
