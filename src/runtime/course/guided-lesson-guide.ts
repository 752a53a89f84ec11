/**
 * Drives a guided lesson. Its text describes one exact run, so each step starts from the lesson's
 * own cluster. The learner's moves are simulated in advance and then played back.
 */

import { LessonGuide } from '#runtime/course/lesson-guide.ts';
import { planMove } from '#runtime/course/plan-move.ts';
import type { Move } from '#runtime/lessons/guided/attempt.ts';
import { guidedViewOf, NO_MOVES, otherwiseOf } from '#runtime/lessons/guided/guided-view.ts';
import { readingMicrosOf, tempoOf } from '#runtime/lessons/guided/tempo.ts';
import type { LessonState } from '#runtime/lessons/lesson-state.ts';
import { playedStepOf, type PlayedStep } from '#runtime/lessons/played-lesson.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import {
  playingMicros,
  rateAt,
  type AnimationCommand,
  type Tempo,
} from '#protocol/lesson-animation.ts';
import type { TaskFeedback } from '#protocol/lesson-picture.ts';
import type { LessonView } from '#protocol/lesson.ts';

/** How much longer than its solution a takeover may run without a decision. */
const STALL_MICROS = 3_000_000;
/** A step that plays for fewer wall µs looks instant, so it has no controls and no wait. */
const ANIMATION_MIN = 200_000;
const SLOW_FACTOR = 1 / 3;

/** The part of the step that is playing, or that played last. */
interface Animation {
  readonly from: number;
  readonly to: number;
  readonly tempo: Tempo;
}

export class GuidedLessonGuide extends LessonGuide {
  #progress = NO_MOVES;
  #animation: Animation | undefined;
  #isSlow = false;
  #readingMicros = 0;
  /** The steps whose text is no longer new. */
  readonly #read = new Set<number>();

  override get view(): LessonView {
    const guided = guidedViewOf(this.lesson, this.playedStep, this.state, this.#progress);
    const animation = this.#animation && {
      tempo: this.#animation.tempo,
      isSlow: this.#isSlow,
      readingMicros: this.#readingMicros,
    };
    const { stepIndex, phase } = this.state;
    const because =
      phase === 'standing' && otherwiseOf(this.lesson, stepIndex, this.#progress.moves);
    return {
      ...super.view,
      ...(because && { because }),
      ...(guided && { guided }),
      ...(animation && { animation }),
    };
  }

  protected override get playedStep(): PlayedStep {
    return this.#progress.played ?? super.playedStep;
  }

  protected override get mayHaveActed(): boolean {
    return this.#progress.moves.length > 0;
  }

  protected override async select(step: number): Promise<void> {
    await this.simulateThrough(step);
    this.#progress = NO_MOVES;
    this.#animation = undefined;
    this.enterState(step);
  }

  protected override play(after?: PlayedStep): Promise<void> {
    const { step, playedStep, state } = this;
    const { spec, before, to, guided } = playedStep;
    const { playback } = this.session;
    // The scrubber starts just before the first command, so that its effect can be seen.
    const firstAt = spec.commands[after?.spec.commands.length ?? before]?.at ?? Infinity;
    const from = Math.max(0, Math.min(after?.to ?? playedStep.from, firstAt - 1));
    const tempo = tempoOf([from, to], guided?.busy ?? [], step.pace);
    this.#animation = playingMicros(tempo) < ANIMATION_MIN ? undefined : { from, to, tempo };
    const isRead = step.type === 'predict' || step.type === 'do' || this.#read.has(state.stepIndex);
    this.#read.add(state.stepIndex);
    this.#waitForReader(isRead || this.#animation === undefined ? 0 : readingMicrosOf(step.text));
    playback.pace = { type: 'fixed', rate: 1 };
    playback.tempo = (now) => rateAt(tempo, now) * (this.#isSlow ? SLOW_FACTOR : 1);
    return super.play(after);
  }

  #waitForReader(micros: number): void {
    this.#readingMicros = micros;
    this.session.playback.delayMicros = micros;
  }

  override passed(): Promise<void> {
    if (this.#readingMicros > 0 && this.session.playback.delayMicros === 0) {
      this.#readingMicros = 0;
      this.publish();
    }
    return super.passed();
  }

  /** Never takes the phase back, so an answer and its explanation survive rewinding. */
  override async control(command: AnimationCommand): Promise<void> {
    const [animation, { run, hasFailed }] = [this.#animation, this.session];
    if (animation === undefined || run === undefined || hasFailed) return;
    const wasWaiting = this.#readingMicros > 0;
    if (command.type === 'start' && !wasWaiting) return;
    if (command.type === 'speed') this.#isSlow = command.isSlow;
    else if (command.type !== 'seek') await this.#toggle(run, animation);
    else if (command.at >= animation.from && command.at <= animation.to)
      await this.#seek(run, command.at);
    if (wasWaiting || command.type === 'speed') this.publish();
  }

  async #toggle(run: LiveRun, { from, to }: Animation): Promise<void> {
    const { session } = this;
    if (this.#readingMicros > 0) return this.#waitForReader(0);
    if (session.isPlaying) return session.halt(run);
    const isOver = session.playback.until === undefined && run.playhead >= to;
    const earlier = session.travel.viewedPast?.playhead ?? (isOver ? from : undefined);
    session.resume(earlier === undefined ? run : await this.reopenAt(earlier));
    session.playback.until = to;
  }

  async #seek(run: LiveRun, at: number): Promise<void> {
    const { travel, updates } = this.session;
    this.#waitForReader(0);
    this.session.halt(run);
    if (at < run.played) {
      await travel.look(run, at, travel.startSeek());
      return updates.resetView();
    }
    // Since the last simulation step, only messages and timers have moved, which needs no replay.
    run.playhead = Math.min(run.playhead, at);
    await this.runTo(at);
  }

  /** Returns to the end of an animation that the learner has rewound or is watching again. */
  async #returnToEnd(): Promise<void> {
    const to = this.#animation?.to;
    if (to !== undefined && this.state.phase !== 'playing' && this.session.shown?.playhead !== to)
      await this.runTo(to);
  }

