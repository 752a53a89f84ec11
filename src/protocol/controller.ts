/**
 * API between the page and the simulation worker. Calls go through Comlink, and the worker pushes
 * updates. All values are plain data.
 */

import type { ClickerPlace, Slide } from '#protocol/bookmark.ts';
import type { ChangeOutcome } from '#protocol/remote.ts';
import type { TerminalNote } from '#base/notes/terminal-note.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import type { ManualAction } from '#base/manual-action.ts';
import type { EtcdVersion } from '#base/etcd-version.ts';
import type { BranchComparison } from '#protocol/branch-comparison.ts';
import type { AddBreakpointResult, BreakpointHit, BreakpointView } from '#protocol/breakpoint.ts';
import type { ClipControls } from '#protocol/clip.ts';
import type { DataResponse, DataQuery } from '#protocol/data/data.ts';
import type { MemberStates } from '#protocol/data/member-states.ts';
import type { KeyCopies, KeyCopiesQuery } from '#protocol/data/key-copies.ts';
import type { MemberPersistence } from '#protocol/data/persistent-state.ts';
import type { Explainer } from '#protocol/explain/explainer.ts';
import type { FeedItem, TimelineItem } from '#protocol/feed.ts';
import type { Frame, LogCell, PlaybackSpeed } from '#protocol/frame.ts';
import type { SpaceTimeData, HistoryQuery } from '#protocol/space-time.ts';
import type { AnimationCommand } from '#protocol/lesson-animation.ts';
import type { LessonSummary, LessonSheet, LessonView, OpenLessonResult } from '#protocol/lesson.ts';
import type { RunAddress, SavedRunControls } from '#protocol/saved-runs.ts';
import type { PlanControls } from '#protocol/course/plan.ts';
import type { TakeoverView } from '#protocol/takeover.ts';
import type {
  AddedRuns,
  RunChange,
  OnRunProgress,
  NamedRunsFile,
  OpenFileResult,
  OpenRunResult,
  ShareChoices,
  SharedRun,
  OpenFileError,
  ViewOptions,
} from '#protocol/shared-run.ts';
import type { ObjectChoice, ObjectView } from '#protocol/data/objects.ts';
import type { StoredValues } from '#protocol/data/stored-values.ts';

/** Options for a new run. Omitted options keep their defaults. Times are in µs. */
export interface NewRunOptions {
  readonly nodes?: 1 | 3 | 5 | 7;
  readonly seed?: number;
  readonly profile?: EtcdVersion;
  readonly preset?: 'paper';
  readonly rejectStaleTerms?: boolean;
  readonly paperElections?: boolean;
  /** Rules to break deliberately, to demonstrate that the checkers catch the violations. */
  readonly broken?: readonly BrokenRule[];
}

/**
 * The cluster that the page offers as "Raft paper", and that `play new --paper` starts. The preset
 * alone keeps etcd's rules for stale requests and elections, which released lessons depend on.
 */
export const PAPER_CLUSTER = {
  preset: 'paper',
  rejectStaleTerms: true,
  paperElections: true,
} as const;

/** Output of a command run from a terminal or form. */
export type TerminalEvent =
  | {
      readonly type: 'output';
      readonly terminal: string;
      readonly stderr: boolean;
      readonly text: string;
    }
  /**
   * The foreground command exited, so a prompt can be shown. `isAbandoned` is set if it ended only
   * because the run was replaced or moved to another time.
   */
  | {
      readonly type: 'exit';
      readonly terminal: string;
      readonly code: number;
      readonly isAbandoned?: true;
      /** Only a real cluster reports this. */
      readonly outcome?: ChangeOutcome | undefined;
    }
  /** A command holds the terminal. `note` names one that a reload or time travel brought back. */
  | { readonly type: 'running'; readonly terminal: string; readonly note?: TerminalNote }
  /** A pasted command started, or a pasted line went to the running command. */
  | { readonly type: 'entered'; readonly terminal: string; readonly text: string }
  | { readonly type: 'note'; readonly terminal: string; readonly note: TerminalNote }
  /** The running command has started or stopped reading a password. */
  | { readonly type: 'echo'; readonly terminal: string; readonly isOff: boolean }
  /** The line is incomplete and continues with the next input. */
  | { readonly type: 'more'; readonly terminal: string }
  /** `line` continued the incomplete command `start`, so the history keeps them as one entry. */
  | {
      readonly type: 'joined';
      readonly terminal: string;
      readonly start: string;
      readonly line: string;
    }
  /** Sets the prompt for subsequent lines. */
  | { readonly type: 'prompt'; readonly terminal: string; readonly text: string }
  /** The command cannot proceed while the simulation is paused, so the page offers to resume. */
  | { readonly type: 'needs-time'; readonly terminal: string };

