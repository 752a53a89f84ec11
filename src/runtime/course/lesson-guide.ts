/**
 * Drives the page's run through a lesson. The lesson is simulated in advance, so the live run gets
 * the same commands at the same times and pauses at the end of each step.
 *
 * In a guided lesson, the learner's moves are simulated in advance too, and each step starts from
 * the lesson's own cluster. In other lessons, the learner acts on the live run, and those actions
 * are merged in if the lesson remains valid.
 */

import { elementAt } from '#base/assert.ts';
import type { Guide, Session } from '#runtime/controller/session.ts';
import { Takeover } from '#runtime/takeover/takeover.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { LiveTask } from '#runtime/course/live-task.ts';
import { planLesson, type LessonPlanner } from '#runtime/course/plan-lesson.ts';
import { planMove } from '#runtime/course/plan-move.ts';
import type { Move } from '#runtime/lessons/guided/attempt.ts';
import { guidedViewOf, NO_MOVES } from '#runtime/lessons/guided/guided-view.ts';
import { tempoOf } from '#runtime/lessons/guided/tempo.ts';
import { isGuided, type Lesson, type LessonStep } from '#runtime/lessons/lesson.ts';
import {
  chooseAnswer,
  enterLessonStep,
  finishLessonStep,
  lessonViewOf,
  type LessonState,
} from '#runtime/lessons/lesson-state.ts';
import type { LearnerSolution, PlayedStep, PlayedLesson } from '#runtime/lessons/played-lesson.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import type { LessonView } from '#protocol/lesson.ts';
import type { PlaybackSpeed } from '#protocol/frame.ts';

const isSame = (a: readonly TimedCommand[], b: readonly TimedCommand[]): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

const NOT_PLAYED: PlayedLesson = { beats: [], problem: undefined };

/** Mutable; one per open lesson, owned by the session. */
export class LessonGuide implements Guide {
  readonly #session: Session;
  readonly #name: string;
  readonly #lesson: Lesson;
  readonly #planner: LessonPlanner;
  /** The lesson as it runs without learner actions, at least up to the current step. */
  #model = NOT_PLAYED;
  #played = NOT_PLAYED;
  /** The learner's actions, which replace the lesson's own. */
  #done: readonly LearnerSolution[] = [];
  #state: LessonState;
  /** The run being guided. A run that replaces it does not belong to the lesson. */
  #run: LiveRun | undefined;
  #liveTask: LiveTask | undefined;
  #isWatchingGoal = false;
  #progress = NO_MOVES;
  #isAnew = false;
  readonly #pace: PlaybackSpeed;

  /** @param name the lesson's name in the course, or empty for an imported file */
  constructor(session: Session, name: string, lesson: Lesson, planner: LessonPlanner) {
    this.#session = session;
    this.#name = name;
    this.#lesson = lesson;
    this.#planner = planner;
    this.#state = enterLessonStep(lesson, 0);
    this.#pace = session.playback.pace;
  }

