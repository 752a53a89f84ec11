/**
 * Runs a lesson to completion and records each step's run, correct answers and moment. The UI
 * replays the same commands at the same times, so the user sees exactly what was graded here.
 */

import { ViolationMonitor } from '#analysis/checker/live/violation-monitor.ts';
import { elementAt } from '#base/assert.ts';
import { simTime } from '#base/brand.ts';
import type { ProgramRegistry } from '#terminal/program.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import { fromUtf8 } from '#base/bytes.ts';
import { LessonRecorder } from '#runtime/lessons/lesson-recorder.ts';
import { ResponseRecorder } from '#runtime/lessons/response-recorder.ts';
import { lessonError, mistakeAt, type Lesson, type LessonError } from '#runtime/lessons/lesson.ts';
import type { LearnerSolution, PlayedLesson, PlayedStep } from '#runtime/lessons/played-lesson.ts';
import { playScenario } from '#sim/scenario/scenario.ts';
import type { ScenarioFailure, ScenarioSetup } from '#sim/scenario/setup.ts';
import {
  playBefore,
  playNext,
  type DriverGenerator,
  type DriverResponse,
} from '#sim/hosts/driver-requests.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { AttemptSettler } from '#runtime/lessons/guided/attempt-settler.ts';
import type { AttemptLimits } from '#runtime/lessons/guided/attempt.ts';

/** The client that runs lesson commands, representing the learner. */
export const LESSON_CLIENT = 'you';

export interface LessonSetup extends Pick<ScenarioSetup, 'firstProcess'> {
  readonly programs: ProgramRegistry;
  /** Raft rules to break deliberately in the lesson's clusters. */
  readonly broken?: readonly BrokenRule[];
  /** The learner's solutions, at most one per step, in step order. */
  readonly done?: readonly LearnerSolution[];
  /** Set if the commands of the last step are a learner's attempt at a guided task. */
  readonly attempt?: AttemptLimits;
  /** Whether an unknown command is an error. By default it is, unless a learner took part. */
  readonly rejectsUnknown?: boolean;
  /** Receives each step as soon as it has ended. */
  readonly onStep?: (step: PlayedStep) => void;
  /** Receives the number of each script line before it runs. */
  readonly onLine?: (line: number) => void;
  /** Receives the cluster after each simulation step. */
  readonly onInstant?: (sim: Simulator) => void;
  /** Receives terminal output. */
  readonly print?: (text: string) => void;
}

/** Runs a lesson to the end or to the first error. */
export function* playLesson(lesson: Lesson, setup: LessonSetup): DriverGenerator<PlayedLesson> {
  const violations = new ViolationMonitor();
  const { programs, broken = [], done = [], attempt, print = () => undefined } = setup;
  const { rejectsUnknown = attempt === undefined && done.length === 0 } = setup;
  const course = new LessonRecorder(lesson, violations, {
    isStrict: broken.length === 0,
    heard: new ResponseRecorder(LESSON_CLIENT),
    client: LESSON_CLIENT,
    isLearnerStep: (step) =>
      (attempt !== undefined && step === lesson.steps.length - 1) ||
      done.some(({ stepIndex }) => stepIndex === step),
    onStep: setup.onStep,
  });
  const scenario = playScenario({
    text: lesson.script,
    programs,
    broken,
    client: LESSON_CLIENT,
    firstProcess: setup.firstProcess,
    print,
    output: (name, stderr, data) => {
      course.hear(name, stderr, fromUtf8(data));
      print(fromUtf8(data));
    },
    listener: violations.listener,
    violations: violations.names,
    unknownCommands: rejectsUnknown
      ? { expectedAt: (line) => goalOutputAt(lesson, line) }
      : undefined,
  });
  const settler = attempt && new AttemptSettler(lesson, attempt, course);
  const end = yield* runWithRecorder(scenario, { lesson, setup, course, settler });
  if (end !== undefined) {
    const { failure, sim } = end;
    if (failure !== undefined) course.fail(errorOf(lesson, failure));
    yield* course.end(sim);
  }
  return course.played;
}

function goalOutputAt({ steps }: Lesson, line: number): readonly string[] {
  const step = steps.findLast((each) => each.line < line);
  const output = step?.type === 'do' ? step.textGoal?.output : undefined;
  return (output ?? []).flat().flatMap(({ text, isWanted }) => (isWanted ? [text] : []));
}

function errorOf({ textLines }: Lesson, failure: ScenarioFailure): LessonError {
  const { line, text, message, unknownCommand: command } = failure;
  if (command === undefined) return lessonError(line, `${text}\n${message}`);
  const isAfterText = textLines.includes(line - 1);
  const error = mistakeAt(line, { type: 'unknown-command', command, isAfterText });
  return { ...error, message: error.message + message };
}

interface LessonRun {
  readonly lesson: Lesson;
  readonly setup: LessonSetup;
  readonly course: LessonRecorder;
  readonly settler: AttemptSettler | undefined;
}

/**
 * Runs a solution from the start of its step.
 * @returns the line at which the script continues
 */
function* replaySolution(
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

/** Runs the learner's part of a line, if any. Returns the line to jump to instead of this one. */
function* runLearnerPart(
  run: LessonRun,
  line: number,
  sim: Simulator,
): DriverGenerator<number | undefined> {
  const { lesson, setup, course, settler } = run;
  if (settler !== undefined) yield* runWithRecorder(settler.line(line, sim), run);
  const solution = setup.done?.find(({ stepIndex }) => lesson.steps[stepIndex]?.line === line);
  if (solution === undefined) return undefined;
  const next = yield* runWithRecorder(replaySolution(lesson, solution, sim), run);
  if (typeof next !== 'object') return next;
  course.fail(next);
  return undefined;
}

/**
 * Runs `steps` while the recorder observes them.
 * @returns undefined if the recorder reported an error first
 */
function* runWithRecorder<T>(
  steps: DriverGenerator<T>,
  run: LessonRun,
): DriverGenerator<T | undefined> {
  const { setup, course, settler } = run;
  for (let next = steps.next(); ;) {
    if (next.done === true) return next.value;
    const demand = next.value;
    let supply: DriverResponse;
    switch (demand.type) {
      case 'line': {
        const { line, sim } = demand;
        setup.onLine?.(line);
        yield* course.line(line, sim);
        if (course.played.problem !== undefined) return undefined;
        const jump = sim && (yield* runLearnerPart(run, line, sim));
        supply = { type: 'line', ...(jump !== undefined && { next: jump }) };
        break;
      }
      case 'played':
        yield* course.instant(demand.instant, demand.sim);
        settler?.played(demand.sim);
        setup.onInstant?.(demand.sim);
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