/** A one-time notification for the user. */
export type Notice =
  /** Browser storage is unavailable or no longer accepts writes. */
  | { readonly type: 'no-storage'; readonly detail: string }
  | { readonly type: 'storage-full' }
  /** This tab starts with a separate run, because another tab has the user's. */
  | { readonly type: 'second-tab' }
  /** The run that the user chose was not opened, because another tab has it. */
  | { readonly type: 'run-elsewhere' }
  /** Another tab has opened or deleted this tab's run, which continues as a copy. */
  | { readonly type: 'run-taken' }
  /** A part of the stored run was damaged, so it was replayed from its commands. */
  | { readonly type: 'run-rebuilt' }
  /** A file or an edit has changed the versions or the name of a stored run. */
  | { readonly type: 'run-named'; readonly change: RunChange }
  /** A file that was opened during a lecture had plans. */
  | { readonly type: 'plans-restored'; readonly isSaved: boolean }
  /** Storage failed while all runs were being deleted. */
  | { readonly type: 'runs-not-deleted' }
  /** A run was not deleted because another tab has it. */
  | { readonly type: 'run-in-use' }
  /** A run could not be opened because it has been deleted, or the browser refused to store it. */
  | { readonly type: 'run-missing' }
  /** A run could not be opened because storage failed. The current run may still be stored. */
  | { readonly type: 'run-unavailable' }
  /** A bookmark was not added because the run has the maximum number. */
  | { readonly type: 'bookmarks-full' }
  /** A button's command did not start, because no more terminal tabs can be opened. */
  | { readonly type: 'no-free-terminal' }
  /** Playback paused because the tab may run out of memory. */
  | { readonly type: 'run-too-large' }
  /** A replay ended at `at` (virtual µs) for the same reason. */
  | { readonly type: 'replay-too-large'; readonly at: number }
  /** What to look for in the scenario that was just opened, in the user's language. */
  | { readonly type: 'look-for'; readonly text: string }
  /**
   * The saved run was restored at its saved time. `older` is set if a different engine version
   * produced it, and says whether the current version continues from its state or replayed its
   * commands.
   */
  | { readonly type: 'restored'; readonly now: number; readonly older?: 'goes-on' | 'played-again' }
  /** A stored run is unusable, for the reason in `detail`. It is left untouched. */
  | { readonly type: 'stored-run-broken'; readonly detail: string }
  | { readonly type: 'bad-link'; readonly detail: string }
  /**
   * The link or file comes from a different engine version, so replaying its commands may give
   * different results. With `isWhole`, the file includes the run's state, and the current version
   * continues from there.
   */
  | {
      readonly type: 'other-engine';
      readonly made: string;
      readonly present: string;
      readonly isWhole?: true;
    }
  /**
   * A shared run was replayed up to the time it was shared (`at`), and its trace was compared. Sent
   * for runs from a different engine version and whenever the traces differ.
   */
  | {
      readonly type: 'trace-compared';
      readonly same: boolean;
      readonly at: number;
      readonly made: string;
    }
  /**
   * History before `since` (virtual µs) was discarded to bound memory use and can no longer be
   * viewed.
   */
  | { readonly type: 'past-forgotten'; readonly since: number }
  /**
   * History before `since` (virtual µs) was produced by a different engine version. With `isLost`,
   * the current version replays it differently, so it cannot be viewed. Otherwise, the check is
   * still running.
   */
  | { readonly type: 'older-past'; readonly since: number; readonly isLost: boolean }
  /**
   * An action in the past created a branch at `at` (virtual µs). `left` is the previous branch,
   * which is kept, and `pending` is the number of its commands that had not run yet.
   */
  | {
      readonly type: 'branched';
      readonly left: number;
      readonly pending: number;
      readonly at: number;
    }
  /** The last command, `line`, was undone. `left` is the branch that still contains it. */
  | { readonly type: 'undone'; readonly left: number; readonly line: string }
  /**
   * The cluster was replaced, and the previous one can be restored with the ID `left`. `back` is
   * true if the new cluster is itself a restored one. Without `isStored`, only this page has the
   * previous one.
   */
  | {
      readonly type: 'replaced';
      readonly left: string;
      readonly back: boolean;
      readonly isStored: boolean;
    }
  /** A reload has restarted a lesson or an example. The user's changes to it are the run `left`. */
  | { readonly type: 'experiment-kept'; readonly left: string }
  /** External clients are waiting while the simulation is paused or showing the past. */
  | { readonly type: 'clients-wait' }
  /** A replay did not match the original run, which continues. `report` contains the run. */
  | { readonly type: 'replay-differs'; readonly report: string }
  /**
   * A failed assertion stopped a member, or the whole engine if `member` is undefined. `report`
   * contains the run.
   */
  | {
      readonly type: 'engine-failed';
      readonly member: string | undefined;
      readonly detail: string;
      readonly report: string;
    };

