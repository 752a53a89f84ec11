/**
 * Drives a guided lesson. Its text describes one exact run, so each step starts from the lesson's
 * own cluster. The learner's moves are simulated in advance and then played back.
 */

import { elementAt } from '#base/assert.ts';
import { LessonGuide } from '#runtime/course/lesson-guide.ts';
import { planMove } from '#runtime/course/plan-move.ts';
import type { Move } from '#runtime/lessons/guided/attempt.ts';
import { guidedViewOf, NO_MOVES } from '#runtime/lessons/guided/guided-view.ts';
import { tempoOf } from '#runtime/lessons/guided/tempo.ts';
import type { LessonState } from '#runtime/lessons/lesson-state.ts';
import type { PlayedStep } from '#runtime/lessons/played-lesson.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { TaskFeedback } from '#protocol/lesson-picture.ts';
import type { LessonView } from '#protocol/lesson.ts';

/** How much longer than its solution a takeover may run without a decision. */
const STALL_MICROS = 3_000_000;

export class GuidedLessonGuide extends LessonGuide {
  #progress = NO_MOVES;

  override get view(): LessonView {
    const guided = guidedViewOf(this.lesson, this.playedStep, this.state, this.#progress);
    return { ...super.view, ...(guided && { guided }) };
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
    this.enterState(step);
  }

  protected override play(after?: PlayedStep): Promise<void> {
    const { from, to, guided } = this.playedStep;
    const { playback } = this.session;
    if (guided !== undefined) {
      playback.pace = { type: 'fixed', rate: 1 };
      playback.tempo = tempoOf([after?.to ?? from, to], guided.busy, this.step.pace);
    }
    return super.play(after);
  }

  protected override stateAtEnd(): LessonState {
    const { feedback } = this.#progress;
    if (feedback === undefined) return super.stateAtEnd();
    return { ...this.state, phase: feedback.type === 'mistake' ? 'mistake' : 'doing' };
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
    const model = elementAt(this.model.steps, this.state.stepIndex);
    const open = { lesson: this.lesson, task, model, progress };
    this.#progress = await planMove(open, move, this.session.environment);
    if (this.#progress.moves !== progress.moves) {
      this.state = { ...this.state, phase: 'playing' };
      await this.play(progress.played);
    }
    this.publish();
  }
}
