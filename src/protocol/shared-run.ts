/** A run shared as a link or file, along with the sender's view options. */

import type { RestoredPlan } from '#protocol/course/plan.ts';
import type { LessonMistake } from '#protocol/lesson-mistake.ts';
import type { UnsupportedFileType } from '#base/files/file-type.ts';
import type { SensitiveKind } from '#base/files/sensitive-content.ts';
import type { FileReadError } from '#base/files/read-error.ts';

/**
 * View state of a page: time, playing or paused, and the selected view and panel. Opaque to the
 * engine. Has at most {@link VIEW_ENTRIES_MAX} names made of letters, digits and `-`, with values
 * of at most {@link VIEW_VALUE_MAX} characters, or {@link NOTE_MAX} for the `note`. The page must
 * validate these, since anyone can craft a link.
 */
export type ViewOptions = Readonly<Record<string, string>>;
export const VIEW_ENTRIES_MAX = 16;
export const VIEW_VALUE_MAX = 100;
export const NOTE_MAX = 280;
/** The view options that select the cluster's view and the panels. */
export const LAYOUT_OPTIONS: readonly string[] = ['stage', 'panels', 'closed'];

/**
 * Maximum link length in characters that Firefox, Safari, Chromium, and mail and chat apps handle
 * intact.
 */
export const LINK_CHARACTERS_MAX = 32_000;

/** Maximum link length whose QR code a phone can scan from across a room. */
export const QR_TEXT_MAX = 900;

export interface SharedRun {
  /**
   * URL fragment without `#`. Undefined if the run is too long for a link and can only be shared as
   * a file.
   */
  readonly fragment: string | undefined;
  /** Length of the fragment in characters, even if it is too long. */
  readonly fragmentLength: number;
  /** File contents. */
  readonly file: string;
  readonly contents: RunFileContents;
  /** The moment at which the link and the file open, in virtual µs. */
  readonly at: number;
  /** Set for an example or a lesson that the user has not changed, which is not a run to save. */
  readonly isUnchangedLesson?: boolean;
  /** The parts that only the whole run has, whether or not this is a handout. */
  readonly rest?: RunRest | undefined;
}

export interface ShareChoices {
  /** Whether to export the run as it was at the last call of `fixSharedRun`. */
  readonly isFixed?: boolean;
  /** Whether to export only the current branch, up to the moment at which it opens. */
  readonly isHandout?: boolean;
}

/** The parts of a run that do not lead to the shared moment. */
export interface RunRest {
  /** The end of the timeline in virtual µs, if that is later. */
  readonly end: number | undefined;
  /** The number of later commands on the current branch. */
  readonly commands: number;
  /** The number of later bookmarks on the current branch. */
  readonly bookmarks: number;
  /** The number of other branches. */
  readonly branches: number;
  readonly breakpoints: number;
}

/** A description of a run file. */
export interface RunFileContents {
  /** The run's name, or empty. */
  readonly name: string;
  readonly seed: number;
  readonly branches: number;
  /** Whether the other branches were left out, because the file would be too large. */
  readonly isCut: boolean;
  /** Covers all of its branches. */
  readonly sensitive: readonly SensitiveKind[];
}

/** One file with all named runs. */
export interface NamedRunsFile {
  readonly file: string;
  /** The numbers of runs and plans in the file. It cannot be opened if both are 0. */
  readonly count: number;
  readonly planCount: number;
  /** The runs in the file that have sensitive content. */
  readonly sensitive: readonly {
    readonly name: string;
    readonly kinds: readonly SensitiveKind[];
  }[];
  readonly skipped: readonly {
    readonly name: string;
    readonly reason: 'unreadable' | 'from-disks' | 'too-large';
  }[];
}

/** A file or a run that was not added to the stored runs. */
export interface RunNotAdded {
  readonly name: string;
  /** `real-data` is an unnamed run with real keys, which is never stored. */
  readonly reason: OpenFileError | 'not-a-run' | 'real-data' | 'not-stored';
}

/**
 * The effect of a file's run on a stored one, which is listed as `name`:
 * - `later`: it continues that run, which was called `other`, and has replaced it
 * - `renamed`: it is that run, which was called `other`
 * - `earlier`: it is an earlier version, and is kept under that run
 * - `known`: it is that run, which the file calls `other`
 * - `taken`: it is a different run with the same name, and is listed as `other`
 * - `displaced`: plans have switched to it from a run with the same name, which is now `other`
 * - `file-plays`, `stored-plays`: the run was edited on both computers. Plans play the file's or
 *   the stored version, and the other one is listed as `other`.
 *
 * `separate` means that the user has edited a version of that run which plans did not play.
 */
export interface RunChange {
  readonly type:
    | 'later'
    | 'renamed'
    | 'earlier'
    | 'known'
    | 'taken'
    | 'displaced'
    | 'file-plays'
    | 'stored-plays'
    | 'separate';
  readonly name: string;
  readonly other: string;
}

/** Returns true for the changes after which the user has two versions to choose from. */
export const isEditedOnBoth = ({ type }: RunChange): boolean =>
  type === 'file-plays' || type === 'stored-plays';

/** The number of a file's runs that have been saved or restored. */
export interface RunProgress {
  readonly done: number;
  readonly total: number;
}

export type OnRunProgress = (progress: RunProgress) => void;

/** The result of storing the runs of one or more files. */
export interface AddedRuns {
  readonly added: number;
  /** The number of new versions of stored runs, which `added` leaves out. Omitted if it is 0. */
  readonly versions?: number;
  /** The number of runs that were already stored. */
  readonly known: number;
  readonly failed: readonly RunNotAdded[];
  /** Both are omitted if there are none. */
  readonly plans?: readonly RestoredPlan[];
  readonly changes?: readonly RunChange[];
}

/**
 * Result of opening a run. `where` is a path and line number such as `commands.3.at (line 12)`, or
 * empty if the error concerns the whole file.
 */
export type OpenRunResult =
  | { readonly type: 'ok' }
  | { readonly type: 'error'; readonly where: string; readonly message: string };

/**
 * Why a file could not be opened:
 * - `other`: it was recognized as a different kind of file.
 * - `run`: a saved run is invalid (see {@link OpenRunResult}).
 * - `script`: a scenario line is invalid or failed, as described in `message`.
 * - `lesson`: a lesson has a mistake at `where`, which is its file name and line.
 */
export type OpenFileError =
  | { readonly type: 'unreadable' }
  | { readonly type: 'problem'; readonly problem: FileReadError }
  | { readonly type: 'other'; readonly kind: UnsupportedFileType }
  /** The file contains nothing that a diagnosis can use. */
  | { readonly type: 'no-log' }
  | { readonly type: 'run'; readonly where: string; readonly message: string }
  | { readonly type: 'lesson'; readonly where: string; readonly mistake: LessonMistake }
  | { readonly type: 'script'; readonly message: string };

export type OpenFileResult =
  | { readonly type: 'ok'; readonly isNamed?: true }
  /** The file has several runs, which were stored instead of opened. */
  | { readonly type: 'runs'; readonly runs: AddedRuns }
  /** The file is a lesson and should be opened as one. */
  | { readonly type: 'lesson'; readonly text: string }
  | { readonly type: 'error'; readonly reason: OpenFileError };