/** State pushed to the page, at most once per animation frame. */
export interface Update {
  readonly frame: Frame;
  /** The values at the frame's time. Omitted if unchanged. */
  readonly stored?: StoredValues;
  /** New events since the last update, oldest first. The page keeps a bounded number. */
  readonly feed: readonly FeedItem[];
  /** The full timeline, or undefined if unchanged. */
  readonly timeline: readonly TimelineItem[] | undefined;
  readonly terminal: readonly TerminalEvent[];
  readonly notices: readonly Notice[];
  /** Whether `feed` replaces the earlier items because a different time is now shown. */
  readonly feedReset: boolean;
  /** Set once the history before a restored checkpoint is known. Replaces the whole feed. */
  readonly rebuiltFeed?: readonly FeedItem[];
  /** Set if the frame shows a real cluster, whose generation changes with the cluster ID. */
  readonly isRealCluster?: true;
  /** The run's branches, or undefined if unchanged. */
  readonly branches: readonly BranchView[] | undefined;
  /** The run's bookmarks, or undefined if neither they nor the branches changed. */
  readonly bookmarks: readonly BookmarkView[] | undefined;
  /** Omitted unless the clicker has moved the run itself. */
  readonly clicker?: ClickerPlace;
  /** The breakpoints, or undefined if unchanged. */
  readonly breakpoints: readonly BreakpointView[] | undefined;
  /** The breakpoint that just paused the simulation. */
  readonly stopped: BreakpointHit | undefined;
  /** View options of a run that was just opened. Sent once. */
  readonly opened: ViewOptions | undefined;
  /** The user's own note for a run that was just opened. Sent once. */
  readonly ownNote?: string;
  /** The run that a reload should return to. Omitted if unchanged. */
  readonly address?: RunAddress;
  /** The stored run that has the user's changes to the open lesson. Sent once. */
  readonly experiment?: string;
  /** Lesson progress, `none` if the lesson was closed, or undefined if unchanged. */
  readonly lesson: LessonView | 'none' | undefined;
  /**
   * Prompt for the user who controls a member manually, `none` if the takeover ended, or undefined
   * if unchanged.
   */
  readonly takeover: TakeoverView | 'none' | undefined;
}

/** A named point in time in the run. */
export interface BookmarkView extends Slide {
  readonly id: number;
  /** Branch on which it was created. */
  readonly branch: number;
  /** Virtual µs. */
  readonly at: number;
  /**
   * Whether the current branch also contains this point, so that it can be viewed without switching
   * branches.
   */
  readonly here: boolean;
}

/** Inclusive range of log indexes. */
export interface LogQuery {
  readonly from: number;
  readonly to: number;
}

/** Each member's log entries in a range, excluding compacted and unknown ones. */
export interface LogWindow extends LogQuery {
  readonly members: readonly { readonly name: string; readonly cells: readonly LogCell[] }[];
}

/** A branch of the run, created by acting in the past. Times are in virtual µs. */
export interface BranchView {
  readonly id: number;
  /** User-assigned name, or empty. */
  readonly name: string;
  readonly parent: number | undefined;
  readonly forkedAt: number;
  readonly head: number;
  readonly current: boolean;
  /** The first command line that sets it apart from its parent or one of its children. */
  readonly firstAction?: string | undefined;
}

/** Tab completions. Each of `words` can replace the text between `from` and the cursor. */
export interface Completion {
  readonly from: number;
  readonly words: readonly string[];
}

/** Granularity of a single step. */
export type StepSize = 'event' | 'message' | 'state' | 'term';

