/**
 * Page state: updates from the simulation worker plus the user's choices. It is plain data, changed
 * only by actions.
 */

import type { Polls } from '#web/store/polls.ts';
import type { Lecture } from '#protocol/course/lecture.ts';
import type { Refusal } from '#analysis/findings/diagnosed-files.ts';
import type { Diagnosis } from '#analysis/findings/diagnosis.ts';
import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import type { ReplayedResult } from '#analysis/reachability/check.ts';
import type { HistoryCheckResult, HistoryOptions } from '#protocol/explain/client-history.ts';
import type { ClickerPlace } from '#protocol/bookmark.ts';
import type { BookmarkView, BranchView, Notice } from '#protocol/controller.ts';
import type { QueriedOutcome, DecisionPointResult } from '#protocol/explain/decision-point.ts';
import type { FeedItem, TimelineItem } from '#protocol/feed.ts';
import type { BreakpointHit, BreakpointView } from '#protocol/breakpoint.ts';
import type { Frame } from '#protocol/frame.ts';
import type { LessonView } from '#protocol/lesson.ts';
import type { RunAddress } from '#protocol/saved-runs.ts';
import type { Selection } from '#protocol/selection.ts';
import type { TakeoverView } from '#protocol/takeover.ts';
import type { AddedRuns, OpenFileError, RunProgress } from '#protocol/shared-run.ts';
import type { RelatedEntry, RelatedTime } from '#protocol/explain/why.ts';
import type { RequestInput } from '#protocol/panel-request.ts';
import type { CourseProgress } from '#web/store/saved/course-progress.ts';
import type { FirstAnswers } from '#web/store/saved/lesson-progress.ts';
import { INITIAL_DATA_STATE, type DataState } from '#web/store/data-state.ts';
import type { LoginRequest } from '#web/store/command-lines.ts';
import { NO_DRAFTS, type Drafts } from '#web/store/drafts.ts';
import type { LayoutPreferences, Preferences, Theme } from '#web/store/saved/preferences.ts';
import type { SnapshotImportResult } from '#protocol/data/snapshot.ts';
import { INITIAL_GAME, type TakeoverGame } from '#web/store/takeover-game.ts';
import type { UnsentRequest } from '#web/store/requests/shown-requests.ts';
import { INITIAL_TABS, type TerminalTabs } from '#web/store/terminal/terminal-tabs.ts';
import type { Language } from '#i18n/locales.ts';
import type { Panel, SidePanel } from '#web/store/navigation/panel.ts';
import { PLAYGROUND_ROUTE, type Route } from '#web/store/navigation/route.ts';
import type { StoredValues } from '#protocol/data/stored-values.ts';

/** Maximum number of the Client panel's watches and requests in progress. */
export const ACTIVE_REQUESTS_MAX = 12;

/** The contents of the Client panel's form. */
export interface RequestDraft {
  readonly method: RequestInput['method'];
  readonly key: string;
  readonly value: string;
  /** Whether the user has edited the value, which suggestions then leave alone. */
  readonly isValueTyped?: boolean;
  readonly prefix: boolean;
  readonly serializable: boolean;
}

/** The form is prefilled, so that a visitor's first click works. */
export const FIRST_REQUEST: RequestDraft = {
  method: 'put',
  key: 'fruit',
  value: 'fig',
  prefix: false,
  serializable: false,
};

/** Trace event IDs, as used by feed items, messages and flights. */
export interface Related {
  readonly causes: ReadonlySet<number>;
  readonly effects: ReadonlySet<number>;
  /** Related log entries, highlighted in the log matrix. */
  readonly entries: readonly RelatedEntry[];
  /** Times of the related events, highlighted on the timeline. */
  readonly instants: readonly RelatedTime[];
}

/** Empty value, with nothing highlighted. */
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

/** Target of a context menu: a selectable item, a submenu or the whole cluster view. */
export type MenuTarget =
  | Selection
  | { readonly type: 'disk' | 'clock' | 'crash' | 'links'; readonly member: string }
  | { readonly type: 'stage' | 'partitions' | 'faults' }
  | { readonly type: 'picture' };

/** State changes that bring a newly opened run into view. */
export const SHOW_RUN = { dialog: undefined, route: PLAYGROUND_ROUTE } as const;

export interface MenuState {
  readonly target: MenuTarget;
  readonly x: number;
  readonly y: number;
}

