/** What a step of a guided lesson draws and points at. See docs/reference/lesson-format.md. */

import type { RaftRule } from '#protocol/raft-rules.ts';
import type { TimedEnding } from '#protocol/step-ending.ts';
import type { LessonText } from '#protocol/lesson-text.ts';
import type { ObjectChoice } from '#protocol/data/objects.ts';

/** Options of the drawing. Each is off until a lesson asks for it. */
export const PICTURE_DETAILS = [
  'roles',
  'terms',
  'timers',
  'votes',
  'messages',
  'heartbeats',
  'quorum',
  'squares',
  'progress',
  'no-counts',
  'apart',
] as const;
export type PictureDetail = (typeof PICTURE_DETAILS)[number];

/** Panels below the cluster. A picture has at most one, so that it fits on a phone. */
export const PICTURE_PANELS = [
  'log',
  'keys',
  'history',
  'disks',
  'safety',
  'majorities',
  'joint-majorities',
] as const;
export type PicturePanel = (typeof PICTURE_PANELS)[number];

export interface LessonPicture {
  readonly hasCluster: boolean;
  readonly details: readonly PictureDetail[];
  /** The key whose value is drawn inside each member. */
  readonly valueKey: string | undefined;
  /** The member whose view is drawn until the step is complete. The others' states are hidden. */
  readonly seenBy?: string;
  readonly panel: PicturePanel | undefined;
  /** Limits the `keys` and `history` panels. Empty for all keys. */
  readonly prefix: string;
  /** Omitted if there are none. */
  readonly objects?: readonly ObjectChoice[];
}

export const CLUSTER_PICTURE: LessonPicture = {
  hasCluster: true,
  details: [],
  valueKey: undefined,
  panel: undefined,
  prefix: '',
};

/** Returns whether `picture:` can name a key, and still fit in a link's view options. */
export const isPictureKey = (key: string): boolean => /^[^\s,]{1,60}$/.test(key);

/** Formats a picture of the cluster in the syntax of `picture:`. */
export function pictureText({
  details,
  valueKey = '',
  panel,
  prefix,
  objects = [],
}: LessonPicture): string {
  const parts = [
    ...details,
    ...(isPictureKey(valueKey) ? [`value ${valueKey}`] : []),
    ...(panel === undefined ? [] : [`${panel} ${prefix}`]),
    ...objects.map(({ type, argument }) => `${type} ${argument}`),
  ];
  return parts.map((part) => part.trim()).join(', ') || 'cluster';
}

/** Returns whether a picture has a drawing, which leaves a phone no room for the transcript. */
export const hasDrawing = ({ hasCluster, objects }: LessonPicture): boolean =>
  hasCluster || objects !== undefined;

export interface LessonHighlight {
  readonly kind:
    | 'member'
    | 'term'
    | 'timer'
    | 'value'
    | 'row'
    | 'entry'
    | 'client'
    | 'key'
    | 'revision'
    | 'messages'
    | 'partition'
    | 'quorum'
    | 'panel'
    | 'output';
  /** A member, client or key. Without it, a member's part is highlighted on every member. */
  readonly name?: string;
  /** A log index or a revision. */
  readonly index?: number;
}

/** Returns the name that an element carries in `data-highlight` while it shows this highlight. */
export const highlightId = ({ kind, name, index }: LessonHighlight): string =>
  [kind, index, name].filter((part) => part !== undefined).join(':');

/** Returns the name under which a client is shown. `anna_1` and `anna_2` are both `anna`. */
export const shownClientName = (name: string): string => name.replace(/_\d+$/, '');

/** Output of a command. Times are in virtual µs. */
export interface TranscriptOutput {
  readonly at: number;
  readonly text: string;
  readonly isError: boolean;
}

