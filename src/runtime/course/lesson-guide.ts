/**
 * Drives the page's run through a lesson. The lesson is simulated in advance, so the live run gets
 * the same commands at the same times and pauses at the end of each step.
 *
 * The subclasses for guided and unguided lessons decide how the learner's actions are handled.
 */

import { elementAt } from '#base/assert.ts';
import type { Session } from '#runtime/controller/session.ts';
import { Takeover } from '#runtime/takeover/takeover.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { LiveTask } from '#runtime/course/live-task.ts';
import type { Planner } from '#runtime/course/plan-lesson.ts';
import { releaseSession, type StepGuide } from '#runtime/course/step-guide.ts';
import type { Lesson, LessonStep } from '#runtime/lessons/lesson.ts';
import {
  chooseAnswer,
  enterLessonStep,
  finishLessonStep,
  lessonViewOf,
  type LessonState,
} from '#runtime/lessons/lesson-state.ts';
import { playedStepOf, type PlayedStep, type LessonPlan } from '#runtime/lessons/played-lesson.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import type { AnimationCommand } from '#protocol/lesson-animation.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { isCourseLesson } from '#protocol/course/outline.ts';
import type { RunOrigin } from '#protocol/saved-runs.ts';

const isSame = (a: readonly TimedCommand[], b: readonly TimedCommand[]): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

const NOT_PLAYED: LessonPlan = { steps: [], problem: undefined };

/** A step of a lesson as it runs without learner actions. */
export interface PlannedStep {
  readonly name: string;
  readonly lesson: Lesson;
  readonly model: LessonPlan;
  readonly stepIndex: number;
}

/** Mutable; one per open lesson, owned by the session. */
export abstract class LessonGuide implements StepGuide {
  protected readonly session: Session;
  readonly #name: string;
  protected readonly lesson: Lesson;
  readonly #planner: Planner;
  /** The lesson as it runs without learner actions, at least for the current step. */
  protected model = NOT_PLAYED;
  protected state: LessonState;
  /** The run being guided. A run that replaces it does not belong to the lesson. */
  #run: LiveRun | undefined;
  #liveTask: LiveTask | undefined;
  #isWatchingGoal = false;
  #isAnew = false;

  /** @param name the lesson's name in the course, or empty for an imported file */
  constructor(session: Session, name: string, lesson: Lesson, planner: Planner) {
    this.session = session;
    this.#name = name;
    this.lesson = lesson;
    this.#planner = planner;
    this.state = enterLessonStep(lesson, 0);
  }

  get view(): LessonView {
    return {
      ...lessonViewOf(this.#name, this.lesson, this.plan, this.state, this.#isAnew),
      lost: this.#liveTask?.lost ?? [],
      ways: this.#liveTask?.ways,
    };
  }

  get plannedStep(): PlannedStep {
    const { lesson, model, state } = this;
    return { name: this.#name, lesson, model, stepIndex: state.stepIndex };
  }

  get hasLearnerCommands(): boolean {
    return this.departedAt !== undefined;
  }

  get isExperiment(): boolean {
    return false;
  }

  get origin(): RunOrigin {
    const isLesson = this.#name === '' || isCourseLesson(this.#name);
    return { type: isLesson ? 'lesson' : 'example', title: this.lesson.title };
  }

  /** The time from which the run's commands differ from the lesson's, if they do. */
  protected get departedAt(): number | undefined {
    const commands = this.#run?.sim.spec().commands ?? [];
    const planned = this.model.steps[this.state.stepIndex]?.spec.commands ?? [];
    const first = commands.findIndex((each, i) => !isSame([each], planned.slice(i, i + 1)));
    if (first === -1) return undefined;
    return Math.min(elementAt(commands, first).at, planned[first]?.at ?? Infinity);
  }

  protected get step(): LessonStep {
    return elementAt(this.lesson.steps, this.state.stepIndex);
  }

  /** The lesson as it runs with the learner's merged actions. */
  protected get plan(): LessonPlan {
    return this.model;
  }

  /** Whether the learner may have changed the cluster in the current step. */
  protected abstract get mayHaveActed(): boolean;

  /** The current step as it is being played. */
  protected get playedStep(): PlayedStep {
    return playedStepOf(this.plan, this.state.stepIndex);
  }

  /** Goes to a lesson step in the lesson's own cluster. */
  async begin(stepIndex: number, isAnew = false): Promise<void> {
    this.session.playback.until = undefined;
    this.#isAnew = isAnew;
    await this.select(Math.min(Math.max(0, stepIndex), this.lesson.steps.length - 1));
    await this.#openAtStart();
    await this.#enter();
  }

  /** Makes a step the current one, once it has been simulated. */
  protected abstract select(step: number): Promise<void>;

  protected async simulateThrough(step: number): Promise<void> {
    this.model = await this.#planner.through(step);
    const { problem } = this.model;
    if (problem !== undefined) throw new Error(`line ${problem.line}: ${problem.message}`);
  }

  protected enterState(step: number): void {
    this.state = enterLessonStep(this.lesson, step);
  }

  async #openAtStart(): Promise<void> {
    const { spec, before, from } = this.playedStep;
    this.#run = await this.session.runs.openAt(
      { ...spec, commands: spec.commands.slice(0, before) },
      from,
    );
  }

