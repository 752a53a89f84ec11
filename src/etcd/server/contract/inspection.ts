/**
 * Result types for inspection queries from the UI and predicates. Results are plain data. Queries
 * have no side effects and are not traced.
 */

import type { DurableState } from '#etcd/wal/durable-state.ts';
import type { ApplyProblem } from '#base/apply-problem.ts';
import type { Bytes } from '#base/bytes.ts';
import type { Serializable, SerializableShape } from '#base/serializable.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import type { InspectQuery } from '#etcd/server/contract/step.ts';

/** The result type of each query type. */
interface InspectResults {
  readonly raft: RaftInspection;
  readonly log: LogInspection;
  readonly entries: readonly Entry[];
  readonly write: WriteInspection;
  readonly keys: KeysInspection;
  readonly 'key-changes': KeyChangesInspection;
  readonly 'recent-keys': { readonly keys: readonly Bytes[] };
  readonly changes: ChangesInspection;
  readonly hash: HashInspection;
  readonly watchers: WatchersInspection;
  readonly leases: LeasesInspection;
  readonly auth: AuthInspection;
  readonly 'v2-keys': V2KeysInspection;
  readonly members: MembersInspection;
  readonly disk: DiskInspection;
  readonly database: Bytes;
  readonly files: Serializable;
  readonly durable: DurableState;
  readonly metrics: { readonly text: string };
  readonly digest: DigestInspection;
}

/** The result of a query, or undefined if the member is not running. */
export type InspectResult<Query extends InspectQuery> =
  | SerializableShape<InspectResults[Query['type']]>
  | undefined;

/** Result of the `raft` query. */
export interface RaftInspection {
  readonly id: bigint;
  readonly clusterId: bigint;
  readonly role: string;
  readonly term: number;
  readonly vote: bigint;
  readonly lead: bigint;
  readonly commit: number;
  readonly applied: number;
  /** Last durable index on this member. */
  readonly stable: number;
  /** Last index written to the WAL, synced or not. Unknown after a halt, as a write may fail. */
  readonly written?: number;
  readonly electionElapsed: number;
  readonly electionTimeout: number;
  /**
   * Whether the member has published its attributes and serves clients. Until then, requests wait.
   */
  readonly serving: boolean;
  /** Number of client requests waiting for the member to start serving. */
  readonly held: number;
  /** Voter and learner IDs, in ascending order. */
  readonly voters: readonly bigint[];
  readonly learners: readonly bigint[];
  /**
   * On a candidate, every member it requested a vote from. `granted` is undefined until that member
   * responds.
   */
  readonly votes: readonly { readonly id: bigint; readonly granted: boolean | undefined }[];
  /** On a leader, the replication progress of each peer. */
  readonly progress: readonly {
    readonly id: bigint;
    readonly state: string;
    readonly match: number;
    readonly next: number;
    readonly inflight: number;
    readonly paused: boolean;
    readonly active: boolean;
    readonly pendingSnapshot: number;
    readonly learner: boolean;
  }[];
  /** Target of a leadership transfer, or 0n if none. */
  readonly transferee: bigint;
  /** Number of pending proposals, and of reads waiting for a read index. */
  readonly proposals: number;
  readonly reads: number;
  /** On a leader with unconfirmed reads, the number of voters that have confirmed the oldest. */
  readonly readAcks?: number;
  /** Disk writes in flight. */
  readonly saves: readonly { readonly op: number; readonly entries: number }[];
  /** Number of leader changes seen since this member started. */
  readonly leaderChanges: number;
}

/** Summary of a log entry. */
export interface LogCellInspection {
  readonly index: number;
  readonly term: number;
  readonly kind: 'normal' | 'empty' | 'conf-change' | 'cluster';
  /** For example `foo=bar`, `del foo`, `txn` or `+etcd-4`. */
  readonly label: string;
  /** Durable on this member. */
  readonly stable: boolean;
}

/** Result of the `log` query. */
export interface LogInspection {
  readonly firstIndex: number;
  readonly lastIndex: number;
  /**
   * Index of the last bootstrap entry (configuration, first empty entry, publishes and cluster
   * version).
   */
  readonly bootstrapTo: number;
  /** The requested entries that exist in the log, in ascending order. */
  readonly cells: readonly LogCellInspection[];
}

/** Result of the `write` query. */
export interface WriteInspection {
  /** Whether the member has yet to append or forward it. */
  readonly isQueued: boolean;
  /** Whether its call waits for an alarm that the member proposed instead. */
  readonly isAlarm: boolean;
  readonly entry: { readonly index: number; readonly term: number } | undefined;
  /** Known only directly after the step that applied it. */
  readonly problem: ApplyProblem | undefined;
}

