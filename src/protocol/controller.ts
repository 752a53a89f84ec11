/**
 * What the page can ask of the conductor (the worker that owns the world), and what the conductor tells the page.
 * Comlink carries the calls; updates are pushed. All of it is plain data.
 */

import type { BrokenRule } from '#base/broken-rule.ts';
import type { ManualAction } from '#base/manual-action.ts';
import type { EtcdVersion } from '#base/etcd-version.ts';
import type { BranchComparison } from '#protocol/branch-comparison.ts';
import type { BreakpointAnswer, BreakpointHit, BreakpointView } from '#protocol/breakpoint.ts';
import type { DataAnswer, DataQuery } from '#protocol/data/data.ts';
import type { Explainer } from '#protocol/explain/explainer.ts';
import type { FeedItem, TimelineItem } from '#protocol/feed.ts';
import type { Frame, LogCell, PlaybackSpeed } from '#protocol/frame.ts';
import type { SpaceTimeData, HistoryQuery } from '#protocol/space-time.ts';
import type { LessonSummary, LessonSheet, LessonView, OpenLessonAnswer } from '#protocol/lesson.ts';
import type { TakeoverView } from '#protocol/takeover.ts';
import type {
  OpenFileAnswer,
  OpenRunAnswer,
  SharedRun,
  OpenFileError,
  ViewOptions,
} from '#protocol/shared-run.ts';

/** Options of a new run; undefined keeps the default. Times in µs. */
export interface NewRunOptions {
  readonly nodes?: 1 | 3 | 5 | 7;
  readonly seed?: number;
  readonly profile?: EtcdVersion;
  /** Rules to break on purpose, to see the checks find it. */
  readonly broken?: readonly BrokenRule[];
}

/** Output of a terminal's or form's command. */
export type TerminalEvent =
  | {
      readonly type: 'output';
      readonly terminal: string;
      readonly stderr: boolean;
      readonly text: string;
    }
  /** The foreground command ended: a prompt may be shown. */
  | { readonly type: 'exit'; readonly terminal: string; readonly code: number }
  /** The line is not whole: what is typed next goes on with it. */
  | { readonly type: 'more'; readonly terminal: string }
  /** What stands before the next typed line from now on. */
  | { readonly type: 'prompt'; readonly terminal: string; readonly text: string }
  /** Time is paused and the command needs time: the page offers to run. */
  | { readonly type: 'needs-time'; readonly terminal: string };

/** Something that concerns storage, shown once. */
export type Notice =
  /** The browser keeps nothing, or nothing more. */
  | { readonly type: 'no-storage'; readonly detail: string }
  | { readonly type: 'second-tab' }
  /**
   * The visitor is back at the stored instant. `older`: another version of the engine had played the run, and the
   * present one goes on with what that left, or has played its commands again.
   */
  | { readonly type: 'restored'; readonly now: number; readonly older?: 'goes-on' | 'played-again' }
  /** What was stored cannot be used; `detail` says what is wrong. Nothing is deleted until the user says so. */
  | { readonly type: 'stored-run-broken'; readonly detail: string }
  | { readonly type: 'bad-link'; readonly detail: string }
  /**
   * The link or file was made by another version of the engine: its commands are played, and may come out differently.
   * `isWhole`: the file has the state that the run was in, and the present version goes on with that.
   */
  | {
      readonly type: 'other-engine';
      readonly made: string;
      readonly present: string;
      readonly isWhole?: true;
    }
  /**
   * A run that was given away was replayed up to where it was then (`at`): its trace is the same, or another. Told of a
   * run of another engine, and whenever it is another.
   */
  | {
      readonly type: 'trace-compared';
      readonly same: boolean;
      readonly at: number;
      readonly made: string;
    }
  /**
   * What happened before `since` (virtual µs) fell away, so that memory stays bounded: nothing earlier can be gone to.
   */
  | { readonly type: 'past-forgotten'; readonly since: number }
  /**
   * Another version of the engine played what happened before `since` (virtual µs). `isLost`: the present one plays it
   * otherwise, so that nothing earlier can be gone to; else that is still being found out.
   */
  | { readonly type: 'older-past'; readonly since: number; readonly isLost: boolean }
  /**
   * Something was done in the past: `left` is kept. `pending`: commands of it that had not played yet. `at`: where
   * (virtual µs).
   */
  | {
      readonly type: 'branched';
      readonly left: number;
      readonly pending: number;
      readonly at: number;
    }
  /** The last command was taken back: `line` says what it was, `left` is the branch that still has it. */
  | { readonly type: 'undone'; readonly left: number; readonly line: string }
  /**
   * Another cluster took the place of the one that was there, which can be brought back as `left`. `back`: the one that
   * came is an earlier one itself.
   */
  | { readonly type: 'replaced'; readonly left: number; readonly back: boolean }
  /** Programs outside of the page ask, and time stands still, or the past is looked at. */
  | { readonly type: 'clients-wait' }
  /** A failed check stopped one member, or, without `member`, the engine itself. `report` carries the run. */
  | {
      readonly type: 'engine-failed';
      readonly member: string | undefined;
      readonly detail: string;
      readonly report: string;
    };