export interface BootOptions {
  /** URL fragment, which may encode a run, or the contents of a run file. */
  readonly fragment: string;
  /** The run that the page showed before a reload. It takes precedence over `fragment`. */
  readonly address?: RunAddress | undefined;
  /** Selects a separate set of stored runs. */
  readonly scope: string;
  /** Disables persistence, so that an embedded page always starts from its link. */
  readonly forgets?: boolean;
  /**
   * Whether the user has yet to see a request complete. If so, the first election and request run
   * slowly enough to follow.
   */
  readonly newcomer?: boolean;
  /**
   * Whether a lesson is about to be opened. If so, its code loads while the members start, and time
   * does not advance until `setVisible(true)`. The stored run stays available to other tabs until
   * the lesson ends or `leaveLesson` is called.
   */
  readonly expectsLesson?: boolean;
  /** Without a fragment, starts a cluster with this preset, like a link. */
  readonly preset?: 'paper' | undefined;
  /** Gives new clusters consecutive seeds from this one, instead of random seeds. */
  readonly firstSeed?: number | undefined;
}

/** Playback and time travel controls. */
export interface TimeControls {
  play(): Promise<void>;
  pause(): Promise<void>;
  step(size: StepSize): Promise<void>;
  setSpeed(pace: PlaybackSpeed): Promise<void>;
  /** Reports page visibility. Time stops while the page is hidden. */
  setVisible(visible: boolean): Promise<void>;
  /**
   * With reduced motion, playback updates are sent only a few times a second. User actions still
   * update immediately.
   */
  setReducedMotion(reduced: boolean): Promise<void>;
  /**
   * Shows a past time (virtual µs) on the branch without modifying it. Seeking to or past the head
   * returns to the present.
   */
  seek(at: number): Promise<void>;
  /** Rewinds by one step of the given size. */
  stepBack(size: StepSize): Promise<void>;
  /**
   * Asks the next bookmark's question, plays to the bookmark, or skips there if the run is already
   * on the way. The order is that of a lecture, so it can switch to another branch.
   */
  nextBookmark(): Promise<void>;
  /** Shows the previous bookmark, or the start of the run if there is none. */
  previousBookmark(): Promise<void>;
}

/**
 * Terminal controls. Every click in the UI also sends its equivalent command line through
 * `execute`.
 */
export interface TerminalControls {
  /** Runs a command line in a terminal (`main` or a form's name). Output arrives in updates. */
  execute(terminal: string, line: string): Promise<void>;
  /** Writes to the stdin of the terminal's foreground program. */
  input(terminal: string, text: string, end: boolean): Promise<void>;
  /** Sends Ctrl-C. */
  interrupt(terminal: string): Promise<void>;
  /** Interrupts one of a terminal's programs, even in the background, and spares the others. */
  interruptProcess(process: string): Promise<void>;
  /** Completes the word at the cursor with commands, flags, keys, members, endpoints or files. */
  complete(terminal: string, line: string, cursor: number): Promise<Completion>;
  /**
   * Runs pasted text, passes it to the running program, or returns it for the user to confirm.
   * @param text the input line with the pasted text inserted
   */
  paste(terminal: string, text: string): Promise<PasteResult>;
}

export interface PasteResult {
  /** The new text of the input line, or undefined if the paste was refused. */
  readonly draft: string | undefined;
  /** Notes about text that did not run. Other notes arrive in updates. */
  readonly notes: readonly TerminalNote[];
}

