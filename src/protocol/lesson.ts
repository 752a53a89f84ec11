/**
 * Plain-data view of a lesson: the panel's current contents and the available choices. Correct
 * answers are determined by running the simulation.
 */

import type { AnimationView } from '#protocol/lesson-animation.ts';
import type { LessonMistake } from '#protocol/lesson-mistake.ts';
import type { LessonText } from '#protocol/lesson-text.ts';
import type { GuidedView } from '#protocol/lesson-picture.ts';
import type { IllustrationView } from '#protocol/example-labels.ts';

/**
 * Outcomes whose decision point a lesson can query: the leader at the end of a step, or the first
 * violated guarantee.
 */
export const DECISION_POINT_QUESTIONS = ['leader', 'violated'] as const;
export type DecisionPointQuestion = (typeof DECISION_POINT_QUESTIONS)[number];

/** Panels that a lesson step can show next to the cluster view. */
export const LESSON_PANELS = ['log', 'details', 'terminal'] as const;
export type LessonPanel = (typeof LESSON_PANELS)[number];

/**
 * Phase of a lesson step:
 * - `playing`: the simulation runs to the end of the step.
 * - `asking`: it is paused for an answer.
 * - `doing`: it waits for the learner to reach the goal.
 * - `mistake`: the learner made a wrong move, and can try the step again.
 * - `standing`: the step is complete, and Next advances.
 */
export type LessonPhase = 'playing' | 'asking' | 'doing' | 'mistake' | 'standing';

/** An answer choice. `isTrue` is set once the run has revealed it. */
export interface AnswerView {
  readonly text: LessonText;
  readonly isTrue: boolean | undefined;
  /** The misconception behind a wrong answer. Undefined until revealed. */
  readonly idea?: LessonText | undefined;
}

/** A client request and its response during a lesson step, as shown in a terminal. */
export interface LessonClientResponse {
  readonly client: string;
  readonly line: string;
  readonly answer: string;
  readonly isError: boolean;
}

/** A quiz question, for the summary page. */
export interface QuizQuestion {
  /** Index of its lesson step. */
  readonly stepIndex: number;
  readonly text: LessonText;
  /** Names of the course lessons that explain it. */
  readonly again: readonly string[];
}

/** A named run that a lecture presents in place of a lesson. */
export interface PresentedRun {
  readonly name: string;
  /** Why its steps cannot be shown. */
  readonly problem: 'missing' | 'unreadable' | undefined;
  /** The step's branch, if the steps are on several. */
  readonly branch: { readonly id: number; readonly name: string } | undefined;
}

export interface LessonView {
  /** Set while the user is on a "What if?" detour. */
  readonly isSuspended?: true;
  /** Name in the course, or empty for an imported file. */
  readonly name: string;
  /** Set if the steps are a run's bookmarks. */
  readonly run?: PresentedRun;
  readonly title: LessonText;
  readonly chapter: LessonText | undefined;
  /** Index of the current step, and the number of steps. */
  readonly stepIndex: number;
  readonly stepCount: number;
  /** Every step's kind and text, for the list of steps. */
  readonly outline: readonly Pick<LessonView, 'type' | 'text'>[];
  readonly type: 'see' | 'predict' | 'do' | 'understand';
  readonly phase: LessonPhase;
  readonly text: LessonText;
  readonly answers: readonly AnswerView[];
  /** Kind of item to click instead of choosing an answer. */
  readonly click: 'member' | 'entry' | undefined;
  /** The choices of a question that asks for a member. */
  readonly memberChoices?: readonly string[];
  /** 1-based answer number, or the name of the clicked item. */
  readonly chosen: string | undefined;
  /** Set while the answer plays, so that it counts even if the learner leaves. Never shown. */
  readonly isChosenRight?: boolean;
  /** Correct answer in the same form as {@link chosen}. Undefined until revealed. */
  readonly right: string | undefined;
  /** The misconception behind the chosen answer. Undefined if it was correct. */
  readonly idea: LessonText | undefined;
  readonly because: LessonText | undefined;
  readonly source: LessonText | undefined;
  /** Time to revisit, in virtual µs. */
  readonly moment: number | undefined;
  readonly hint: LessonText | undefined;
  readonly panels: readonly LessonPanel[];
  /** State sketch to check for reachability, as text, if any. */
  readonly draw?: string;
  /** Outcome whose decision point can be queried, if any. */
  readonly decided?: DecisionPointQuestion;
  /**
   * Whether the lesson switched to its own cluster because the learner's did not fit the next step.
   */
  readonly isAnew: boolean;
  /** Most recent client responses in this step, or in the one that it summarizes. */
  readonly heard: readonly LessonClientResponse[];
  /**
   * For a task that must preserve data: acknowledged keys that are missing or stale, although the
   * goal is otherwise met.
   */
  readonly lost: readonly string[];
  /** Once such a task is solved: the learner's commands and the shortest known solution. */
  readonly ways: { readonly own: readonly string[]; readonly known: readonly string[] } | undefined;
  /** The quiz's questions, once it is finished. */
  readonly asked: readonly QuizQuestion[];
  /** Set if the first step has a `picture:`, and so decides what the page shows. */
  readonly guided?: GuidedView;
  /** Set if the header has a `picture:`, which adds to the playground's own views. */
  readonly illustration?: IllustrationView;
  /** Set once a guided step has something to play, which is never before its answer or action. */
  readonly animation?: AnimationView;
}

