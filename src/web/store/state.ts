/** The page's state: what the conductor told, and what the visitor chose. Plain data; actions.ts alone changes it. */

import type { IncidentAnswer } from '#analysis/incident/answer.ts';
import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import { drawn, EXAMPLES } from '#analysis/reachability/examples.ts';
import type { Answer } from '#analysis/reachability/check.ts';
import type { HistoryAnswer, HistoryOptions } from '#protocol/explain/client-history.ts';
import type { BookmarkView, BranchView, Notice } from '#protocol/controller.ts';
import type { AskedOutcome, DecidedAnswer } from '#protocol/explain/decided.ts';
import type { FeedItem, TimelineItem } from '#protocol/feed.ts';
import type { BreakpointHit, BreakpointView } from '#protocol/breakpoint.ts';
import type { Frame } from '#protocol/frame.ts';
import type { LessonPanel, LessonView } from '#protocol/lesson.ts';
import type { Selection } from '#protocol/selection.ts';
import type { TakeoverView } from '#protocol/takeover.ts';
import type { OpenFileError } from '#protocol/shared-run.ts';
import type { RelatedEntry, RelatedInstant } from '#protocol/explain/why.ts';
import type { RequestInput } from '#web/store/command-lines.ts';
import type { CourseProgress, FirstAnswers } from '#web/store/saved/course-progress.ts';
import { FIRST_DATA, type DataState } from '#web/store/data-state.ts';
import type { Language, Preferences, StepChoice, Theme } from '#web/store/saved/preferences.ts';
import type { SnapshotAnswer } from '#protocol/data/snapshot.ts';
import { FIRST_GAME, type TakeoverGame } from '#web/store/takeover-game.ts';
import type { TerminalState } from '#web/store/terminal/terminal-history.ts';
import { FIRST_TABS, type TerminalTabs } from '#web/store/terminal/terminal-tabs.ts';

/** Feed items kept by the page; older ones fall off. */
export const FEED_MAX = 600;
/** Requests of the form kept. */
export const REQUESTS_MAX = 8;

/** A request of the form and what came of it. */
export interface RequestState {
  readonly id: number;
  /** Its terminal's name. */
  readonly terminal: string;
  readonly input: RequestInput;
  readonly line: string;
  readonly output: TerminalState;
}

/** Ids of events of the trace, as feed items, messages and flights carry them. */
export interface Related {
  readonly causes: ReadonlySet<number>;
  readonly effects: ReadonlySet<number>;
  /** Entries of the logs that lie on the way, for the matrix. */
  readonly entries: readonly RelatedEntry[];
  /** When it happened, for the tape. */
  readonly instants: readonly RelatedInstant[];
}

/** Nothing is lit up. */
export const UNRELATED: Related = {
  causes: new Set(),
  effects: new Set(),
  entries: [],
  instants: [],
};

export type PageMode = 'page' | 'room' | 'embed';

export interface NoticeState {
  readonly id: number;
  readonly notice: Notice;
}

/** What a menu is about: something of the run, a part of what can be done to it, or the stage as a whole. */
export type MenuTarget =
  | Selection
  | { readonly type: 'disk' | 'clock' | 'crash' | 'links'; readonly member: string }
  | { readonly type: 'stage' }
  | { readonly type: 'presets' };

export interface MenuState {
  readonly target: MenuTarget;
  readonly x: number;
  readonly y: number;
}

/** The line of the last click, and what it said if it failed. */
export interface LastCommand {
  readonly line: string;
  readonly error: string | undefined;
}

export interface SnapshotState {
  readonly file: File;
  /** Only keys that begin so; empty: all. */
  readonly prefix: string;
  readonly answer: SnapshotAnswer | undefined;
}

export interface HistoryState {
  readonly name: string;
  readonly file: Uint8Array;
  readonly options: HistoryOptions;
  readonly answer: HistoryAnswer | undefined;
}

export interface IncidentState {
  readonly files: readonly File[];
  /** How much of them has been read, from 0 to 1. */
  readonly part: number;
  /** Undefined until they are read. */
  readonly answer: Extract<IncidentAnswer, { readonly type: 'told' }> | undefined;
}

/** A state of a cluster that is drawn, to ask whether it can happen. */
export interface PossibleState {
  readonly drawing: StateSketch;
  /** Where it comes from the running cluster: what is not as there. `too-much`: the cluster could not be drawn. */
  readonly about: { readonly leftOut: number; readonly lower: number } | 'too-much' | undefined;
  /** `asked`: it is being looked for. */
  readonly answer: Answer | 'asked' | undefined;
}

/** An outcome of the run about which somebody asked when it was decided. */
export interface DecidedState {
  readonly asked: AskedOutcome;
  /** How much of the replays is done, from 0 to 1. */
  readonly part: number;
  /** Undefined until it is known. */
  readonly answer: DecidedAnswer | { readonly type: 'failed'; readonly detail: string } | undefined;
}

export interface BadParameter {
  readonly name: string;
  readonly value: string;
  readonly problem: 'lesson' | 'step' | 'port' | 'unknown';
}

