/**
 * Simulates a lesson alongside the current run. Runs in this thread but yields regularly, so the
 * page keeps updating.
 */

import type { ReplayEnvironment } from '#runtime/time-travel/replay/replica.ts';
import type { MoveBudget } from '#runtime/course/move-budget.ts';
import type { Lesson } from '#runtime/lessons/lesson.ts';
import { playLesson, type LessonSetup } from '#runtime/lessons/play-lesson.ts';
import type { LessonPlan, PlayedLesson, PlayedStep } from '#runtime/lessons/played-lesson.ts';
import { createFileSizeCheck } from '#runtime/memory/size-guard.ts';
import type { DriverGenerator, DriverRequest, DriverResponse } from '#sim/hosts/driver-requests.ts';
import { InProcessHost } from '#sim/hosts/in-process-host.ts';
import { handleDriverRequest, type ScenarioWatcher } from '#sim/scenario/driver.ts';

/** Wall µs to simulate before yielding. */
const TURN_MICROS = 20_000;
/** Maximum simulation steps per lesson, more than an hour of an idle cluster. */
const STEPS_MAX = 400_000;
const TOO_LONG: PlayedLesson = {
  steps: [],
  problem: { type: 'error', line: 1, message: 'the lesson takes too long to run' },
};
const TOO_LARGE: PlayedLesson = {
  steps: [],
  problem: { type: 'error', line: 1, message: 'the lesson writes too much data for a browser tab' },
};

/** The differences from a complete run of the lesson's own commands. */
interface PlanSetup extends Pick<LessonSetup, 'done' | 'attempt' | 'firstProcess'> {
  /** The simulation is abandoned once this is spent. */
  readonly budget?: MoveBudget;
}

export interface Planner {
  /** Simulates to the end of a step, or of the whole lesson. Calls must not overlap. */
  through(step: number): Promise<LessonPlan>;
}

/** Simulates a lesson only as far as it is needed. Mutable. */
export class LessonPlanner implements Planner {
  readonly #environment: ReplayEnvironment;
  readonly #handle: (request: DriverRequest) => DriverResponse;
  readonly #script: DriverGenerator<PlayedLesson>;
  readonly #budget: MoveBudget | undefined;
  readonly #steps: PlayedStep[] = [];
  #next: IteratorResult<DriverRequest, PlayedLesson>;
  #instants = 0;
  #isTooLarge = false;

  constructor(
    lesson: Lesson,
    environment: ReplayEnvironment,
    { budget, ...setup }: PlanSetup = {},
  ) {
    this.#budget = budget;
    this.#environment = environment;
    const host = new InProcessHost(environment.memberKind);
    const isTooLarge = createFileSizeCheck();
    const watcher: ScenarioWatcher = {
      due: (sim) => void (this.#isTooLarge = isTooLarge(sim, host)),
    };
    this.#handle = (request) => handleDriverRequest(request, host, watcher);
    this.#script = playLesson(lesson, {
      ...setup,
      programs: environment.programs,
      onStep: (step) => void this.#steps.push(step),
      onLine: (line) => budget?.line(line),
    });
    this.#next = this.#script.next();
  }

  async through(step = Infinity): Promise<PlayedLesson> {
    let turn = this.#environment.now();
    while (this.#next.done !== true) {
      if (this.#steps.length > step) return { steps: [...this.#steps], problem: undefined };
      const request = this.#next.value;
      if (request.type === 'work' && ++this.#instants > STEPS_MAX) return TOO_LONG;
      if (this.#budget?.isSpent === true) return TOO_LONG;
      if (this.#isTooLarge) return TOO_LARGE;
      // A busy shell loop only lets time pass, so it can go a long way without any work request.
      const mayYield = request.type === 'work' || this.#budget !== undefined;
      if (mayYield && this.#environment.now() - turn >= TURN_MICROS) {
        await new Promise<void>((resolve) => this.#environment.after(0, resolve));
        turn = this.#environment.now();
      }
      this.#advance(request);
    }
    return this.#next.value;
  }

  #advance(request: DriverRequest): void {
    const start = this.#budget && this.#environment.now();
    this.#next = this.#script.next(this.#handle(request));
    if (start !== undefined && this.#next.done !== true)
      this.#budget?.charge(this.#next.value, this.#environment.now() - start);
  }
}

export const planLesson = (
  lesson: Lesson,
  environment: ReplayEnvironment,
  setup?: PlanSetup,
): Promise<PlayedLesson> => new LessonPlanner(lesson, environment, setup).through();