/** Pushed at most once per animation frame. */
export interface Update {
  readonly frame: Frame;
  /** New facts since the last update, oldest first; the page keeps a bounded number. */
  readonly feed: readonly FeedItem[];
  /** The whole tape when it changed, else undefined. */
  readonly tape: readonly TimelineItem[] | undefined;
  readonly terminal: readonly TerminalEvent[];
  readonly notices: readonly Notice[];
  /** `feed` does not continue what was told before: another instant is shown now. */
  readonly feedReset: boolean;
  /** The branches of the run when they changed, else undefined. */
  readonly branches: readonly BranchView[] | undefined;
  /** The bookmarks of the run when they or the branches changed, else undefined. */
  readonly bookmarks: readonly BookmarkView[] | undefined;
  /** The breakpoints when they changed, else undefined. */
  readonly breakpoints: readonly BreakpointView[] | undefined;
  /** A breakpoint has just stopped time. */
  readonly stopped: BreakpointHit | undefined;
  /** A run that somebody gave away was opened: how they looked at it. Told once. */
  readonly opened: ViewOptions | undefined;
  /** Where the learner stands in a lesson when that changed, `none` when there is none any more, else undefined. */
  readonly lesson: LessonView | 'none' | undefined;
  /**
   * What a person is asked who decides for a member, when that changed; `none` when nobody does any more, else
   * undefined.
   */
  readonly takeover: TakeoverView | 'none' | undefined;
}

/** A named instant of the run. */
export interface BookmarkView {
  readonly id: number;
  /** The branch that it was set on. */
  readonly branch: number;
  /** Virtual µs. */
  readonly at: number;
  readonly name: string;
  /** The present branch has this instant too: it can be looked at without leaving the branch. */
  readonly here: boolean;
}

/** A stretch of the members' logs; both ends belong to it. */
export interface LogQuery {
  readonly from: number;
  readonly to: number;
}

/** What the members hold of a stretch of their logs, as far as it is neither compacted nor unknown. */
export interface LogWindow extends LogQuery {
  readonly members: readonly { readonly name: string; readonly cells: readonly LogCell[] }[];
}

/** A branch of the run: acting in the past begins one. Times in virtual µs. */
export interface BranchView {
  readonly id: number;
  /** Given by the visitor; empty if none. */
  readonly name: string;
  readonly parent: number | undefined;
  readonly forkedAt: number;
  readonly head: number;
  readonly current: boolean;
}

/**
 * Ways to go on with a word of a line: each of `words` may stand in the place of what is between `from` and the cursor.
 */
export interface Completion {
  readonly from: number;
  readonly words: readonly string[];
}

/** How far a single step goes. */
export type StepSize = 'event' | 'message' | 'state' | 'term';

