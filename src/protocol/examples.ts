/** The examples in the gallery, and the data that `npm run docs` derives from their runs. */

import type { MemberValue } from '#protocol/data/member-states.ts';
import type { ObjectView } from '#protocol/data/objects.ts';
import type { TimelineItem } from '#protocol/feed.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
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

/** A request in an example's history, with the gist of its outcome. */
export interface RequestRow {
  readonly type: 'request';
  /** When the latest reply came, or `sentAt` if the command has printed nothing. */
  readonly at: number;
  readonly sentAt: number;
  readonly client: string;
  readonly member?: string | undefined;
  readonly request: string;
  readonly result: string;
  readonly state: 'idle' | 'pending' | 'failed';
}

export type FaultRow = Extract<TimelineItem, { readonly type: 'mark' }>;

/** An example's subject at one moment. */
export type ExamplePicture =
  | (Pick<Frame, 'links' | 'partition'> & {
      readonly type: 'cluster';
      readonly members: readonly Pick<MemberView, 'name' | 'life' | 'role' | 'term' | 'learner'>[];
      readonly membership?: Frame['membership'];
      readonly valueKey?: string | undefined;
      readonly values: Readonly<Record<string, MemberValue>>;
    })
  | {
      readonly type: 'log';
      readonly isSquare: boolean;
      readonly rows: readonly Pick<MemberView, 'name' | 'life' | 'lastIndex' | 'commit' | 'log'>[];
    }
  | { readonly type: 'history'; readonly rows: readonly (RequestRow | FaultRow)[] }
  | { readonly type: 'objects'; readonly now: number; readonly objects: readonly ObjectView[] };

export interface ExampleSummary {
  readonly title: LessonText;
  /** Time to watch and read the example. */
  readonly seconds: number;
  readonly picture: ExamplePicture;
  /** The first safety property that the run violates. */
  readonly violated?: string;
  /** The lines that show how the run ends. Each comes from a request or a crashed member. */
  readonly output: readonly {
    readonly source: string;
    readonly text: string;
    readonly isError: boolean;
  }[];
}