/** The last click's command, and its error if it failed. */
export interface LastCommand {
  readonly line: string;
  readonly error: string | undefined;
  /** Set if the command is a request that goes to the next leader. */
  readonly held?:
    | (Pick<UnsentRequest, 'terminal' | 'after'> & { readonly input: LoginRequest })
    | undefined;
}

export interface SnapshotState {
  readonly file: File;
  /** Key prefix filter. An empty string matches all keys. */
  readonly prefix: string;
  readonly answer: SnapshotImportResult | undefined;
}

export interface HistoryState {
  readonly name: string;
  readonly file: Uint8Array;
  readonly options: HistoryOptions;
  readonly answer: HistoryCheckResult | undefined;
}

export interface DiagnosisInput {
  readonly files: readonly File[];
  /** Whether these are the built-in logs, which the user's files replace instead of joining. */
  readonly isSample: boolean;
}

export interface RefusedFile {
  readonly name: string;
  /** `failed` means that the job itself failed, most likely because it ran out of memory. */
  readonly reason: Refusal | { readonly type: 'failed'; readonly detail: string };
}

/** The input of the Analyze page and its diagnosis. It is kept only in memory. */
export interface DiagnosisState {
  /** The last input that was diagnosed. It stays until the job in `reading` succeeds. */
  readonly done: (DiagnosisInput & { readonly result: Diagnosis }) | undefined;
  /** The input that is being diagnosed, and the progress from 0 to 1. */
  readonly reading: (DiagnosisInput & { readonly part: number }) | undefined;
  /** The files that the last job left out. */
  readonly refused: readonly RefusedFile[];
}

export const NO_DIAGNOSIS: DiagnosisState = { done: undefined, reading: undefined, refused: [] };

/** State of "Can this happen?". */
export interface ReachabilityState {
  /** Until the user draws or checks one, the editor shows an example. */
  readonly drawing: StateSketch | undefined;
  /**
   * For a sketch of the running cluster, how it was simplified. `too-much` means the cluster could
   * not be sketched.
   */
  readonly about: { readonly leftOut: number; readonly lower: number } | 'too-much' | undefined;
  /** `asked` while the search is running. */
  readonly answer: ReplayedResult | 'asked' | undefined;
}

/** State of a search for the point of no return. */
export interface DecisionPointState {
  readonly asked: QueriedOutcome;
  /** Replay progress, from 0 to 1. */
  readonly part: number;
  /** Undefined until the search finishes. */
  readonly answer:
    | DecisionPointResult
    | { readonly type: 'failed'; readonly detail: string }
    | undefined;
}

/** A lesson that is suspended for a "What if?" detour, and the state that returns with it. */
interface SuspendedLesson extends Pick<PlaygroundState, 'openPanels' | 'lastOpenedPanel'> {
  readonly lesson: LessonView;
}

export interface LessonFile {
  readonly name: string;
  readonly text: string;
}

export interface BadParameter {
  readonly name: string;
  readonly value: string;
  readonly problem: 'page' | 'lesson' | 'file' | 'step' | 'port' | 'unknown';
}

/**
 * The search for a newer version of the site. `checking` includes its download, and `ready` means
 * that a reload opens it. `diverted` means that the host redirects or asks for a sign-in.
 */
export type UpdateStatus = 'none' | 'checking' | 'ready' | 'diverted';

/** The notes of an example or lesson. They outlast its runs, which change with the step. */
export interface LessonNote {
  readonly lesson: string;
  readonly received?: string | undefined;
  readonly own?: string | undefined;
}