/** Controls for creating, opening and sharing runs. */
export interface RunControls {
  newRun(options: NewRunOptions): Promise<void>;
  /**
   * Exports the run as a URL fragment and as file contents.
   * @param view the page's current view options
   * @param isPresent whether to open at the run's end, which may be later than the page's frame
   */
  share(view?: ViewOptions, isPresent?: boolean, choices?: ShareChoices): Promise<SharedRun>;
  /** Captures the run for `share`, so that several exports agree while time goes on. */
  fixSharedRun(): Promise<void>;
  /** Sets the user's own note. This changes the run, unless it is an example's or a lesson's. */
  setNote(note: string): Promise<void>;
  /** Keeps a shared run's view and panels with that run. This does not count as a change. */
  setLayout(layout: ViewOptions): Promise<void>;
  /**
   * Chooses the picture for the bookmark that is displayed or comes next, or else for the run.
   * @param picture in the syntax of `picture:`, or empty for an automatic one
   */
  setPicture(picture: string): Promise<void>;
  /** Removes the sender's note from the current run. This does not count as a change. */
  dismissNote(): Promise<void>;
  /**
   * Opens a saved run, trace, link or scenario. For any other file, reports its type and keeps the
   * current run.
   * @param name file name for messages
   * @param terminal terminal for a scenario's output
   * @param toEnd whether to run a scenario to its end and pause there
   * @param lookFor shown as a notice once the file is open
   * @param isLinked whether a link can open the scenario again, so that it need not be stored
   */
  openFile(
    name: string,
    file: Uint8Array,
    terminal: string,
    toEnd?: boolean,
    lookFor?: string,
    isLinked?: boolean,
    onProgress?: OnRunProgress,
  ): Promise<OpenFileResult>;
  /**
   * Stores the runs in a file without opening them. Returns undefined if it is not a run file.
   * @param name file name for messages
   */
  addRuns(
    name: string,
    file: Uint8Array,
    onProgress?: OnRunProgress,
  ): Promise<AddedRuns | undefined>;
  /** Exports all named runs, and the plans. Rejects if the list of runs cannot be read. */
  exportNamedRuns(onProgress?: OnRunProgress): Promise<NamedRunsFile>;
  /**
   * Begins a cluster with keys of a real one, and plays it until they are all there.
   * @param text the scenario that puts them
   */
  openCopy(text: string): Promise<OpenFileError | undefined>;
  /**
   * Opens a run from file contents, a link or a link's fragment. On error, reports it and keeps the
   * current run.
   */
  openRun(text: string): Promise<OpenRunResult>;
  /**
   * Returns the trace up to the displayed time as JSON, along with its run. Rejects if the run
   * cannot be replayed from the start.
   * @param until an earlier time at which to end, in virtual µs
   */
  traceJson(until?: number): Promise<string>;
}

/** Branch and bookmark controls. */
export interface BranchControls {
  /** Switches to the head of another branch and pauses. */
  switchBranch(id: number): Promise<void>;
  renameBranch(id: number, name: string): Promise<void>;
  /** Deletes a branch other than the current one. */
  deleteBranch(id: number): Promise<void>;
  /** Compares two branches. Returns undefined if either does not exist. */
  compareBranches(a: number, b: number): Promise<BranchComparison | undefined>;
  /**
   * Starts a new branch just before the last displayed command and pauses. The original branch is
   * kept. If nothing was done since this run replaced another, restores that run instead, unless
   * this one has a name, or is from a run file and has been changed or has an action to revert.
   */
  undo(): Promise<void>;
  /**
   * Bookmarks a time (virtual µs) on the current branch. Bookmarks are saved with the run.
   * @param isNumbered whether to add a number that makes the name unique
   * @returns the bookmark's ID, or undefined if the run has no room for it
   */
  bookmark(at: number, name: string, isNumbered?: boolean): Promise<number | undefined>;
  /** Changes the given texts. An empty question or picture removes it. */
  editBookmark(id: number, changes: Partial<Slide>): Promise<void>;
  deleteBookmark(id: number): Promise<void>;
  /** Restores a bookmark that was deleted since the run was opened, if its branch still exists. */
  restoreBookmark(id: number): Promise<void>;
}

export interface BreakpointControls {
  breakpoints(): Promise<readonly BreakpointView[]>;
  /** @param condition expression in the predicate language */
  addBreakpoint(condition: string): Promise<AddBreakpointResult>;
  removeBreakpoint(id: number): Promise<void>;
  enableBreakpoint(id: number, enabled: boolean): Promise<void>;
}