/** A lesson's entry in the course list. */
export interface LessonSummary {
  readonly name: string;
  readonly title: LessonText;
  readonly chapter: LessonText | undefined;
  readonly stepCount: number;
  readonly isQuiz: boolean;
}

/** A lesson step on the printed sheet. */
export interface SheetStep {
  readonly type: LessonView['type'];
  readonly text: LessonText;
  readonly because: LessonText | undefined;
  readonly answers: readonly {
    readonly text: LessonText;
    readonly idea: LessonText | undefined;
    readonly isTrue: boolean;
  }[];
  /** The correct item to click. */
  readonly clicked: string | undefined;
  /** All items that can be clicked. */
  readonly clickable: readonly string[];
  /** Commands that solve the task. */
  readonly way: readonly string[];
  /** The buttons of a guided task. */
  readonly actions: readonly {
    readonly label: LessonText;
    readonly lines: readonly string[];
    /** What goes wrong if the action is not the solution's next move. */
    readonly idea: LessonText | undefined;
    /** Its 1-based position in the solution, if it is part of it. */
    readonly order: number | undefined;
  }[];
  readonly hint: LessonText | undefined;
  /** Set in a guided lesson. */
  readonly guided: Pick<GuidedView, 'snippet' | 'notes' | 'sampleAnswer'> | undefined;
  /** Duration, including time for reading and discussion. */
  readonly seconds: number;
}

/** Printable lesson sheet for teachers. */
export interface LessonSheet {
  readonly name: string;
  readonly title: LessonText;
  readonly chapter: LessonText | undefined;
  readonly belief: LessonText | undefined;
  readonly source: LessonText | undefined;
  readonly steps: readonly SheetStep[];
}

/** Result of opening a lesson. `line` is 1-based. */
export type OpenLessonResult =
  | { readonly type: 'ok' }
  | {
      readonly type: 'error';
      readonly line: number;
      readonly message: string;
      readonly mistake?: LessonMistake;
    };

/** Returns whether a lesson is built in, and not a file or a run that other people lack. */
export const hasLink = (lesson: LessonView | undefined): lesson is LessonView =>
  lesson !== undefined && lesson.name !== '' && lesson.run === undefined;

/** Returns the member to whose knowledge the picture is limited. The outcome reveals the rest. */
export const viewerOf = ({ phase, guided }: LessonView): string | undefined =>
  phase === 'standing' || phase === 'mistake' ? undefined : guided?.picture.seenBy;

/** Returns whether a step can show its rules, which would give away an open question or task. */
export function showsRules({ type, phase, guided }: LessonView): boolean {
  if (guided?.rules === undefined || guided.sampleAnswer !== undefined) return false;
  if (phase !== 'playing') return phase === 'standing';
  return guided.picture.seenBy === undefined && (type !== 'do' || guided.actions.length > 0);
}

/** Returns whether a step is complete and shows its last frame, from which it can be rewound. */
export const isAtStepEnd = ({ phase, animation }: LessonView, now = 0): boolean =>
  phase === 'standing' && now >= (animation?.tempo.at(-1)?.to ?? 0);