export interface PlaygroundState {
  readonly phase: 'opening' | 'ready' | 'failed';
  readonly failure: string | undefined;
  /**
   * A file of the site could not be loaded, or a part without a panel of its own failed; a reload
   * is offered.
   */
  readonly loadFailed: boolean;
  /** A parameter of the page's address that could not be used. */
  readonly badParameter: BadParameter | undefined;
  readonly frame: Frame | undefined;
  readonly feed: readonly FeedItem[];
  readonly timeline: readonly TimelineItem[];
  readonly stored: StoredValues;
  readonly branches: readonly BranchView[];
  readonly bookmarks: readonly BookmarkView[];
  readonly clicker?: ClickerPlace | undefined;
  readonly breakpoints: readonly BreakpointView[];
  /** The breakpoint that paused the run. Cleared when playback resumes. */
  readonly stopped: BreakpointHit | undefined;
  readonly notices: readonly NoticeState[];
  /** The run that a reload returns to. Undefined in an embed, and until the user's run opens. */
  readonly address: RunAddress | undefined;
  /** The stored run with the user's latest changes to a lesson or an example. */
  readonly experiment: string | undefined;
  /** Branch being compared with the current one in the comparison dialog. */
  readonly compared: number | undefined;
  /** A file or link that failed to open. */
  readonly unopened: { readonly name: string; readonly reason: OpenFileError } | undefined;
  /** The result of opening several runs, while the Runs dialog shows it. */
  readonly addedRuns?: AddedRuns | undefined;
  /** Set while the runs of a file are being stored. */
  readonly addingRuns?: RunProgress | undefined;
  /** Whether a link or a run file is still being replayed to the moment that it shows. */
  readonly isOpeningMoment: boolean;
  /** Imported history. `answer` is undefined until it has been checked. */
  readonly history: HistoryState | undefined;
  /** Imported etcd snapshot file. `answer` is undefined until it has been read. */
  readonly snapshot: SnapshotState | undefined;
  readonly possible: ReachabilityState;
  readonly decided: DecisionPointState | undefined;
  readonly diagnosis: DiagnosisState;
  readonly update: UpdateStatus;
  readonly terminals: TerminalTabs;
  /** The frame has all other requests. */
  readonly unsentRequests: readonly UnsentRequest[];
  /** The IDs of ended watches that the user has closed. */
  readonly dismissedWatches: readonly number[];
  readonly requestDraft: RequestDraft;
  readonly drafts: Drafts;
  readonly data: DataState;
  readonly lastCommand: LastCommand | undefined;
  /** The number of commands, such as requests and faults, that the page's controls have run. */
  readonly actionCount: number;
  /** Text that the clipboard refused, shown for the user to copy. */
  readonly uncopied: string | undefined;
  /** Whether a command is blocked because the simulation is paused. */
  readonly needsTime: boolean;
  /** The selected item, which the Events tab explains. */
  readonly selected: Selection | undefined;
  /** Whether the explanation may take the client's room. Merely selecting an item leaves it. */
  readonly isWhyExpanded: boolean;
  /** Whether an upright phone pins the Client panel below the cluster. */
  readonly isClientDocked: boolean;
  /** Whether the Events tab has yet to open the question about the leader. */
  readonly hasLeaderQuestion: boolean;
  /**
   * The hovered or focused item. It takes precedence over the selection for highlighting causes and
   * effects.
   */
  readonly pointed: Selection | undefined;
  /** Causes and effects of the hovered or selected item, highlighted in drawings. */
  readonly related: Related;
  /** Members chosen for one side of a partition, or undefined when not choosing. */
  readonly choosing: readonly string[] | undefined;
  /** The current lesson, if any. */
  readonly lesson: LessonView | undefined;
  /** The last lesson file that was opened. A lesson without a name comes from it. */
  readonly lessonFile: LessonFile | undefined;
  /** Set during a detour, when `lesson` is undefined. */
  readonly detour: SuspendedLesson | undefined;
  readonly hasSpotlight: boolean;
  /** The member or log entry in the spotlight. */
  readonly spotlit: string | undefined;
  /** Whether this run's log shows only terms, as in the figures of the Raft paper. */
  readonly hasSquares: boolean;
  /** The note that came with this run, until the user dismisses it. */
  readonly senderNote: string | undefined;
  /** The note that the user has typed for this run in the Share dialog. */
  readonly ownNote: string | undefined;
  readonly lessonNote: LessonNote | undefined;
  /** The user's own layout, while `preferences` has that of a shared run. */
  readonly ownLayout: LayoutPreferences | undefined;
  /** The member that the user has taken over, if any. */
  readonly takeover: TakeoverView | undefined;
  readonly game: TakeoverGame;
  /** The lesson being loaded. */
  readonly lessonOpening: string | undefined;
  /** Whether the address asked for `lessonOpening`, as opposed to a click on the page. */
  readonly isLessonLinked: boolean;
  /** Whether the lesson was opened as a search result, so that it adds nothing to the progress. */
  readonly isLookup: boolean;
  /** Whether the first run will be the default cluster, because nothing is linked or stored. */
  readonly expectsNewCluster: boolean;
  /** Panels that the user or a link has toggled, in the layouts that open panels on demand. */
  readonly openPanels: Partial<Readonly<Record<Panel, boolean>>>;
  readonly lastOpenedPanel: SidePanel | undefined;
  /**
   * Whether the first answer to each of this lesson's questions was correct, keyed by step index.
   */
  readonly firstAnswers: FirstAnswers;
  /** The first answers given during lookups, by lesson. They are saved once the lesson counts. */
  readonly lookupAnswers: Readonly<Record<string, FirstAnswers | undefined>>;
  /**
   * The first answers since the lesson was opened, so that a class does not get an earlier one's
   * score. An answer that was shown without a vote is undefined.
   */
  readonly classAnswers: Partial<FirstAnswers>;
  /** Whether the storage is full or blocked, so that new progress exists only in this tab. */
  readonly isProgressUnsaved: boolean;
  readonly polls: Polls;
  /** The lecture, or the name of the lesson, in the print view. */
  readonly printed: Lecture | string;
  /** The lecture that is being presented, which decides the order of steps. */
  readonly lecture?: Lecture | undefined;
  readonly course: CourseProgress;
  readonly route: Route;
  /** The open dialog. */
  readonly dialog:
    | 'sheet'
    | 'snapshot'
    | 'help'
    | 'new'
    | 'members'
    | 'bookmark'
    | 'branches'
    | 'runs'
    | 'compare'
    | 'share'
    | 'qr'
    | 'export'
    | 'palette'
    | 'breakpoints'
    | undefined;
  /** The open menu and its window position in px. */
  readonly menu: MenuState | undefined;
  /** Member that the Client panel sends to. If undefined, one is chosen for each request. */
  readonly endpoint: string | undefined;
  /**
   * `room` is presentation mode. `embed` shows only the cluster view, for use inside another page.
   */
  readonly mode: PageMode;
  readonly preferences: Preferences;
  readonly language: Language;
  readonly theme: Theme;
}

