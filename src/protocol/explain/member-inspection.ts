/**
 * Detailed member state for the inspector, fetched on demand. Plain data, with times in virtual µs
 * and members identified by name.
 */

export interface SaveInspection {
  readonly op: number;
  readonly entries: number;
}

export interface DiskDetails {
  readonly files: readonly { readonly name: string; readonly bytes: number }[];
  /** Number of WAL segments among the files, and their total size. */
  readonly segments: number;
  readonly walBytes: number;
  /** Index of the snapshot on disk, or 0 if there is none. */
  readonly snapshotIndex: number;
  readonly dbBytes: number;
  readonly dbBytesInUse: number;
  /** Latency range of a WAL write, including fsync. */
  readonly latency: readonly [least: number, most: number];
  /** Injected disk faults, newest last. */
  readonly faults: readonly string[];
}

export interface MemberInspection {
  readonly name: string;
  /** Durable state: term, vote, commit index and the last fsynced entry. */
  readonly term: number;
  readonly vote: string | undefined;
  readonly commit: number;
  readonly stable: number;
  readonly applied: number;
  /** Ticks since the election timer was reset, and the current randomized timeout. */
  readonly elapsedTicks: number;
  readonly timeoutTicks: number;
  readonly tickMicros: number;
  readonly voters: readonly string[];
  readonly learners: readonly string[];
  /** Target of a leadership transfer in progress. */
  readonly transferee: string | undefined;
  /**
   * Pending work: proposals waiting for their entry, reads waiting for a read index, disk writes
   * and unapplied committed entries.
   */
  readonly proposals: number;
  readonly reads: number;
  readonly saves: readonly SaveInspection[];
  readonly unapplied: number;
  readonly leaderChanges: number;
  /** Clock speed, where 1 is accurate. */
  readonly clockRate: number;
  readonly disk: DiskDetails;
}

export type LogLevelName = 'debug' | 'info' | 'warn' | 'error' | 'fatal';

/** A line of etcd's server log. */
export interface MemberLogLine {
  readonly event: number;
  readonly at: number;
  readonly level: LogLevelName;
  /** `raft` for lines from the Raft library. */
  readonly logger: string;
  readonly text: string;
}

/** Filter for log lines. */
export interface MemberLogQuery {
  readonly member: string;
  /** Minimum level. */
  readonly level: LogLevelName;
  /** Words that a line must contain, case-insensitive. */
  readonly text: string;
}