/** Result of the `keys` query. */
export interface KeysInspection {
  readonly revision: number;
  readonly compactRevision: number;
  readonly count: number;
  readonly more: boolean;
  /** etcd's error message if the revision cannot be read. */
  readonly error: string;
  readonly keys: readonly {
    readonly key: Bytes;
    readonly value: Bytes;
    readonly createRevision: number;
    readonly modRevision: number;
    readonly version: number;
    readonly lease: bigint;
  }[];
}

/** Result of the `changes` query, oldest first. */
export interface ChangesInspection {
  readonly changes: readonly {
    readonly key: Bytes;
    readonly value: Bytes;
    readonly createRevision: number;
    readonly modRevision: number;
    /** Position within the main revision, from 0. */
    readonly sub: number;
    readonly version: number;
    readonly lease: bigint;
    readonly tombstone: boolean;
  }[];
}

/** Result of the `key-changes` query, newest first. */
export interface KeyChangesInspection {
  readonly revision: number;
  readonly compactRevision: number;
  /** Whether older changes exist. */
  readonly more: boolean;
  readonly changes: readonly {
    readonly key: Bytes;
    readonly value: Bytes;
    readonly createRevision: number;
    readonly modRevision: number;
    readonly version: number;
    readonly lease: bigint;
    readonly tombstone: boolean;
    /** Previous value, if the key existed and the store still has that revision. */
    readonly before: Bytes | undefined;
  }[];
}

/** Result of the `auth` query. */
export interface AuthInspection {
  readonly enabled: boolean;
  readonly revision: number;
  readonly users: readonly { readonly name: string; readonly roles: readonly string[] }[];
  readonly roles: readonly {
    readonly name: string;
    readonly permissions: readonly {
      readonly kind: 'read' | 'write' | 'readwrite';
      readonly key: Bytes;
      readonly rangeEnd: Bytes;
    }[];
  }[];
}

/** Result of the `v2-keys` query, with nodes in pre-order. */
export interface V2KeysInspection {
  readonly enabled: boolean;
  readonly index: number;
  readonly more: boolean;
  readonly nodes: readonly {
    readonly key: string;
    readonly dir: boolean;
    readonly value: string;
    readonly ttl: number;
    readonly createdIndex: number;
    readonly modifiedIndex: number;
  }[];
}

/** Result of the `hash` query. */
export interface HashInspection {
  /** -1 if the revision cannot be read. */
  readonly hash: number;
  readonly revision: number;
  readonly compactRevision: number;
}

/** Result of the `watchers` query. */
export interface WatchersInspection {
  readonly count: number;
  readonly watchers: readonly {
    readonly client: number;
    readonly call: number;
    readonly watch: number;
    readonly key: Bytes;
    readonly rangeEnd: Bytes;
    readonly state: string;
    /** Next revision to deliver to this watcher. */
    readonly nextRevision: number;
  }[];
}

/** Result of the `leases` query. */
export interface LeasesInspection {
  readonly isPrimary: boolean;
  /** In hex, as etcdctl prints them. */
  readonly ids: readonly string[];
  readonly leases: readonly {
    readonly id: bigint;
    readonly ttl: bigint;
    readonly expiresAt: number | undefined;
    readonly keys: readonly Bytes[];
  }[];
}

/** Result of the `members` query. */
export interface MembersInspection {
  readonly version: string;
  /** Distinct alarm names, such as `NOSPACE`. */
  readonly alarms: readonly string[];
  /** Each alarm with the member that raised it. */
  readonly raised: readonly { readonly id: bigint; readonly alarm: string }[];
  readonly members: readonly {
    readonly id: bigint;
    readonly name: string;
    readonly peerUrls: readonly string[];
    readonly clientUrls: readonly string[];
    readonly isLearner: boolean;
  }[];
}

/** Result of the `disk` query. */
export interface DiskInspection {
  readonly files: readonly { readonly name: string; readonly bytes: number }[];
  readonly dbSize: number;
  readonly dbSizeInUse: number;
  /** Effective quota in bytes, or -1 if disabled. */
  readonly quota: number;
  /**
   * Time on the member's clock when the defragmentation blocking the backend ends, in µs, or -1 if
   * none is running.
   */
  readonly defragmentedAt: number;
  readonly snapshotIndex: number;
}

/** Result of the `digest` query: the hex SHA-256 of the entire state. */
export interface DigestInspection {
  readonly digest: string;
}
