/** Replays the learner's solution in place of a step's own commands. */

import { elementAt } from '#base/assert.ts';
import { simTime } from '#base/brand.ts';
import { lessonError, type Lesson, type LessonError } from '#runtime/lessons/lesson.ts';
import type { LearnerSolution } from '#runtime/lessons/played-lesson.ts';
import { playBefore, playNext, type DriverGenerator } from '#sim/hosts/driver-requests.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/**
 * Runs a solution from the start of its step.
 * @returns the line at which the script continues
 */
export function* replaySolution(
  { steps, separators, script }: Lesson,
  { stepIndex, commands, at }: LearnerSolution,
  sim: Simulator,
): DriverGenerator<number | LessonError> {
  const first = elementAt(steps, stepIndex).line;
  const known = sim.spec().commands;
  if (JSON.stringify(known) !== JSON.stringify(commands.slice(0, known.length)))
    return lessonError(first, 'the run left the lesson before this step');
  for (const timed of commands.slice(known.length)) {
    if (timed.at > sim.now) yield* playBefore(sim, simTime(timed.at));
    sim.submit(timed.command);
  }
  while ((sim.nextStepAt() ?? Infinity) <= at) yield* playNext(sim);
  if (at > sim.now) sim.advanceTo(simTime(at));
  const next = steps[stepIndex + 1]?.line ?? script.split('\n').length + 1;
  return separators.find((line) => line > first && line < next) ?? next;
}