export interface BootOptions {
  /** Fragment of the page's address, which may hold a run; or the text of a file with one. */
  readonly fragment: string;
  /** Extra storage name for tests that run side by side. */
  readonly scope: string;
  /** Nothing is kept: a page inside another one begins as its link says, each time. */
  readonly forgets?: boolean;
  /**
   * The visitor has seen no request answered yet: the first election and the first request are slow enough to be read.
   */
  readonly newcomer?: boolean;
}

/** How time passes, and the instant that is shown. */
export interface TimeControls {
  play(): Promise<void>;
  pause(): Promise<void>;
  step(size: StepSize): Promise<void>;
  setSpeed(pace: PlaybackSpeed): Promise<void>;
  /** The page cannot be seen: time stands still. */
  setVisible(visible: boolean): Promise<void>;
  /** The visitor asked for reduced motion: time that passes is told a few times a second, what they do at once. */
  setReducedMotion(reduced: boolean): Promise<void>;
  /**
   * Looks at an instant of the branch (virtual µs), without changing anything; at or after its head, comes back to the
   * present.
   */
  seek(at: number): Promise<void>;
  /** Looks at what was before the last step of a size. */
  stepBack(size: StepSize): Promise<void>;
}

/** Every click sends the line that it stands for through `execute`. */
export interface TerminalControls {
  /** Runs a typed line in a terminal (`main`, or a form's name). Output comes in updates. */
  execute(terminal: string, line: string): Promise<void>;
  /** Standard input for the terminal's foreground program. */
  input(terminal: string, text: string, end: boolean): Promise<void>;
  /** Ctrl-C. */
  interrupt(terminal: string): Promise<void>;
  /** Ways to go on with the word at the cursor: commands, flags, keys of the store, members, endpoints, files. */
  complete(terminal: string, line: string, cursor: number): Promise<Completion>;
  /**
   * Pasted text without the prompts, line numbers and marks that it brings from where it was printed; what is to be run
   * one after another.
   */
  cleanPaste(text: string): Promise<readonly string[]>;
}

/** Which run there is, and how it is taken away and brought back. */
export interface RunControls {
  newRun(options: NewRunOptions): Promise<void>;
  /** Goes back to a run whose place another has taken (`replaced`); time is paused then. */
  bringBack(id: number): Promise<void>;
  /** Answers a `stored-run-broken` notice: a new cluster takes the place of what is stored. */
  startOver(): Promise<void>;
  /** Deletes everything this site stored in the browser and starts afresh. */
  deleteStored(): Promise<void>;
  /** The run as a link fragment and as text for a file. @param view how the page looks at it */
  share(view?: ViewOptions): Promise<SharedRun>;
  /**
   * Opens a file that somebody brings: a saved run, a trace, a link or a scenario. Of anything else is told what it is,
   * and the present run goes on.
   * @param name for messages @param terminal where a scenario prints
   * @param toEnd its end can be looked at before time has come there
   */
  openFile(
    name: string,
    file: Uint8Array,
    terminal: string,
    toEnd?: boolean,
  ): Promise<OpenFileAnswer>;
  /**
   * Begins a cluster with keys of a real one, and plays it until they are all there.
   * @param text the scenario that puts them
   */
  openCopy(text: string): Promise<OpenFileError | undefined>;
  /**
   * Opens a run from the text of a file, or from a link (or its fragment). What is wrong with it is told, and the
   * present run goes on.
   */
  openRun(text: string): Promise<OpenRunAnswer>;
  /**
   * The trace up to the shown instant as JSON, with the run that made it. Rejects for a run that cannot be replayed
   * from its beginning.
   */
  traceJson(): Promise<string>;
}

/** The branches of the run, and its bookmarks. */
export interface BranchControls {
  /** Goes over to another branch, at its head; time is paused then. */
  switchBranch(id: number): Promise<void>;
  renameBranch(id: number, name: string): Promise<void>;
  /** Deletes a branch that is not the present one. */
  deleteBranch(id: number): Promise<void>;
  /** What two branches have not in common; undefined if one of them is not there. */
  compareBranches(a: number, b: number): Promise<BranchComparison | undefined>;
  /**
   * Goes back to just before the last command of what is shown and leaves it out: another branch; the one that has it
   * is kept. Time is paused then. Where nothing was done since the run took the place of another, that one comes back.
   */
  undo(): Promise<void>;
  /** Marks an instant (virtual µs) of the present branch; kept with the run. */
  bookmark(at: number, name: string): Promise<void>;
  renameBookmark(id: number, name: string): Promise<void>;
  deleteBookmark(id: number): Promise<void>;
}

