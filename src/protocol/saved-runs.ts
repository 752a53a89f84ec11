/** The runs that the browser stores, as the Runs dialog lists them. */

import type { LessonText } from '#protocol/lesson-text.ts';
import type { ViewOptions } from '#protocol/shared-run.ts';

/** The ID of a scope's first run. Releases with one run per scope stored theirs in its place. */
export const FIRST_RUN = 'first';
/** In UTF-16 code units, as in an input's `maxLength`. */
export const RUN_NAME_MAX = 100;

/** Where a run came from. */
export interface RunOrigin {
  /** `copy` is a copy of a real cluster's or a snapshot's keys. */
  readonly type: 'new' | 'link' | 'file' | 'example' | 'lesson' | 'copy';
  /** The name of the file, or the title of the example or lesson. */
  readonly title?: string | LessonText | undefined;
  /** Set if the `lesson` is the user's own run, which a lecture has presented. */
  readonly isOwnRun?: true;
  /** When the cluster of an example or lesson became a stored run, in virtual µs. */
  readonly copiedAt?: number | undefined;
}

export const isFromLesson = ({ type }: RunOrigin): boolean =>
  type === 'example' || type === 'lesson';

/** The page keeps this in its history entry, so that a reload returns to the same run. */
export interface RunAddress {
  readonly id: string;
  /** Whether the run came from a link or a run file. */
  readonly isShared?: boolean;
  /** Whether the user would miss the run. An untouched cluster expires without a notice. */
  readonly hasWork?: boolean | undefined;
  /** Only for a shared run that is not stored: its link's fragment, or its file. */
  readonly source?: string | undefined;
  /** With `source`, whether it has changes that storage lacks. */
  readonly isChanged?: boolean | undefined;
  /** With `source`, the moment and the panels that the page last showed. */
  readonly view?: ViewOptions | undefined;
  /** The run's name, for the tab's title. The history entry leaves it out. */
  readonly name?: string | undefined;
}

/** The facts that tell one unnamed run from another. */
export interface RunDetails {
  readonly seed: number;
  readonly preset: 'etcd' | 'paper';
  /** How far the current branch has run, in virtual µs. */
  readonly length: number;
  readonly branches: number;
  /** The current branch's last request or fault, without passwords. Absent with real keys. */
  readonly lastAction: string | undefined;
}

export interface SavedRun {
  readonly id: string;
  /** Empty unless the user has named the run. A date or a number is added to make it unique. */
  readonly name: string;
  readonly origin: RunOrigin;
  /** Undefined if the run could not be read. */
  readonly members: number | undefined;
  /** When the user last changed the run, or else when it started. In ms since 1970. */
  readonly changedAt: number;
  /** Set if it comes from a file without a date. `changedAt` is then when that was opened. */
  readonly isUndated?: boolean | undefined;
  /** Its size in storage. */
  readonly bytes: number;
  /** Whether it has keys from a real cluster or a snapshot. If so, only a name makes it stay. */
  readonly hasRealData: boolean;
  /** Where the run is open. A run in another tab can be renamed, but not opened or deleted. */
  readonly openIn: 'this-tab' | 'other-tab' | undefined;
  /** Absent if the run could not be read, or an earlier release has just listed it. */
  readonly details?: RunDetails | undefined;
  /** False only for this tab's run, such as an unchanged link. Naming it stores it. */
  readonly isStored: boolean;
  /** Set for this tab's example or lesson until the user changes it. It cannot be named. */
  readonly isUnchangedLesson?: boolean | undefined;
  /** Why the latest changes to this tab's run are not stored. An earlier state may still be. */
  readonly refusal?: 'storage-full' | 'no-storage' | undefined;
  /**
   * Set if plans play a different version of this run, and `current` is its name:
   * - `earlier`: that one continues this one
   * - `separate`: they were edited separately, and that one later
   */
  readonly standing?: { readonly type: 'earlier' | 'separate'; readonly current: string };
  /** The run's earlier versions, from the most recently edited. Omitted if there are none. */
  readonly earlier?: readonly SavedRun[];
}

/** Controls for the stored runs. */
export interface SavedRunControls {
  /**
   * Returns this tab's run, followed by the others from the most recently changed. An earlier
   * version is listed by itself only if it is this tab's.
   */
  listRuns(): Promise<readonly SavedRun[]>;
  /** Updates the open run's name, which another tab may have changed. */
  refreshRunName(): Promise<void>;
  /** Switches to a stored or replaced run, and pauses. If that fails, a notice says why. */
  openSavedRun(id: string): Promise<void>;
  /**
   * An empty name makes the run an unnamed one again. A version with a `standing` becomes a run of
   * its own. Rejects for an unchanged example or lesson.
   * @returns false if the run has been deleted, or `taken` if another run has the name
   */
  renameRun(id: string, name: string): Promise<boolean | 'taken'>;
  /**
   * Makes a version with a `standing` the one that plans play, and all others earlier versions. A
   * tab that shows one of them switches to it. Resolves to false if it has been deleted.
   */
  returnToVersion(id: string): Promise<boolean>;
  /** Deletes a run and its earlier versions. If it is this tab's, a new cluster takes its place. */
  deleteRun(id: string): Promise<void>;
  /** Deletes those of the runs that are still unnamed and not open, and returns their number. */
  deleteUnnamedRuns(ids: readonly string[]): Promise<number>;
  /** Deletes all plans and every run that no other tab has open, and starts a new cluster. */
  deleteStored(): Promise<void>;
}
