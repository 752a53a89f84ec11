/**
 * Drives a lesson whose steps have no `picture:`. The learner acts on the live run, and those
 * actions are merged into the lesson if it remains valid.
 */

import type { LessonView } from '#protocol/lesson.ts';
import { LessonGuide } from '#runtime/course/lesson-guide.ts';
import { planLesson } from '#runtime/course/plan-lesson.ts';
import { wordCount } from '#runtime/lessons/guided/tempo.ts';
import { illustrationOf } from '#runtime/lessons/illustration-view.ts';
import type { LessonStep } from '#runtime/lessons/lesson.ts';
import {
  playedStepOf,
  type LearnerSolution,
  type LessonPlan,
  type PlayedStep,
} from '#runtime/lessons/played-lesson.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { pictureText } from '#protocol/lesson-picture.ts';

/** Wall µs per word, at 240 words a minute. A caption sets a whole scene, so it is read slowly. */
const WORD_MICROS = 250_000;

export class UnguidedLessonGuide extends LessonGuide {
  /** The learner's actions, which replace the lesson's own, and the lesson as it runs with them. */
  #merged: { readonly done: readonly LearnerSolution[]; readonly plan: LessonPlan } | undefined;

  /** The run and its number of commands when the view was last built. */
  #shown: { readonly run: LiveRun | undefined; readonly count: number | undefined } | undefined;

  #readingMicros = 0;
  /** The steps whose text is no longer new. */
  readonly #read = new Set<LessonStep>();

  override get view(): LessonView {
    const { picture } = this.lesson;
    if (picture === undefined) return super.view;
    const step = playedStepOf(this.model, this.state.stepIndex);
    const illustration = illustrationOf(picture, step, this.departedAt);
    return { ...super.view, illustration: { ...illustration, readingMicros: this.#readingMicros } };
  }

  get picture(): string | undefined {
    return this.lesson.picture && pictureText(this.lesson.picture);
  }

  override get isExperiment(): boolean {
    return this.hasLearnerCommands;
  }

  /** Holds an example's opening frame until its caption has been read, in any of its languages. */
  protected override play(after?: PlayedStep): Promise<void> {
    const { step } = this;
    const isNew = this.lesson.picture !== undefined && step.type === 'see' && !this.#read.has(step);
    this.#read.add(step);
    const words = isNew ? Math.max(...Object.values(step.text).map(wordCount)) : 0;
    this.#readingMicros = words * WORD_MICROS;
    this.session.playback.delayMicros = this.#readingMicros;
    return super.play(after);
  }

  override passed(): Promise<void> {
    const { run, playback } = this.session;
    const count = run?.sim.commandCount;
    const isChanged = run !== this.#shown?.run || count !== this.#shown?.count;
    // The learner's own command must not wait for the reading time.
    if (isChanged && this.#readingMicros > 0 && this.hasLearnerCommands) playback.delayMicros = 0;
    const hasStarted = this.#readingMicros > 0 && playback.delayMicros === 0;
    if (hasStarted) this.#readingMicros = 0;
    if (this.lesson.picture && (isChanged || hasStarted)) {
      this.#shown = { run, count };
      this.publish();
    }
    return super.passed();
  }

  protected override get plan(): LessonPlan {
    return this.#merged?.plan ?? this.model;
  }

  protected override get mayHaveActed(): boolean {
    return true;
  }

  protected override async select(step: number): Promise<void> {
    // Merging compares the answers of every step.
    await this.simulateThrough(Infinity);
    this.#readingMicros = 0;
    this.enterState(step);
  }

  override begin(step: number, isAnew = false): Promise<void> {
    this.#merged = undefined;
    return super.begin(step, isAnew);
  }

  protected override showEnd(): Promise<void> {
    this.#merged = undefined;
    return super.showEnd();
  }

  protected override async mergeLearnerActions(run: LiveRun): Promise<boolean> {
    if (run !== this.session.run) return false;
    const { stepIndex } = this.state;
    const done = [
      ...(this.#merged?.done ?? []).filter((each) => each.stepIndex < stepIndex),
      { stepIndex, commands: run.sim.spec().commands, at: Math.floor(run.playhead) },
    ];
    const plan = await planLesson(this.lesson, this.session.environment, { done });
    if (plan.problem !== undefined || !this.#hasSameAnswers(plan)) return false;
    this.#merged = { done, plan };
    return true;
  }

  /**
   * Returns whether the correct answers still match the lesson's explanations. Click targets may
   * differ.
   */
  #hasSameAnswers(plan: LessonPlan): boolean {
    return this.lesson.steps.every((step, i) => {
      if (step.type !== 'predict' || step.click !== undefined) return true;
      const [now, model] = [plan, this.model].map(({ steps }) =>
        steps[i]?.choices.findIndex(({ isTrue }) => isTrue),
      );
      return now === model;
    });
  }
}
