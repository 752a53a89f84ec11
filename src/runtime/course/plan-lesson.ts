/** Plays a lesson beside the present run, in this thread and in turns, so that the page goes on meanwhile. */

import type { ReplayEnvironment } from '#runtime/time-travel/replay/replica.ts';
import type { Lesson } from '#runtime/lessons/lesson.ts';
import { playLesson } from '#runtime/lessons/play-lesson.ts';
import type { Done, PlayedLesson } from '#runtime/lessons/played-lesson.ts';
import { InProcessHost } from '#sim/hosts/in-process-host.ts';
import { supplyFor } from '#sim/scenario/driver.ts';

/** Wall µs of play after which others get their turn. */
const TURN_MICROS = 20_000;
/** Instants that a lesson may take: more than an hour of a quiet cluster. */
const STEPS_MAX = 400_000;

/** What comes out of a lesson in which some beats were done another way. */
export async function planLesson(
  lesson: Lesson,
  done: readonly Done[],
  environment: ReplayEnvironment,
): Promise<PlayedLesson> {
  const host = new InProcessHost(environment.memberKind);
  const steps = playLesson(lesson, { programs: environment.programs, done });
  let turn = environment.now();
  let instants = 0;
  for (let next = steps.next(); ; next = steps.next(supplyFor(next.value, host))) {
    if (next.done === true) return next.value;
    if (next.value.type !== 'work') continue;
    if (++instants > STEPS_MAX)
      return {
        beats: [],
        problem: { type: 'error', line: 1, message: 'the lesson takes too long to play' },
      };
    if (environment.now() - turn < TURN_MICROS) continue;
    await new Promise<void>((resolve) => environment.after(0, resolve));
    turn = environment.now();
  }
}