  /** Sets up the current lesson step. The run must be at the step's start time. */
  async #enter(): Promise<void> {
    const [step, run, { playback }] = [this.step, this.#run, this.session];
    playback.inLesson = true;
    playback.delayMicros = 0;
    playback.tempo = undefined;
    playback.pace =
      step.pace === undefined ? { type: 'adaptive' } : { type: 'fixed', rate: step.pace };
    this.session.handBack();
    this.#liveTask = undefined;
    // An example's summary discusses the step before it.
    const isSummary = step.type === 'understand' && step.guide === undefined;
    const discussed = isSummary ? this.plan.steps[this.state.stepIndex - 1] : undefined;
    this.session.updates.overwrittenSince = (discussed ?? this.playedStep).from + 1;
    if (step.type === 'do' && step.goal && step.actions.length === 0 && run !== undefined) {
      const model = playedStepOf(this.model, this.state.stepIndex);
      this.#liveTask = new LiveTask(step.goal, model, () => this.#run?.violations ?? []);
      if (step.keepsData) await this.#liveTask.keepData(run);
      if (step.takes !== undefined) Takeover.begin(this.session, run, step.takes);
      this.session.resume(run);
    }
    this.#isWatchingGoal = this.#liveTask !== undefined;
    if (this.state.phase === 'playing') await this.play();
    this.publish();
  }

  protected publish(): void {
    this.session.updates.lesson = this.view;
  }