  get view(): LessonView {
    const guided = guidedViewOf(this.#lesson, this.#beat, this.#state, this.#progress);
    return {
      ...lessonViewOf(this.#name, this.#lesson, this.#played, this.#state, this.#isAnew),
      lost: this.#liveTask?.lost ?? [],
      ways: this.#liveTask?.ways,
      ...(guided && { guided }),
    };
  }

  get #step(): LessonStep {
    return elementAt(this.#lesson.beats, this.#state.beat);
  }

  /** The current step as it is being played. */
  get #beat(): PlayedStep {
    return this.#progress.played ?? elementAt(this.#played.beats, this.#state.beat);
  }

  /** Goes to a lesson step in the lesson's own cluster. */
  async begin(beat: number, isAnew = false): Promise<void> {
    this.#session.playback.until = undefined;
    this.#isAnew = isAnew;
    this.#done = [];
    await this.#select(Math.min(Math.max(0, beat), this.#lesson.beats.length - 1));
    await this.#openAtStart();
    await this.#enter();
  }

  async #select(beat: number): Promise<void> {
    this.#model = await this.#planner.through(isGuided(this.#lesson) ? beat : Infinity);
    const { problem } = this.#model;
    if (problem !== undefined) throw new Error(`line ${problem.line}: ${problem.message}`);
    if (this.#done.length === 0) this.#played = this.#model;
    this.#state = enterLessonStep(this.#lesson, beat);
    this.#progress = NO_MOVES;
  }

  async #openAtStart(): Promise<void> {
    const { spec, before, from } = this.#beat;
    this.#run = await this.#session.openAt(
      { ...spec, commands: spec.commands.slice(0, before) },
      from,
    );
  }

  /** Sets up the current lesson step. The run must be at the step's start time. */
  async #enter(): Promise<void> {
    const [step, run, { playback }] = [this.#step, this.#run, this.#session];
    playback.inLesson = true;
    playback.tempo = undefined;
    playback.pace =
      step.pace === undefined ? { type: 'adaptive' } : { type: 'fixed', rate: step.pace };
    this.#session.handBack();
    this.#liveTask = undefined;
    if (step.type === 'do' && step.goal && step.actions.length === 0 && run !== undefined) {
      const model = elementAt(this.#model.beats, this.#state.beat);
      this.#liveTask = new LiveTask(step.goal, model, () => this.#run?.violations ?? []);
      if (step.keepsData) await this.#liveTask.keepData(run);
      if (step.takes !== undefined) Takeover.begin(this.#session, run, step.takes);
      this.#session.resume(run);
    }
    this.#isWatchingGoal = this.#liveTask !== undefined;
    if (this.#state.phase === 'playing') await this.#play();
    this.#publish();
  }

  #publish(): void {
    this.#session.updates.lesson = this.view;
  }

  /**
   * Runs to the end of the lesson step using its planned commands.
   * @param after an earlier move in the same step, which has already played
   */
  async #play(after?: PlayedStep): Promise<void> {
    const { spec, before, from, to, guided } = this.#beat;
    const { playback } = this.#session;
    if (guided !== undefined) {
      playback.pace = { type: 'fixed', rate: 1 };
      playback.tempo = tempoOf([after?.to ?? from, to], guided.busy, this.#step.pace);
    }
    this.#run?.sim.scheduleTentative(spec.commands.slice(after?.spec.commands.length ?? before));
    playback.until = to;
    if (this.#run !== undefined) this.#session.resume(this.#run);
    await this.passed();
  }

  /** Finishes the lesson step if time has reached its end. */
  async passed(): Promise<void> {
    const { playback } = this.#session;
    const run = this.#run;
    if (
      run === undefined ||
      run !== this.#session.run ||
      playback.until === undefined ||
      run.playhead < playback.until
    )
      return;
    if ((run.sim.nextStepAt() ?? Infinity) <= playback.until) return;
    playback.until = undefined;
    this.#session.halt(run);
    run.savePosition();
    if (this.#hasDiverged(run, this.#beat) && !(await this.#mergeLearnerActions(run)))
      await this.#showEnd();
    const { feedback } = this.#progress;
    this.#state =
      feedback === undefined
        ? finishLessonStep(this.#state)
        : { ...this.#state, phase: feedback.type === 'mistake' ? 'mistake' : 'doing' };
    this.#publish();
  }

  /** Checks the goal after a simulation step. Returns whether to pause there. */
  async played(run: LiveRun): Promise<boolean> {
    const task = this.#liveTask;
    if (task === undefined || !this.#isWatchingGoal || run !== this.#run) return false;
    const [{ lost }, before] = [task, this.#state];
    if (this.#hasTakeoverFailed(run)) {
      this.#state = { ...before, phase: 'mistake' };
      this.#progress = { ...NO_MOVES, feedback: { type: 'mistake', text: undefined } };
    } else {
      await task.played(run);
      if (task.isReached && before.phase === 'doing') this.#state = finishLessonStep(before);
    }
    if (this.#state !== before || task.lost !== lost) this.#publish();
    if (this.#state.phase !== 'mistake' && !task.isSettled(run)) return false;
    this.#isWatchingGoal = false;
    this.#session.halt(run);
    return true;
  }

  /** Returns whether the learner's decisions broke a guarantee or crashed their member. */
  #hasTakeoverFailed(run: LiveRun): boolean {
    const step = this.#step;
    if (step.type !== 'do' || step.guide === undefined) return false;
    const member = run.sim.core.slots.find(({ name }) => name === step.takes);
    return run.violations.length > 0 || member?.life !== 'up';
  }

  moved(from: LiveRun, to: LiveRun): void {
    if (from === this.#run) this.#run = to;
  }

  /** Returns whether the run differs from the end of a planned step. */
  #hasDiverged(run: LiveRun, { spec, to }: PlayedStep): boolean {
    return (
      run !== this.#session.run ||
      Math.floor(run.playhead) !== to ||
      !isSame(run.sim.spec().commands, spec.commands)
    );
  }

  /**
   * Merges the learner's actions into the lesson. Returns whether the lesson is still valid with
   * them. A guided lesson never is, because its text describes one exact run.
   */
  async #mergeLearnerActions(run: LiveRun): Promise<boolean> {
    if (run !== this.#session.run || isGuided(this.#lesson)) return false;
    const { beat } = this.#state;
    const done = [
      ...this.#done.filter((each) => each.beat < beat),
      { beat, commands: run.sim.spec().commands, at: Math.floor(run.playhead) },
    ];
    const played = await planLesson(this.#lesson, this.#session.environment, { done });
    if (played.problem !== undefined || !this.#hasSameAnswers(played)) return false;
    this.#played = played;
    this.#done = done;
    return true;
  }

  /**
   * Returns whether the correct answers still match the lesson's explanations. Click targets may
   * differ.
   */
  #hasSameAnswers(played: PlayedLesson): boolean {
    return this.#lesson.beats.every((beat, i) => {
      if (beat.type !== 'predict' || beat.click !== undefined) return true;
      const [now, model] = [played, this.#model].map(({ beats }) =>
        beats[i]?.choices.findIndex(({ isTrue }) => isTrue),
      );
      return now === model;
    });
  }

  /** Switches to the lesson's own cluster at the end of the step. */
  async #showEnd(): Promise<void> {
    this.#played = this.#model;
    this.#done = [];
    this.#isAnew = true;
    this.#run = await this.#session.openAt(this.#beat.spec, this.#beat.to);
  }

  /** Answers the current question. */
  async choose(name: string): Promise<void> {
    const next = chooseAnswer(this.#state, this.#played, name);
    if (next === this.#state) return;
    this.#state = next;
    await this.#play();
    this.#publish();
  }

  /** Plays the learner's move in a guided task. */
  async attempt(move: Move): Promise<void> {
    const [task, progress] = [this.#step, this.#progress];
    if (this.#state.phase !== 'doing' || task.type !== 'do' || task.actions.length === 0) return;
    const model = elementAt(this.#model.beats, this.#state.beat);
    const open = { lesson: this.#lesson, task, model, progress };
    this.#progress = await planMove(open, move, this.#session.environment);
    if (this.#progress.moves !== progress.moves) {
      this.#state = { ...this.#state, phase: 'playing' };
      await this.#play(progress.played);
    }
    this.#publish();
  }

  /** Jumps to the end of the step, revealing its answer or solution. */
  async skip(): Promise<void> {
    if (this.#state.phase === 'asking') await this.choose('');
    else await this.showWay();
    const run = this.#session.leavePast();
    const { until } = this.#session.playback;
    if (run === undefined || until === undefined) return;
    await run.host.gather();
    while ((run.sim.nextStepAt() ?? Infinity) <= until && (await run.runNextStep()))
      await this.#session.stops(run);
    run.playhead = Math.max(run.playhead, until);
    await this.passed();
  }

  /** Advances to the next lesson step. Returns true if the lesson is finished. */
  async next(beat = this.#state.beat): Promise<boolean> {
    if (this.#state.phase !== 'standing' || beat !== this.#state.beat) return false;
    if (beat + 1 >= this.#lesson.beats.length) return true;
    const run = this.#session.leavePast();
    const goesOn =
      run !== undefined &&
      run === this.#run &&
      (!this.#hasDiverged(run, elementAt(this.#played.beats, beat)) ||
        (await this.#mergeLearnerActions(run)));
    if (!goesOn) {
      // After a guided task, the change is worth a mention only if the learner found another way.
      await this.begin(beat + 1, !isGuided(this.#lesson) || this.#progress.moves.length > 0);
      return false;
    }
    this.#isAnew = false;
    await this.#select(beat + 1);
    const [last, { cluster, from, before }] = [elementAt(this.#played.beats, beat), this.#beat];
    // Hidden setup can add commands without taking any time.
    if (cluster !== last.cluster || from !== last.to || before !== last.spec.commands.length)
      await this.#openAtStart();
    await this.#enter();
    return false;
  }

  /** Runs the lesson's own solution. */
  async showWay(): Promise<void> {
    if (this.#state.phase !== 'doing' && this.#state.phase !== 'mistake') return;
    // An untouched guided task is still at its start.
    if (this.#liveTask !== undefined || this.#progress.moves.length > 0)
      await this.begin(this.#state.beat);
    this.#session.handBack();
    this.#isWatchingGoal = false;
    this.#progress = NO_MOVES;
    this.#state = { ...this.#state, phase: 'playing' };
    await this.#play();
    this.#publish();
  }

  /** Leaves the cluster to the learner and restores the previous speed. */
  leave(): void {
    const { playback, updates } = this.#session;
    this.#session.handBack();
    playback.until = undefined;
    playback.tempo = undefined;
    playback.inLesson = false;
    playback.pace = this.#pace;
    updates.lesson = undefined;
  }
}
