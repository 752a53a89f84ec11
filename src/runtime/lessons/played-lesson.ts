/** What came out of the run of a lesson. */

import type { LessonProblem } from '#runtime/lessons/lesson.ts';
import type { HeardAnswer } from '#protocol/lesson.ts';
import type { Choice } from '#runtime/lessons/verdict.ts';
import type { RunSpec, TimedCommand } from '#sim/run/spec.ts';

/** What a learner did in the place of a beat's own commands. */
export interface Done {
  /** Index of the beat. */
  readonly beat: number;
  /** All that was done to its cluster, from the beginning. */
  readonly commands: readonly TimedCommand[];
  /** Where the cluster stands, virtual µs. */
  readonly at: number;
}

export interface PlayedStep {
  /** Counts the clusters of the lesson, from 0. */
  readonly cluster: number;
  /** Virtual µs of its cluster. */
  readonly from: number;
  readonly to: number;
  /** The cluster and all that was done to it up to the end of this beat. */
  readonly spec: RunSpec;
  /** How many of those commands came before it. */
  readonly before: number;
  /** Of a question. */
  readonly choices: readonly Choice[];
  /** What its clients were answered, the last ones. */
  readonly heard: readonly HeardAnswer[];
  /** When what it says to look at happened. */
  readonly moment: number | undefined;
}

export interface PlayedLesson {
  /** As many as could be played. */
  readonly beats: readonly PlayedStep[];
  /** What is wrong with it; with a rule broken on purpose perhaps what that did. */
  readonly problem: LessonProblem | undefined;
}