  /**
   * Runs to the end of the lesson step using its planned commands.
   * @param after an earlier move in the same step, which has already played
   */
  protected async play(after?: PlayedStep): Promise<void> {
    const { spec, before, to } = this.playedStep;
    const { playback } = this.session;
    // After a rewind, the learner's later commands would be in the way.
    if (this.#run?.sim.hasFutureCommands === true) {
      this.#isAnew = true;
      if (after === undefined) await this.#openAtStart();
      else this.#run = await this.session.runs.openAt(after.spec, after.to);
    }
    this.#run?.sim.scheduleTentative(spec.commands.slice(after?.spec.commands.length ?? before));
    playback.until = to;
    if (this.#run !== undefined) this.session.resume(this.#run);
    await this.passed();
  }

  /** Restarts the run at a time in the step, with the rest of the step's commands still to come. */
  protected async reopenAt(time: number): Promise<LiveRun> {
    const { spec } = this.playedStep;
    const commands = spec.commands.filter(({ at }) => at <= time);
    this.#run = await this.session.runs.openAt({ ...spec, commands }, time);
    this.#run.sim.scheduleTentative(spec.commands.slice(commands.length));
    return this.#run;
  }

  /** Finishes the lesson step if time has reached its end. */
  async passed(): Promise<void> {
    const { playback } = this.session;
    const run = this.#run;
    if (
      run === undefined ||
      run !== this.session.run ||
      playback.until === undefined ||
      run.playhead < playback.until
    )
      return;
    if ((run.sim.nextStepAt() ?? Infinity) <= playback.until) return;
    playback.until = undefined;
    // A background script may have submitted its next command just as the step ended.
    run.sim.confirmTentative();
    this.session.halt(run);
    run.savePosition();
    if (this.#hasDiverged(run, this.playedStep) && !(await this.mergeLearnerActions(run)))
      await this.showEnd();
    this.state = this.stateAtEnd();
    this.publish();
  }

  /** Returns the state once the current step has played. */
  protected stateAtEnd(): LessonState {
    return finishLessonStep(this.state);
  }

  /** Checks the goal after a simulation step. Returns whether to pause there. */
  async played(run: LiveRun): Promise<boolean> {
    const task = this.#liveTask;
    if (task === undefined || !this.#isWatchingGoal || run !== this.#run) return false;
    const [{ lost }, before] = [task, this.state];
    if (this.failsTask(run)) this.state = { ...before, phase: 'mistake' };
    else {
      await task.played(run);
      if (task.isReached && before.phase === 'doing') this.state = finishLessonStep(before);
    }
    if (this.state !== before || task.lost !== lost) this.publish();
    if (this.state.phase !== 'mistake' && !task.isSettled(run)) return false;
    this.#isWatchingGoal = false;
    this.session.halt(run);
    return true;
  }

  /** Returns whether the learner has failed the live task. By default, they can keep trying. */
  protected failsTask(_run: LiveRun): boolean {
    return false;
  }

  moved(from: LiveRun, to: LiveRun): void {
    if (from === this.#run) this.#run = to;
  }

  /** Returns whether the run differs from the end of a planned step. */
  #hasDiverged(run: LiveRun, { spec, to }: PlayedStep): boolean {
    return (
      run !== this.session.run ||
      Math.floor(run.playhead) !== to ||
      !isSame(run.sim.spec().commands, spec.commands)
    );
  }

  /** Returns whether the learner's actions could be merged into the lesson. By default, never. */
  protected mergeLearnerActions(_run: LiveRun): Promise<boolean> {
    return Promise.resolve(false);
  }

  /** Switches to the lesson's own cluster at the end of the step. */
  protected async showEnd(): Promise<void> {
    this.#isAnew = true;
    this.#run = await this.session.runs.openAt(this.playedStep.spec, this.playedStep.to);
  }

  /** Answers the current question. */
  async choose(name: string): Promise<void> {
    const next = chooseAnswer(this.state, this.plan, name);
    if (next === this.state) return;
    this.state = next;
    await this.play();
    this.publish();
  }

  /** Plays the learner's move. Only guided lessons have moves. */
  attempt?(move: readonly string[]): Promise<void>;

  /** Controls the step's animation. Unguided lessons have the playground's controls instead. */
  control?(command: AnimationCommand): Promise<void>;

  /** Jumps to the end of the step, revealing its answer or solution. */
  async skip(): Promise<void> {
    if (this.state.phase === 'asking') await this.choose('');
    else await this.showWay();
    await this.runTo(this.session.playback.until);
  }

  /** Returns from the past, and runs to a time in the step at once. */
  protected async runTo(until: number | undefined): Promise<void> {
    const run = this.session.leavePast();
    if (run === undefined || until === undefined) return;
    this.session.playback.delayMicros = 0;
    await run.host.gather();
    while ((run.sim.nextStepAt() ?? Infinity) <= until && (await run.runNextStep()))
      await this.session.loop.stops(run);
    run.playhead = Math.max(run.playhead, until);
    await this.passed();
  }

  /** Advances to the next lesson step. Returns true if the lesson is finished. */
  async next(stepIndex = this.state.stepIndex): Promise<boolean> {
    if (this.state.phase !== 'standing' || stepIndex !== this.state.stepIndex) return false;
    if (stepIndex + 1 >= this.lesson.steps.length) return true;
    const run = this.session.leavePast();
    const goesOn =
      run !== undefined &&
      run === this.#run &&
      (!this.#hasDiverged(run, playedStepOf(this.plan, stepIndex)) ||
        (await this.mergeLearnerActions(run)));
    if (!goesOn) {
      // After a guided task, the change is worth a mention only if the learner found another way.
      await this.begin(stepIndex + 1, this.mayHaveActed);
      return false;
    }
    this.#isAnew = false;
    await this.select(stepIndex + 1);
    const [last, { cluster, from, before }] = [playedStepOf(this.plan, stepIndex), this.playedStep];
    // Hidden setup can add commands without taking any time.
    if (cluster !== last.cluster || from !== last.to || before !== last.spec.commands.length)
      await this.#openAtStart();
    await this.#enter();
    return false;
  }

  /** Runs the lesson's own solution. */
  async showWay(): Promise<void> {
    if (this.state.phase !== 'doing' && this.state.phase !== 'mistake') return;
    // An untouched guided task is still at its start.
    if (this.#liveTask !== undefined || this.mayHaveActed) await this.begin(this.state.stepIndex);
    this.session.handBack();
    this.#isWatchingGoal = false;
    await this.playSolution();
  }

  protected async playSolution(): Promise<void> {
    this.state = { ...this.state, phase: 'playing' };
    await this.play();
    this.publish();
  }

  /** Stops guiding the run. */
  leave(): void {
    releaseSession(this.session);
  }
}
