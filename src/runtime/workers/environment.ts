/**
 * The browser features that the controller depends on. The worker layer provides the real
 * implementation, and tests use an in-memory one.
 */

import type { MembersSetup } from '#runtime/workers/members.ts';
import type { ProgramRegistry } from '#terminal/program.ts';
import type { Shell } from '#runtime/terminal/terminal.ts';
import type { Bytes } from '#base/bytes.ts';

/** Records to write, or to delete if undefined. */
export type RecordChanges = ReadonlyMap<string, Bytes | undefined>;

/** Persistent storage of named byte records. */
export interface RecordStorage {
  /** Returns all records by name, or those whose names start with `prefix`. */
  read(prefix?: string): Promise<ReadonlyMap<string, Bytes>>;
  /**
   * Applies the changes atomically, after all earlier writes. Until this resolves, closing the tab
   * may roll the write back. Rejects if the browser denies it, which does not affect later writes.
   * @param absent if any of these records exists, the write is denied with a `ConstraintError`
   */
  write(changes: RecordChanges, absent?: readonly string[]): Promise<void>;
  /** Returns the first release's storage files (see version-1.ts), if any. */
  readLegacyFiles(): Promise<ReadonlyMap<string, Bytes>>;
  removeLegacyFiles(): Promise<void>;
}

/**
 * A run's records. Their lock keeps other tabs away as long as they can tell that this one is open.
 * Only ownership.ts guarantees a single writer.
 */
export interface LockedRecords extends RecordStorage {
  /** Lets other tabs open the run. Writes that were submitted still complete. */
  close(): void;
  /** Deletes the records and closes them. */
  remove(): Promise<void>;
}

/** The stored runs of one scope. Each method rejects if the browser denies access. */
export interface RunStorage {
  /** Opens the records that describe the runs. All tabs share them. */
  openList(): Promise<RecordStorage & Partial<Pick<LockedRecords, 'close'>>>;
  /** Resolves to undefined if another tab has the run. */
  openRun(id: string): Promise<LockedRecords | undefined>;
  /** Opens a run without its lock, only to read it. */
  peekRun(id: string): Promise<LockedRecords>;
  /** Returns the IDs of the runs that a tab has, including this one. */
  openRuns(): Promise<ReadonlySet<string>>;
  /** Runs a task once no tab is running another. */
  exclusively<T>(task: () => Promise<T>): Promise<T>;
}

export interface WorkerEnvironment extends MembersSetup {
  /**
   * Waits for the page's first render, so that further loading does not compete with it for CPU.
   */
  readonly yieldToPage?: () => Promise<void>;
  /** Returns monotonic wall time in µs. */
  readonly now: () => number;
  readonly programs: ProgramRegistry;
  readonly shell: () => Shell;
  /** Loads the programs and the shell, which are not needed until the user acts. */
  readonly loadCommands: () => Promise<void>;
  /** Returns the time in ms since 1970. */
  readonly date: () => number;
  readonly storageOf: (scope: string) => RunStorage;
  readonly newRunId: () => string;
  /** Returns a seed for a new cluster that does not specify one. */
  readonly newSeed: () => number;
}