  override async next(stepIndex?: number): Promise<boolean> {
    await this.#returnToEnd();
    return super.next(stepIndex);
  }

  protected override stateAtEnd(): LessonState {
    const { feedback } = this.#progress;
    if (feedback === undefined) return super.stateAtEnd();
    const hasFailed = feedback.type === 'mistake' || feedback.type === 'ruled-out';
    return { ...this.state, phase: hasFailed ? 'mistake' : 'doing' };
  }

  /** Fails the task if the learner's decisions broke a guarantee, a member, or its progress. */
  protected override failsTask(run: LiveRun): boolean {
    const { step } = this;
    if (step.type !== 'do') return false;
    const member = run.sim.core.slots.find(({ name }) => name === step.takes);
    const { from, to } = this.playedStep;
    const quiet = run.sim.now - Math.max(from, this.session.decider?.answeredAt ?? Infinity);
    const isStalled = this.state.phase === 'doing' && quiet > to - from + STALL_MICROS;
    if (run.violations.length === 0 && member?.life === 'up' && !isStalled) return false;
    const feedback: TaskFeedback = isStalled
      ? { type: 'stalled' }
      : { type: 'mistake', text: undefined };
    this.#progress = { ...NO_MOVES, feedback };
    return true;
  }

  protected override playSolution(): Promise<void> {
    this.#progress = NO_MOVES;
    return super.playSolution();
  }

  /** Plays the learner's move in a task. */
  override async attempt(move: Move): Promise<void> {
    const [task, progress] = [this.step, this.#progress];
    if (this.state.phase !== 'doing' || task.type !== 'do' || task.actions.length === 0) return;
    await this.#returnToEnd();
    const model = playedStepOf(this.model, this.state.stepIndex);
    const open = { lesson: this.lesson, task, model, progress };
    this.#progress = await planMove(open, move, this.session.environment);
    if (this.#progress.moves !== progress.moves) {
      this.state = { ...this.state, phase: 'playing' };
      await this.play(progress.played);
    }
    this.publish();
  }
}