/** Returns whether the election timeout is so long that elections must be started by hand. */
export const hasSlowTimers = ({ frame }: PlaygroundState): boolean =>
  (frame?.run.electionMicros ?? 0) >= 30_000_000;

/** Recognizes a run that was built from a sketch by its options, which are saved with it. */
export const isPosition = ({ run }: Frame): boolean =>
  run.preset === 'paper' && run.seed === 1 && run.electionMicros === 300_000_000;

/** Returns the state before the first update from the simulation worker. */
export function initialPlaygroundState(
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
    timeline: [],
    stored: {},
    branches: [],
    bookmarks: [],
    breakpoints: [],
    stopped: undefined,
    notices: [],
    address: undefined,
    experiment: undefined,
    compared: undefined,
    unopened: undefined,
    isOpeningMoment: false,
    history: undefined,
    snapshot: undefined,
    diagnosis: NO_DIAGNOSIS,
    possible: {
      drawing: undefined,
      about: undefined,
      answer: undefined,
    },
    decided: undefined,
    update: 'none',
    terminals: INITIAL_TABS,
    unsentRequests: [],
    dismissedWatches: [],
    requestDraft: FIRST_REQUEST,
    drafts: NO_DRAFTS,
    data: INITIAL_DATA_STATE,
    lastCommand: undefined,
    actionCount: 0,
    uncopied: undefined,
    needsTime: false,
    selected: undefined,
    isWhyExpanded: false,
    isClientDocked: false,
    hasLeaderQuestion: false,
    pointed: undefined,
    related: UNRELATED,
    choosing: undefined,
    lesson: undefined,
    lessonFile: undefined,
    detour: undefined,
    hasSpotlight: false,
    spotlit: undefined,
    hasSquares: false,
    senderNote: undefined,
    ownNote: undefined,
    lessonNote: undefined,
    ownLayout: undefined,
    takeover: undefined,
    game: INITIAL_GAME,
    lessonOpening: undefined,
    isLessonLinked: false,
    isLookup: false,
    expectsNewCluster: false,
    openPanels: {},
    lastOpenedPanel: preferences.rail ? 'details' : undefined,
    firstAnswers: {},
    lookupAnswers: {},
    classAnswers: {},
    isProgressUnsaved: false,
    polls: {},
    printed: '',
    course,
    route: PLAYGROUND_ROUTE,
    dialog: undefined,
    menu: undefined,
    endpoint: undefined,
    mode: 'page',
    preferences,
    language,
    theme,
  };
}

/** Returns whether the first election has had its time, so that optional work may start. */
export const isPastStartup = ({ frame }: PlaygroundState): boolean => (frame?.now ?? 0) > 1_000_000;