export interface BreakpointControls {
  breakpoints(): Promise<readonly BreakpointView[]>;
  /** @param condition of the predicate language */
  addBreakpoint(condition: string): Promise<BreakpointAnswer>;
  removeBreakpoint(id: number): Promise<void>;
  enableBreakpoint(id: number, enabled: boolean): Promise<void>;
}

/** A lesson over the run. Each call is answered when it was taken in; what comes of it is told by updates. */
export interface LessonControls {
  /** Titles of lessons, from their texts. Texts that are none are left out. */
  lessonHeads(
    files: readonly (readonly [name: string, text: string])[],
  ): Promise<readonly LessonSummary[]>;
  /** A lesson as it is printed for who teaches it; undefined if it cannot be played. */
  lessonSheet(name: string, text: string): Promise<LessonSheet | undefined>;
  /**
   * Opens one at a beat (an index), in a cluster of its own. If something is wrong with it, the present cluster stays.
   * @param name in the course, or empty
   */
  openLesson(name: string, text: string, beat: number): Promise<OpenLessonAnswer>;
  /**
   * @param choice the number of an answer from 1, or the name of what was clicked; empty: the run answers, and nobody
   * chose
   */
  answerLesson(choice: string): Promise<void>;
  /** The next beat; after the last one the lesson is over. */
  nextStep(): Promise<void>;
  /** Shows a way to the goal. */
  showWay(): Promise<void>;
  /** The cluster stays, and time runs. */
  leaveLesson(): Promise<void>;
}

/** A person decides for a member; what is asked is told by updates. */
export interface TakeoverControls {
  takeOver(member: string): Promise<void>;
  /**
   * @param event of the message about which it is
   * @param decision undefined: nobody chose in time, and the member takes its own step
   */
  decide(event: number, decision: ManualAction | undefined): Promise<void>;
  /** The member decides for itself again. */
  handBack(): Promise<void>;
}

/**
 * Programs outside of the page, whose connections a server on this machine carries here (`src/sim/external-clients/wire.ts`).
 */
export interface ExternalControls {
  /**
   * Begins anew with nobody connected.
   * @param tell what is for the server
   * @param clientPort the host port of the first member (2379 by default); it does not affect the run
   */
  serveExternal(tell: (text: string) => void, clientPort?: number): Promise<void>;
  /** The server said something. */
  receiveExternal(text: string): Promise<void>;
  /** The server has gone. */
  endExternal(): Promise<void>;
}

/** What the page looks up in the run, at the instant that is shown; nothing is changed by it. */
export interface Lookups {
  /** Cells of the members' logs, for what lies before the newest cells that frames carry; at most 400 indexes of it. */
  log(query: LogQuery): Promise<LogWindow>;
  /** What happened between members and clients in a stretch of time, as far as it is remembered. */
  history(query: HistoryQuery): Promise<SpaceTimeData>;
  /** A question of the data views. Rejects before there is a run. */
  data(query: DataQuery): Promise<DataAnswer>;
}

/**
 * The conductor's calls. Each is declared here, in its group, and answered in the file of the same name in
 * `host/conductor`; what carries it between page and worker (`runtime/browser/open-controller.ts`) knows no names. Arguments and
 * answers are plain data, and a function stands directly among the arguments.
 */
export interface SimController
  extends
    TimeControls,
    TerminalControls,
    RunControls,
    BranchControls,
    BreakpointControls,
    LessonControls,
    TakeoverControls,
    ExternalControls,
    Lookups,
    Explainer {
  /** Opens or restores the stored run, or starts a new one; calls `onUpdate` from then on. */
  boot(options: BootOptions, onUpdate: (update: Update) => void | Promise<void>): Promise<void>;
}