export interface PlaygroundState {
  readonly phase: 'opening' | 'ready' | 'failed';
  readonly failure: string | undefined;
  /** A file of the site could not be loaded, or a part without a panel of its own failed; a reload is offered. */
  readonly loadFailed: boolean;
  /** A parameter of the page's address that could not be used. */
  readonly badParameter: BadParameter | undefined;
  readonly frame: Frame | undefined;
  readonly feed: readonly FeedItem[];
  readonly tape: readonly TimelineItem[];
  readonly branches: readonly BranchView[];
  readonly bookmarks: readonly BookmarkView[];
  readonly breakpoints: readonly BreakpointView[];
  /** What stopped time, until it runs again. */
  readonly stopped: BreakpointHit | undefined;
  readonly notices: readonly NoticeState[];
  /** The run, or one before it, came from a link or a file: what the browser stores is another one. */
  readonly given: boolean;
  /** The branch that is compared with the present one, in its dialog. */
  readonly compared: number | undefined;
  /** A file or link that was not opened. */
  readonly unopened: { readonly name: string; readonly reason: OpenFileError } | undefined;
  /** A history that was brought to be judged; `answer` is undefined until it is. */
  readonly history: HistoryState | undefined;
  /** A snapshot file of a real etcd that was brought; `answer` is undefined until it is read. */
  readonly snapshot: SnapshotState | undefined;
  readonly possible: PossibleState;
  readonly decided: DecidedState | undefined;
  /** Logs of real members that were brought. */
  readonly incident: IncidentState | undefined;
  /** A newer version of the site was found while this page was open. */
  readonly updateReady: boolean;
  readonly terminals: TerminalTabs;
  readonly requests: readonly RequestState[];
  readonly data: DataState;
  readonly lastCommand: LastCommand | undefined;
  /** A command waits for time while time is paused. */
  readonly needsTime: boolean;
  /** What the visitor points at; the why panel answers for it. */
  readonly selected: Selection | undefined;
  /** What the pointer or the focus rests on; its causes and effects are shown before those of what is selected. */
  readonly pointed: Selection | undefined;
  /** Events that led to what is pointed at, or else selected, and events that it led to. Drawings light them up. */
  readonly related: Related;
  /** Members chosen for the other side of a cut; undefined when nobody chooses. */
  readonly choosing: readonly string[] | undefined;
  /** Where the visitor stands in a lesson; undefined: in none. */
  readonly lesson: LessonView | undefined;
  /** A member that the visitor decides for; undefined: all decide for themselves. */
  readonly takeover: TakeoverView | undefined;
  readonly game: TakeoverGame;
  /** The lesson that is being prepared. */
  readonly lessonOpening: string | undefined;
  /** Panels that were opened or closed by hand since this lesson said which it needs. */
  readonly lessonPanels: Partial<Readonly<Record<LessonPanel, boolean>>>;
  /** Whether the first answers to the questions of this lesson were right, by the index of their beat. */
  readonly firstAnswers: FirstAnswers;
  /** Before a class: how many raised their hands for each answer of the present question. */
  readonly hands: readonly number[];
  /** Names of the lessons that are laid out for printing. */
  readonly printed: readonly string[];
  readonly course: CourseProgress;
  /** What lies over the page. */
  readonly dialog:
    | 'course'
    | 'sheet'
    | 'history'
    | 'snapshot'
    | 'attach'
    | 'incident'
    | 'possible'
    | 'defects'
    | 'help'
    | 'new'
    /** The same, at its choice of a release. */
    | 'release'
    | 'branches'
    | 'compare'
    | 'share'
    | 'scenarios'
    | 'palette'
    | 'breakpoints'
    | undefined;
  /** The menu that is open, and where (px of the window). */
  readonly menu: MenuState | undefined;
  /** The endpoint that the request form has, by member; undefined: the leader, or the first member. */
  readonly endpoint: string | undefined;
  /** `room`: for a projector. `embed`: inside another page, the stage alone. */
  readonly mode: PageMode;
  readonly preferences: Preferences;
  readonly language: Language;
  readonly theme: Theme;
}

/** How far a single step goes, as the page is shown. */
export const stepOf = ({
  mode,
  preferences,
}: Pick<PlaygroundState, 'mode' | 'preferences'>): StepChoice =>
  mode === 'room' ? preferences.roomStep : preferences.step;

/** The state before the conductor has spoken. */
export function firstState(
  preferences: Preferences,
  course: CourseProgress,
  language: Language,
  theme: Theme,
): PlaygroundState {
  return {
    phase: 'opening',
    failure: undefined,
    loadFailed: false,
    badParameter: undefined,
    frame: undefined,
    feed: [],
    tape: [],
    branches: [],
    bookmarks: [],
    breakpoints: [],
    stopped: undefined,
    notices: [],
    given: false,
    compared: undefined,
    unopened: undefined,
    history: undefined,
    snapshot: undefined,
    incident: undefined,
    possible: { drawing: drawn(EXAMPLES['figure-8']), about: undefined, answer: undefined },
    decided: undefined,
    updateReady: false,
    terminals: FIRST_TABS,
    requests: [],
    data: FIRST_DATA,
    lastCommand: undefined,
    needsTime: false,
    selected: undefined,
    pointed: undefined,
    related: UNRELATED,
    choosing: undefined,
    lesson: undefined,
    takeover: undefined,
    game: FIRST_GAME,
    lessonOpening: undefined,
    lessonPanels: {},
    firstAnswers: {},
    hands: [],
    printed: [],
    course,
    dialog: undefined,
    menu: undefined,
    endpoint: undefined,
    mode: 'page',
    preferences,
    language,
    theme,
  };
}
