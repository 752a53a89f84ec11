/** The examples in the gallery, and the data that `npm run docs` derives from their runs. */

import { KNOWN_ISSUE_IDS } from '#protocol/known-issues.ts';
import type { LessonText } from '#protocol/lesson-text.ts';
import { SCENARIO_IDS } from '#protocol/scenario.ts';

/** Files in content/experiments, in display order. Each turns off one rule with `--break`. */
export const EXPERIMENT_IDS = [
  'rule-broken',
  'break-forget-vote-on-restart',
  'break-vote-for-outdated-log',
  'break-lead-into-higher-term',
  'break-commit-without-majority',
  'break-commit-older-term',
  'break-ack-before-flush',
  'break-keep-conflicting',
  'break-skip-log-matching',
  'break-swap-applies',
  'break-read-without-quorum',
  'break-count-learners',
  'break-many-conf-changes',
  'break-lease-clock',
  'break-watch-resume',
] as const;

/** In display order. A section's ID is also its address, as in `?page=examples&section=bugs`. */
export const EXAMPLE_SECTIONS = [
  { id: 'scenarios', examples: SCENARIO_IDS },
  { id: 'bugs', examples: KNOWN_ISSUE_IDS },
  { id: 'experiments', examples: EXPERIMENT_IDS },
] as const;

export type ExampleSection = (typeof EXAMPLE_SECTIONS)[number];
export type ExampleId = ExampleSection['examples'][number];

/** Returns the section that lists a lesson, or undefined if the lesson is not an example. */
export const exampleSectionOf = (name: string): ExampleSection | undefined =>
  EXAMPLE_SECTIONS.find(({ examples }) => examples.some((id) => id === name));

/** The number of log indexes in a picture. */
export const PICTURE_ENTRIES = 5;

/** A member in a picture. One that is down has the term and log that it last reported. */
export interface PictureMember {
  readonly isDown: boolean;
  readonly isLeader: boolean;
  readonly term: number;
  readonly commit: number;
  /** The terms of its entries from the picture's `firstIndex` on, with 0 for a missing entry. */
  readonly log: readonly number[];
}

/** The state of an example's cluster at one moment. */
export interface ExamplePicture {
  readonly members: readonly PictureMember[];
  /** Pairs of positions in `members` whose link is cut in at least one direction. */
  readonly cuts: readonly (readonly number[])[];
  readonly firstIndex: number;
}

export interface ExampleSummary {
  readonly title: LessonText;
  /** Time to watch and read the example. */
  readonly seconds: number;
  readonly picture: ExamplePicture;
  /** The first safety property that the run violates. */
  readonly violated?: string;
  /** A line of output that shows how the run ends, if it violates nothing. */
  readonly output?: { readonly text: string; readonly isError: boolean };
}
