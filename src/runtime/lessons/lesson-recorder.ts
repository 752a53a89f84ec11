/** Observes a lesson's scenario as it runs and records the result of each lesson step. */

import type { ViolationMonitor } from '#analysis/checker/live/violation-monitor.ts';
import type { ResponseRecorder } from '#runtime/lessons/response-recorder.ts';
import {
  isGuided,
  lessonError,
  type QuestionStep,
  type LessonStep,
  type Lesson,
  type LessonError,
  type StepGuide,
} from '#runtime/lessons/lesson.ts';
import type { PlayedStep, PlayedLesson, StepFrame } from '#runtime/lessons/played-lesson.ts';
import { Grader, type GradedChoice } from '#runtime/lessons/grader.ts';
import {
  createConditionTracker,
  type ConditionTracker,
} from '#runtime/lessons/condition-tracker.ts';
import type { DriverGenerator } from '#sim/hosts/driver-requests.ts';
import type { StepBatch, Simulator } from '#sim/simulator/simulator.ts';
import { absentHighlights, BusyRecorder } from '#runtime/lessons/guided/step-observer.ts';
import { meetsTextGoal } from '#runtime/lessons/guided/text-goal.ts';
import { TranscriptRecorder } from '#runtime/lessons/guided/transcript-recorder.ts';
import type { LessonHighlight } from '#protocol/lesson-picture.ts';
import { LabelRecorder } from '#runtime/lessons/label-recorder.ts';

/** State tracked for the lesson step in progress. */
interface ActiveLessonStep {
  readonly step: LessonStep;
  readonly from: number;
  /** Number of commands sent to the cluster before this step. */
  readonly before: number;
  readonly grader: Grader | undefined;
  readonly goal: ConditionTracker | undefined;
  readonly never: ConditionTracker | undefined;
  readonly guided: { readonly start: StepFrame; readonly busy: BusyRecorder } | undefined;
}

export interface LessonRecorderOptions {
  /**
   * Whether the run must match everything the lesson states. False when a Raft rule is deliberately
   * broken.
   */
  readonly isStrict: boolean;
  readonly heard: ResponseRecorder;
  /** The client of commands that do not name one. */
  readonly client: string;
  /** Returns whether a step's commands are the learner's, and need not match the lesson. */
  readonly isLearnerStep: (step: number) => boolean;
  readonly onStep: ((step: PlayedStep) => void) | undefined;
}

const NO_CLUSTER = 'play new must come before the first step';

/** Mutable. Owned by the code that runs the lesson. */
export class LessonRecorder {
  readonly #lesson: Lesson;
  readonly #lines: readonly string[];
  readonly #violations: ViolationMonitor;
  readonly #setting: LessonRecorderOptions;
  readonly #steps: PlayedStep[] = [];
  #problem: LessonError | undefined;
  /** The current lesson step, or undefined during a hidden section. */
  #watched: ActiveLessonStep | undefined;
  /**
   * Watchers for `moment:` conditions, keyed by line. They run in every cluster because a step may
   * refer to an earlier moment.
   */
  #moments = new Map<number, ConditionTracker>();
  #cluster = -1;
  #sim: Simulator | undefined;
  #transcript: TranscriptRecorder | undefined;
  #labels: LabelRecorder | undefined;
  #line = 0;
  /** Number of commands in the current hidden section, including the current one. */
  #unseen = 0;

  constructor(lesson: Lesson, violations: ViolationMonitor, setting: LessonRecorderOptions) {
    this.#lesson = lesson;
    this.#lines = lesson.script.split('\n');
    this.#violations = violations;
    this.#setting = setting;
  }

