/** Lets time pass after a learner's moves, and abandons an attempt that does not finish. */

import { SETTLE_LINE, type AttemptLimits } from '#runtime/lessons/guided/attempt.ts';
import { lessonError, type Lesson } from '#runtime/lessons/lesson.ts';
import type { LessonRecorder } from '#runtime/lessons/lesson-recorder.ts';
import { playNext, type DriverGenerator } from '#sim/hosts/driver-requests.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

export const ENDLESS = 'the command does not finish';

/** A candidate counts its own vote once it is on disk. Until then, the picture shows no votes. */
const isSavingOwnVote = ({ core }: Simulator): boolean =>
  core.slots.some(
    ({ life, status }) => life === 'up' && status?.role === 'candidate' && status.saving !== 0,
  );

/** Mutable. One per run of a lesson whose last step is an attempt. */
export class AttemptSettler {
  readonly #lines: readonly string[];
  readonly #step: number;
  readonly #limits: AttemptLimits;
  readonly #recorder: LessonRecorder;
  #line = 0;

  constructor(lesson: Lesson, limits: AttemptLimits, recorder: LessonRecorder) {
    this.#lines = lesson.script.split('\n');
    this.#step = lesson.steps.length - 1;
    this.#limits = limits;
    this.#recorder = recorder;
  }

  /** Called before a line runs. At a settle line, waits for the goal up to the limit. */
  *line(line: number, sim: Simulator): DriverGenerator<void> {
    this.#line = line;
    if (this.#recorder.step !== this.#step || this.#lines[line - 1] !== SETTLE_LINE) return;
    const end = sim.now + this.#limits.settle;
    const isSettled = (): boolean => this.#recorder.isGoalMet() && !isSavingOwnVote(sim);
    while (!isSettled() && (sim.nextStepAt() ?? Infinity) <= end) yield* playNext(sim);
  }

  /** Called after each simulation step. */
  played(sim: Simulator): void {
    if (this.#recorder.step === this.#step && sim.now > this.#limits.deadline)
      this.#recorder.fail(lessonError(this.#line, ENDLESS));
  }
}