/** A command and everything that it prints. The page shows only what has happened by now. */
export interface TranscriptEntry {
  readonly at: number;
  /** As returned by {@link shownClientName}. */
  readonly client: string;
  /** The member that the command was sent to, if the lesson chose one. */
  readonly member: string | undefined;
  readonly line: string;
  /** Standard input, such as the text of a transaction. */
  readonly input: string;
  readonly output: readonly TranscriptOutput[];
  /** When a `signal` line killed it. */
  readonly killedAt?: number;
  /** Whether it starts, prints or is killed in the current step. */
  readonly isCurrent: boolean;
  /** Set if it was recorded from a process, so that nothing must be inferred from `line`. */
  readonly exact?: {
    readonly request: string;
    readonly state: 'running' | 'done' | 'failed' | 'stopped';
  };
}

/** A button in a task. */
export interface TaskActionView {
  readonly label: LessonText;
  /** The lines that it runs, in scenario syntax. Pass them to `attemptTask`. */
  readonly lines: readonly string[];
  /** Whether the learner has used it and the solution does not need it again. */
  readonly isUsed: boolean;
  /** Set once the learner's use of it has played, or when the solution that has it is shown. */
  readonly verdict?: 'right' | 'wrong' | undefined;
  /** Its 1-based positions among the actions that were used or shown, if there were several. */
  readonly turns: readonly number[];
}

/** The response to the learner's latest action, while the task is not complete. */
export type TaskFeedback =
  /** The action is part of the solution, and more is needed. */
  | { readonly type: 'progress' }
  /** The action has played, but the goal is not met. */
  | { readonly type: 'unmet' }
  /** The phase is `mistake`. A wrong decision in a takeover has no text. */
  | { readonly type: 'mistake'; readonly text: LessonText | undefined }
  /** The phase is `mistake`, because a takeover has no decisions left that reach the goal. */
  | { readonly type: 'stalled' }
  /** The phase is `mistake`, because the task's `never:` condition has held. */
  | { readonly type: 'ruled-out' }
  /** The command was not run. */
  | { readonly type: 'refused'; readonly message: string }
  | { readonly type: 'endless' }
  /** A typed command takes too much work to simulate, as a long loop does. */
  | { readonly type: 'excessive' };

/** The contents of a step's picture. */
export interface PictureView {
  readonly picture: LessonPicture;
  readonly highlights: readonly LessonHighlight[];
  /** The commands in the current cluster, oldest first. */
  readonly transcript: readonly TranscriptEntry[];
}

/** The picture of a run that no lesson illustrates. */
export interface RunPicture {
  readonly picture: LessonPicture;
  readonly isAutomatic: boolean;
  /** Includes those that are yet to be sent, so that the picture can leave room for their list. */
  readonly hasRequests: boolean;
  /** Whether the run has its own picture, as a copy of an example does. It needs no audience. */
  readonly isAlwaysShown: boolean;
  /** The caption of the bookmark that a choice would be saved in. */
  readonly bookmark: string | undefined;
  /** The keys whose values the user can choose to show. */
  readonly keys: readonly string[];
}

export type RunIllustration = RunPicture & PictureView;

/** The parts of a lesson's view that only guided lessons have. */
export interface GuidedView extends PictureView {
  readonly caption: LessonText | undefined;
  /** Preformatted text that is not simulated, such as an illustration or a checklist. */
  readonly snippet:
    | { readonly title: LessonText | undefined; readonly text: LessonText }
    | undefined;
  /** Paragraphs of the "In real etcd" note. */
  readonly notes: readonly LessonText[];
  /** If set, the step asks for an explanation in the learner's own words. */
  readonly sampleAnswer: LessonText | undefined;
  /** The rules that this step and the earlier ones teach. Set if the card has any to show. */
  readonly rules?: Readonly<Record<'added' | 'earlier', readonly RaftRule[]>>;
  readonly ending: TimedEnding;
  /** Whether only bold terms show their glossary definitions. */
  readonly marksOnlyBold: boolean;
  readonly actions: readonly TaskActionView[];
  readonly feedback: TaskFeedback | undefined;
}