  get played(): PlayedLesson {
    return { steps: this.#steps, problem: this.#problem };
  }

  fail(found: LessonError): void {
    this.#problem ??= found;
  }

  /** Called when a new cluster starts. */
  begun(sim: Simulator): void {
    if (this.#watched !== undefined || this.#unseen !== 1)
      this.fail(
        lessonError(
          this.#line,
          'a new cluster starts between two steps: add a --- line right before play new',
        ),
      );
    this.#violations.begun(sim);
    this.#cluster++;
    this.#moments = new Map();
    this.#sim = sim;
    const labels = this.#lesson.steps.flatMap((step) => step.labels);
    if (labels.length > 0) this.#labels = new LabelRecorder(labels, this.#violations.names);
    if (isGuided(this.#lesson) || this.#lesson.picture !== undefined)
      this.#transcript = new TranscriptRecorder(this.#setting.client, this.#lines);
  }

  /** The index of the current step, or undefined during a hidden section. */
  get step(): number | undefined {
    return this.#watched && this.#steps.length;
  }

  /** Called when a command prints. */
  hear(client: string, isError: boolean, text: string): void {
    this.#setting.heard.hear(client, isError, text);
    this.#transcript?.hear(client, { at: this.#sim?.now ?? 0, text, isError }, this.step);
  }

  /** Called before a line runs. */
  *line(line: number, sim: Simulator | undefined): DriverGenerator<void> {
    this.#line = line;
    if (this.#lesson.separators.includes(line) && sim !== undefined) {
      yield* this.#close(sim);
      this.#unseen = 0;
    }
    const index = this.#steps.length + (this.#watched === undefined ? 0 : 1);
    const step = this.#lesson.steps[index];
    if (step !== undefined && line === step.line) {
      if (sim === undefined) this.fail(lessonError(line, NO_CLUSTER));
      else {
        yield* this.#close(sim);
        yield* this.#open(step, sim);
      }
    }
    this.#setting.heard.line(this.#lines[line - 1] ?? '');
    this.#transcript?.line(line, sim?.now ?? 0, this.step);
    if (this.#watched === undefined && !/^\s*(#|$)/.test(this.#lines[line - 1] ?? ''))
      this.#unseen++;
  }

  /** Returns whether the current step is a task that has reached its goal. */
  isGoalMet(): boolean {
    if (this.#watched === undefined) return false;
    const { step, goal, never, from } = this.#watched;
    if (step.type !== 'do' || goal?.hasHeld === false || never?.hasHeld === true) return false;
    return (
      step.textGoal === undefined ||
      meetsTextGoal(step.textGoal, this.#transcript?.ranIn(this.#steps.length, from) ?? [])
    );
  }

  #frame(guide: StepGuide, highlights: readonly LessonHighlight[], sim: Simulator): StepFrame {
    const transcript = this.#transcript?.entries(this.#steps.length) ?? [];
    return { transcript, absent: absentHighlights(highlights, guide, sim, transcript) };
  }

  *#open(step: LessonStep, sim: Simulator): DriverGenerator<void> {
    let grader: Grader | undefined;
    let goal: ConditionTracker | undefined;
    if (step.type === 'predict') {
      const begun = Grader.begin(step, sim, this.#violations.names);
      if (!(begun instanceof Grader)) return this.fail(begun);
      grader = begun;
    }
    if (step.type === 'do' && step.goal !== undefined) {
      const watch = createConditionTracker(step.goal.text, sim, this.#violations.names);
      if (typeof watch === 'string') return this.fail(lessonError(step.goal.line, watch));
      if (yield* watch.holds(sim))
        return this.fail(lessonError(step.goal.line, 'this goal is already met'));
      goal = watch;
    }
    let never: ConditionTracker | undefined;
    if (step.type === 'do' && step.never !== undefined) {
      const watch = createConditionTracker(step.never.text, sim, this.#violations.names);
      if (typeof watch === 'string') return this.fail(lessonError(step.never.line, watch));
      never = watch;
    }
    this.#setting.heard.take();
    const { guide } = step;
    const guided = guide && {
      start: this.#frame(guide, guide.highlights, sim),
      busy: new BusyRecorder(),
    };
    guided?.busy.observe(sim);
    this.#watched = { step, from: sim.now, before: sim.commandCount, grader, goal, never, guided };
  }

  /** Called after each simulation step. */
  *instant({ work }: StepBatch, sim: Simulator): DriverGenerator<void> {
    const actors = work.map(({ actor }) => actor);
    this.#violations.played(sim, actors);
    for (const { moment } of this.#lesson.steps) {
      if (moment === undefined) continue;
      const known =
        this.#moments.get(moment.line) ??
        createConditionTracker(moment.text, sim, this.#violations.names);
      // The member it names belongs to a different cluster in this lesson.
      if (typeof known === 'string') continue;
      this.#moments.set(moment.line, known);
      yield* known.played(sim, actors);
    }
    if (this.#labels !== undefined) yield* this.#labels.played(sim, actors);
    const { grader, goal, never, guided } = this.#watched ?? {};
    guided?.busy.observe(sim);
    if (grader !== undefined) yield* grader.played(sim, actors);
    if (goal !== undefined) yield* goal.played(sim, actors);
    if (never !== undefined) yield* never.played(sim, actors);
  }

  *#close(sim: Simulator): DriverGenerator<void> {
    if (this.#watched === undefined) return;
    const { step, from, before, grader, never, guided } = this.#watched;
    const [isGoalMet, { guide }] = [this.isGoalMet(), step];
    this.#watched = undefined;
    const moment = step.moment && this.#moments.get(step.moment.line)?.timeFrom(from);
    const choices = grader === undefined ? [] : yield* grader.judge(sim);
    const played = {
      cluster: this.#cluster,
      from,
      to: sim.now,
      spec: sim.spec(),
      before,
      choices,
      moment,
      labels: this.#labels?.reached ?? [],
      heard: this.#setting.heard.take(),
      // Squares hide the entries' contents, so the writes behind them would only distract.
      transcript:
        this.#lesson.picture?.details.includes('squares') === false
          ? this.#transcript?.allEntries()
          : undefined,
      isGoalMet,
      isRuledOut: never?.hasHeld === true,
      guided: guide &&
        guided && {
          start: guided.start,
          end: this.#frame(guide, guide.highlightsAfter, sim),
          busy: guided.busy.spansUntil(sim.now),
        },
    };
    this.#steps.push(played);
    this.#setting.onStep?.(played);
    if (!this.#setting.isStrict) return;
    if (step.type === 'predict') this.#checkOneCorrect(step, choices);
    yield* this.#checkClaims(step, sim);
    if (this.#setting.isLearnerStep(this.#steps.length - 1)) return;
    if (step.type === 'do' && !isGoalMet)
      this.fail(
        lessonError(
          step.goal?.line ?? step.line,
          'the commands of this step do not reach its goal',
        ),
      );
    if (step.moment !== undefined && moment === undefined)
      this.fail(lessonError(step.moment.line, 'this moment is never reached'));
    const untrue = step.labels.find((label) => this.#labels?.isWaiting(label));
    if (untrue !== undefined) this.fail(lessonError(untrue.when.line, 'this label is never true'));
  }

  *#checkClaims({ checks }: LessonStep, sim: Simulator): DriverGenerator<void> {
    for (const { text, line } of checks) {
      const claim = createConditionTracker(text, sim, this.#violations.names);
      if (typeof claim === 'string') this.fail(lessonError(line, claim));
      else if (!(yield* claim.holds(sim)))
        this.fail(lessonError(line, `this is not true: ${text}`));
    }
  }

  /** Checks that exactly one answer is correct. */
  #checkOneCorrect(step: QuestionStep, choices: readonly GradedChoice[]): void {
    const right = choices.filter(({ isTrue }) => isTrue).map(({ name }) => name);
    if (right.length === 1) return;
    const found =
      right.length === 0
        ? 'no answer is true'
        : `${right.length} answers are true: ${right.join(', ')}`;
    this.fail(lessonError(step.line, `${found}. Exactly one must be true`));
  }

  /** Called when the script ends or fails. */
  *end(sim: Simulator): DriverGenerator<void> {
    if (this.#watched === undefined) this.fail(lessonError(this.#line, NO_CLUSTER));
    yield* this.#close(sim);
  }
}