/** Lesson controls. Each call resolves once it is accepted, and its effects arrive in updates. */
export interface LessonControls {
  /** Returns summaries of the given lesson files, skipping files that are not lessons. */
  lessonSummaries(
    files: readonly (readonly [name: string, text: string])[],
  ): Promise<readonly LessonSummary[]>;
  /**
   * Returns the printable teacher's sheet for a lesson, or undefined if the lesson cannot be run.
   */
  lessonSheet(name: string, text: string): Promise<LessonSheet | undefined>;
  /**
   * Opens a lesson at a step index in a new cluster. On error, keeps the current cluster. Has no
   * effect if `openLesson` or `leaveLesson` is called again before the lesson is ready.
   * @param name the lesson's name in the course, or empty. A name that stands for a run
   * (course/run-scene.ts) needs no text.
   */
  openLesson(name: string, text: string, stepIndex: number): Promise<OpenLessonResult>;
  /**
   * Answers the current question.
   * @param choice 1-based answer number, the name of the clicked item, or empty to reveal the
   * outcome without choosing
   */
  answerLesson(choice: string): Promise<void>;
  /**
   * Advances to the next step, or leaves the lesson after the last one.
   * @param from the step that the user saw. The call is ignored if the lesson has since moved on.
   */
  nextStep(from?: number): Promise<void>;
  /** Goes to the start of a step, by index. Going to the current step replays it. */
  goToStep(step: number): Promise<void>;
  /** Jumps to the end of the current step, and reveals its answer or solution. */
  skipStep(): Promise<void>;
  /** Controls the current step's animation, if it has one. */
  controlAnimation(command: AnimationCommand): Promise<void>;
  /**
   * Runs an action or a typed command in a guided task.
   * @param lines in scenario syntax
   */
  attemptTask(lines: readonly string[]): Promise<void>;
  /** Demonstrates a solution to the current goal. */
  showWay(): Promise<void>;
  /**
   * Leaves the lesson and returns to the cluster from before it. If the learner ran their own
   * commands in the lesson's cluster, a `replaced` notice offers to switch back to it.
   */
  leaveLesson(): Promise<void>;
  /**
   * Leaves the lesson and keeps its cluster in place of the one from before it. If that
   * cluster had any work in it, a `replaced` notice offers to restore it.
   */
  keepLessonCluster(): Promise<void>;
  /**
   * Suspends the lesson and opens a copy of its cluster as it is shown, or discards that copy and
   * returns to the same moment of the lesson.
   */
  toggleDetour(): Promise<void>;
}

/** Controls for operating a member manually. Prompts arrive in updates. */
export interface TakeoverControls {
  takeOver(member: string): Promise<void>;
  /**
   * @param event event ID of the message being decided
   * @param decision undefined if the user did not choose in time, in which case the member acts on
   * its own
   */
  decide(event: number, decision: ManualAction | undefined): Promise<void>;
  /** Returns control to the member. */
  handBack(): Promise<void>;
}

/**
 * Controls for external clients, whose connections a local server relays to the page
 * (`src/sim/external-clients/wire.ts`).
 */
export interface ExternalControls {
  /**
   * Begins anew with nobody connected.
   * @param tell what is for the server
   * @param clientPort the host port of the first member (2379 by default); it does not affect the
   * run
   */
  serveExternal(tell: (text: string) => void, clientPort?: number): Promise<void>;
  /** Handles a message from the server. */
  receiveExternal(text: string): Promise<void>;
  /** Handles the server disconnecting. */
  endExternal(): Promise<void>;
}

/** Read-only queries about the run at the displayed time. */
export interface RunQueries {
  /** Returns log cells older than those included in frames, up to 400 indexes at a time. */
  readonly log: (query: LogQuery) => Promise<LogWindow>;
  /** Returns the retained activity between members and clients in a time range. */
  readonly history: (query: HistoryQuery) => Promise<SpaceTimeData>;
  /** Runs a query for the data views. Rejects if there is no run yet. */
  readonly data: (query: DataQuery) => Promise<DataResponse>;
  /** Returns each member's copy of the most recently written keys. */
  readonly keyCopies: (query: KeyCopiesQuery) => Promise<KeyCopies>;
  /** Adds the result of `keyCopies` to the updates from now on, or stops doing so. */
  readonly followKeys: (query: KeyCopiesQuery | undefined) => Promise<void>;
  /** Returns each member's term, vote and last log index, in memory and on disk. */
  readonly persistentStates: () => Promise<readonly MemberPersistence[]>;
  /** Returns each member's own value for a key. */
  readonly memberStates: (key: string | undefined) => Promise<MemberStates>;
  /** Returns one view for each choice, such as the locks or a client's cache. */
  readonly objects: (choices: readonly ObjectChoice[]) => Promise<readonly ObjectView[]>;
}

/**
 * API of the simulation worker. Each method is declared here in its group and implemented in the
 * matching file of the host's controller. The transport (`runtime/browser/open-controller.ts`) is
 * generic. Arguments and results must be plain data, and callbacks must be top-level arguments.
 */
export interface SimController
  extends
    TimeControls,
    TerminalControls,
    RunControls,
    PlanControls,
    SavedRunControls,
    BranchControls,
    BreakpointControls,
    LessonControls,
    TakeoverControls,
    ExternalControls,
    RunQueries,
    ClipControls,
    Explainer {
  /** Opens or restores the saved run, or starts a new one. Calls `onUpdate` from then on. */
  boot(options: BootOptions, onUpdate: (update: Update) => void | Promise<void>): Promise<void>;
}
