/**
 * Drives a lesson whose steps have no `picture:`. The learner acts on the live run, and those
 * actions are merged into the lesson if it remains valid.
 */

import type { LessonView } from '#protocol/lesson.ts';
import { LessonGuide } from '#runtime/course/lesson-guide.ts';
import { planLesson } from '#runtime/course/plan-lesson.ts';
import type { LearnerSolution, LessonPlan } from '#runtime/lessons/played-lesson.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';

export class UnguidedLessonGuide extends LessonGuide {
  /** The learner's actions, which replace the lesson's own, and the lesson as it runs with them. */
  #merged: { readonly done: readonly LearnerSolution[]; readonly plan: LessonPlan } | undefined;

  /** The run and its number of commands when the view was last built. */
  #shown: { readonly run: LiveRun | undefined; readonly count: number | undefined } | undefined;

  override get view(): LessonView {
    const { picture } = this.lesson;
    if (picture === undefined) return super.view;
    // The transcript is simulated in advance, so it is only true until the learner acts.
    const planned = this.model.steps[this.state.stepIndex]?.transcript ?? [];
    const end = this.departedAt;
    const transcript =
      end === undefined
        ? planned
        : planned.filter(({ output }) => (output.at(-1)?.at ?? Infinity) <= end);
    return { ...super.view, illustration: { picture, highlights: [], transcript } };
  }

  override passed(): Promise<void> {
    const { run } = this.session;
    const count = run?.sim.commandCount;
    if (this.lesson.picture && (run !== this.#shown?.run || count !== this.#shown?.count)) {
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
