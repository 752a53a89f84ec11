/** Results of running a lesson. */

import { assertDefined } from '#base/assert.ts';
import type { LessonError } from '#runtime/lessons/lesson.ts';
import type { LessonClientResponse } from '#protocol/lesson.ts';
import type { GradedChoice } from '#runtime/lessons/grader.ts';
import type { RunSpec, TimedCommand } from '#sim/commands/spec.ts';
import type { BusySpan } from '#runtime/lessons/guided/tempo.ts';
import type { LessonHighlight, TranscriptEntry } from '#protocol/lesson-picture.ts';
import type { ExampleLabel } from '#protocol/example-labels.ts';

/** The commands that a learner ran in place of a step's own. */
export interface LearnerSolution {
  /** Index of the lesson step. */
  readonly stepIndex: number;
  /** All commands sent to the cluster since it started. */
  readonly commands: readonly TimedCommand[];
  /** The cluster's current time, in virtual µs. */
  readonly at: number;
}

/** The picture of a guided step at its start or end. */
export interface StepFrame {
  readonly transcript: readonly TranscriptEntry[];
  /** The step's highlights that have nothing to point at. */
  readonly absent: readonly LessonHighlight[];
}

export interface PlayedStep {
  /** Zero-based index of the cluster within the lesson. */
  readonly cluster: number;
  /** Start time on the cluster's clock, in virtual µs. */
  readonly from: number;
  readonly to: number;
  /** The cluster's configuration and all commands up to the end of this step. */
  readonly spec: RunSpec;
  /** Number of those commands that precede this step. */
  readonly before: number;
  /** Graded choices, if the step is a question. */
  readonly choices: readonly GradedChoice[];
  /** The last few client responses. */
  readonly heard: readonly LessonClientResponse[];
  /** Every command so far, including hidden setup. Set if the header's `picture:` lists them. */
  readonly transcript: readonly TranscriptEntry[] | undefined;
  /** The labels that have become true in this cluster. */
  readonly labels: readonly ExampleLabel[];
  /** Time at which the step's `moment:` condition became true. */
  readonly moment: number | undefined;
  /** Whether the step is a task and reached its goal. */
  readonly isGoalMet: boolean;
  /** Whether the task's `never:` condition has held, so that no move can complete it. */
  readonly isRuledOut: boolean;
  /** Set in a guided lesson. */
  readonly guided:
    | { readonly start: StepFrame; readonly end: StepFrame; readonly busy: readonly BusySpan[] }
    | undefined;
}

export interface PlayedLesson {
  /** The steps that ran before the end or the first error. */
  readonly steps: readonly PlayedStep[];
  /** The first error. It may be the result of a deliberately broken Raft rule. */
  readonly problem: LessonError | undefined;
}

/** A lesson whose steps in earlier clusters may not have been simulated. */
export interface LessonPlan extends Pick<PlayedLesson, 'problem'> {
  readonly steps: readonly (PlayedStep | undefined)[];
}

/** Returns a step that must have been simulated. */
export const playedStepOf = ({ steps }: LessonPlan, index: number): PlayedStep =>
  assertDefined(steps[index], () => `step ${index} of the plan`);
