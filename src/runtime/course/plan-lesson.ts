/**
 * Simulates a lesson alongside the current run. Runs in this thread but yields regularly, so the
 * page keeps updating.
 */

import type { ReplayEnvironment } from '#runtime/time-travel/replay/replica.ts';
import type { Lesson } from '#runtime/lessons/lesson.ts';
import { playLesson } from '#runtime/lessons/play-lesson.ts';
import type { LearnerSolution, PlayedLesson } from '#runtime/lessons/played-lesson.ts';
import { InProcessHost } from '#sim/hosts/in-process-host.ts';
import { handleDriverRequest } from '#sim/scenario/driver.ts';

/** Wall µs to simulate before yielding. */
const TURN_MICROS = 20_000;
/** Maximum simulation steps per lesson, more than an hour of an idle cluster. */
const STEPS_MAX = 400_000;

/** Simulates a lesson, using the learner's own actions for the steps in `done`. */
export async function planLesson(
  lesson: Lesson,
  done: readonly LearnerSolution[],
  environment: ReplayEnvironment,
): Promise<PlayedLesson> {
  const host = new InProcessHost(environment.memberKind);
  const steps = playLesson(lesson, { programs: environment.programs, done });
  let turn = environment.now();
  let instants = 0;
  for (let next = steps.next(); ; next = steps.next(handleDriverRequest(next.value, host))) {
    if (next.done === true) return next.value;
    if (next.value.type !== 'work') continue;
    if (++instants > STEPS_MAX)
      return {
        beats: [],
        problem: { type: 'error', line: 1, message: 'the lesson takes too long to run' },
      };
    if (environment.now() - turn < TURN_MICROS) continue;
    await new Promise<void>((resolve) => environment.after(0, resolve));
    turn = environment.now();
  }
}
