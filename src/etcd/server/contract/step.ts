/**
 * The interface between the simulator and a member. A member is a pure step function, `step(now,
 * inbox) → outbox`, with no clock and no I/O except the Disk port. It does not know whether it runs
 * in a worker. All types here are plain data so that they can cross a worker boundary.
 */

import type { HttpVersion } from '#base/text/http-syntax.ts';
import type { DurableQuery } from '#etcd/wal/durable-state.ts';
import type { EventId, NodeId, SimTime } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import type { ManualAction } from '#base/manual-action.ts';
import type { Serializable } from '#base/serializable.ts';
import type { EtcdVersion } from '#base/etcd-version.ts';
import type { CrashPoint } from '#etcd/server/contract/crash-points.ts';
import type { LogLineName } from '#etcd/server/contract/log-lines.ts';
import type { ServerSettings } from '#etcd/server/contract/settings.ts';
import type { CoreSettings } from '#etcd/api/settings/values.ts';
import type { Compatibility } from '#base/compatibility-level.ts';

/** One member of `--initial-cluster`. */
export interface InitialMember {
  readonly name: string;
  readonly peerUrls: readonly string[];
}

/**
 * A cluster that its members know before any log entry exists, as in the Raft paper. Deviation:
 * etcd writes all of this to the log.
 */
export interface PresetCluster {
  readonly members: readonly (InitialMember & { readonly clientUrls: readonly string[] })[];
  readonly token: string;
  /** The release that determines the first cluster version. */
  readonly profile: EtcdVersion;
}

/** A member's startup configuration. Mirrors etcd's flags, with times in virtual microseconds. */
export interface MemberConfig extends Compatibility, CoreSettings {
  /** The etcd release to model. */
  readonly profile: EtcdVersion;
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  /** `--listen-peer-urls` and `--listen-client-urls`. */
  readonly listenPeerUrls: readonly string[];
  readonly listenClientUrls: readonly string[];
  readonly initialCluster: readonly InitialMember[];
  readonly initialClusterToken: string;
  readonly initialClusterState: 'new' | 'existing';
  /** `--force-new-cluster`. Restarts from the data on disk as a single-member cluster. */
  readonly forceNewCluster: boolean;
  /** `--data-dir`, used in log output. */
  readonly dataDir: string;
  /**
   * Location of the data directory on the member's disk, used as a file name prefix. Empty for the
   * first directory.
   */
  readonly folder: string;
  readonly checkQuorum: boolean;
  /**
   * `sync` matches etcd's loop, where a save blocks ticks and sends. `async` uses the core's
   * asynchronous storage writes.
   */
  readonly storage: 'sync' | 'async';
  readonly walSegmentBytes: number;
  /** Unix milliseconds at virtual time 0. */
  readonly epochMillis: number;
  /** The run's seed. The member uses PRNG streams named after itself. */
  readonly seed: number;
  /** Rules to break deliberately, to prove that the checkers detect it. */
  readonly broken: readonly BrokenRule[];
  /** The remaining etcd flags. Omitted ones use etcd's defaults ({@link ServerSettings}). */
  readonly settings?: Partial<ServerSettings>;
  readonly presetCluster?: PresetCluster;
  /** Limits the entries in one AppendEntries message. etcd limits only their size. */
  readonly maxAppendEntries?: number;
  /** Rejects requests from an earlier term, as in the Raft paper. etcd drops most of them. */
  readonly rejectStaleTerms?: true;
  /** Uses the Raft paper's rules for election timers, rejected candidates and late votes. */
  readonly paperElections?: true;
}

/**
 * A member as reported by `/members` on the peer port. IDs are hex strings to keep it plain data.
 */
export interface RemoteMember {
  readonly id: string;
  /** Empty until the member has started. */
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

/** One member's view of the cluster. */
export interface RemoteCluster {
  /** Cluster ID in hex. */
  readonly id: string;
  /** Sorted by ID. */
  readonly members: readonly RemoteMember[];
}

/** Context that the simulator provides each time a member starts. */
export interface StartInfo {
  /** The member's 1-based number in the simulator, used as the actor of its trace events. */
  readonly actor: number;
  /** Number of its first trace event, continuing from the previous incarnation. */
  readonly nextEvent: number;
  /** 1 for the first start, 2 after the first restart, … */
  readonly incarnation: number;
  readonly now: SimTime;
  /** See {@link StepInput.wallOffset}. */
  readonly wallOffset?: number;
  /** The event that started the member. */
  readonly cause: EventId;
  /**
   * The cluster as reported by the first reachable peer in `--initial-cluster` (etcd's
   * GetClusterFromRemotePeers), or undefined if none is reachable. Deviation: this is available
   * immediately, whereas etcd needs a round trip.
   */
  readonly remote: RemoteCluster | undefined;
  /** Database metadata left by the previous process in this data directory. */
  readonly database?: DatabaseMetadata;
  /** The database file left by the previous process. Absent for disks of older releases. */
  readonly backend?: StoredBackend;
  /** Storage version set by `etcdutl migrate` since the previous process ran. */
  readonly migratedTo?: string;
}

/**
 * Metadata that etcd and etcdutl read from the database without applying the log. The simulated
 * database is rebuilt from the snapshot and log, so the simulator retains this while the member is
 * down.
 */
export interface DatabaseMetadata {
  /** Applied index at the last change to this metadata. */
  readonly applied: number;
  readonly snapshotIndex: number;
  readonly members: readonly RemoteMember[];
  /** IDs of removed members, in hex. */
  readonly removed: readonly string[];
  /** Cluster version. */
  readonly version: string | undefined;
}

/** The database file as of its last commit. The simulator retains it like `DatabaseMetadata`. */
export interface StoredBackend {
  /** Index of the last entry that the file reflects. */
  readonly applied: number;
  /** The index that etcd writes to the file. 3.4 advances it only when keys or users change. */
  readonly consistentIndex: number;
  /** Revision of the last finished compaction, or -1. */
  readonly finishedCompaction: number;
  /** The file's size, and the part of it that holds data. */
  readonly bytes: number;
  readonly liveBytes: number;
}

/**
 * Returns a pseudo-token for a client authenticated by certificate (`--client-cert-auth`). Clients
 * cannot forge it because its first character is not allowed in a header. HTTP requests carry it in
 * a header named after that character.
 */
export const certificateToken = (name: string): string => `${CERTIFICATE_MARK}${name}`;
export const CERTIFICATE_MARK = '\u0000';

/** Identifies a client call by the client's actor number and its call counter. */
export interface CallId {
  readonly client: number;
  readonly call: number;
}

/** An input to a member. `cause` is the simulator's delivery event. */
export type InboxItem =
  /** The requested wake-up time has arrived. */
  | { readonly type: 'wake'; readonly cause: EventId }
  /**
   * A peer message, encoded by `encodeMessage`. `decision` is the user's manual choice of how the
   * member handles it.
   */
  | {
      readonly type: 'peer';
      readonly message: Bytes;
      readonly cause: EventId;
      readonly decision?: ManualAction;
    }
  /** A peer could not be reached (connection refused): ReportUnreachable. */
  | { readonly type: 'unreachable'; readonly peer: NodeId; readonly cause: EventId }
  /**
   * Round-trip time to a peer, in µs. etcd members probe each other separately from Raft messages.
   */
  | {
      readonly type: 'probed';
      readonly peer: NodeId;
      readonly micros: number;
      readonly cause: EventId;
    }
  /** The peers that are disconnected, and those that connected within etcd's HealthInterval. */
  | {
      readonly type: 'apart';
      readonly peers: readonly NodeId[];
      readonly recent: readonly NodeId[];
      readonly cause: EventId;
    }
  /** The outcome of sending a snapshot: ReportSnapshot. */
  | {
      readonly type: 'snapshot-sent';
      readonly peer: NodeId;
      readonly ok: boolean;
      readonly cause: EventId;
    }
  /** A connection failed before reaching the server, and the process logs the failure. */
  | {
      readonly type: 'complaint';
      readonly line: LogLineName;
      readonly fields: Readonly<Record<string, Serializable>>;
      readonly cause: EventId;
    }
  /**
   * A client opens a call. `method` is a path from `#etcd/api/rpc.ts` and `body` is the encoded
   * first request. `token` is an auth token, a {@link certificateToken} or ''.
   */
  | {
      readonly type: 'call';
      readonly id: CallId;
      readonly method: string;
      readonly body: Bytes;
      readonly token: string;
      /**
       * Metadata `hasleader: true` (clientv3.WithRequireLeader). A member without a leader rejects
       * the call, and ends the stream if it loses its leader.
       */
      readonly requireLeader?: boolean;
      /** Metadata `client-api-version`, which clientv3 sends with every call. */
      readonly apiVersion?: string;
      readonly cause: EventId;
    }
  /** A subsequent request on a streaming call. */
  | {
      readonly type: 'call-message';
      readonly id: CallId;
      readonly body: Bytes;
      readonly cause: EventId;
    }
  /**
   * The client consumed this many response bytes, so as many more may be sent (HTTP/2
   * WINDOW_UPDATE).
   */
  | {
      readonly type: 'call-read';
      readonly id: CallId;
      readonly bytes: number;
      readonly cause: EventId;
    }
  /** The client has finished sending. */
  | { readonly type: 'call-half-close'; readonly id: CallId; readonly cause: EventId }
  /** The client canceled the call or disconnected. */
  | { readonly type: 'call-cancel'; readonly id: CallId; readonly cause: EventId }
  /**
   * An HTTP request (`/version`, `/health`, gateway, v2, etc.). The response arrives as `http-head`
   * and `http-body` replies.
   */
  | {
      readonly type: 'http';
      readonly id: CallId;
      readonly method: string;
      readonly target: string;
      readonly headers: readonly (readonly [string, string])[];
      readonly body: Bytes;
      /** Set if the request is as the user typed it, so that the member must parse and check it. */
      readonly rawVersion?: HttpVersion;
      readonly cause: EventId;
    }
  /** The disk operation `op` is durable now. */
  | { readonly type: 'saved'; readonly op: number; readonly cause: EventId }
  /**
   * `play timeout` forces an immediate campaign. With `stepDown`, a leader acts as if it had lost
   * contact with its peers, and other members do nothing.
   */
  | { readonly type: 'election-timeout'; readonly cause: EventId; readonly stepDown?: true }
  /** Forced by `play trim`: take a snapshot and free the log behind it. */
  | { readonly type: 'trim'; readonly cause: EventId }
  /** SIGTERM: graceful shutdown. A leader transfers leadership first. */
  | { readonly type: 'terminate'; readonly cause: EventId }
  /** Arms the process to crash when it next reaches this point. `''` disarms it. */
  | { readonly type: 'arm'; readonly point: CrashPoint | ''; readonly cause: EventId }
  /** `play crash` forces an assertion failure, with `reason` or a default message. */
  | {
      readonly type: 'fail-assertion';
      readonly reason: string | undefined;
      readonly cause: EventId;
    }
  /**
   * Resets the election timer to fire after `ticks` unless the member receives a message from a
   * leader first. Leaders have no election timer.
   */
  | { readonly type: 'election-timer'; readonly ticks: number; readonly cause: EventId };

export interface StepInput {
  /** The member's monotonic clock in µs, used for ticks, timeouts and leases. */
  readonly now: SimTime;
  /** Error of the machine's wall clock in µs, 0 by default. Unlike `now`, it can jump. */
  readonly wallOffset?: number;
  readonly items: readonly InboxItem[];
}

/** An outgoing Raft message. */
export interface OutMessage {
  readonly to: NodeId;
  readonly message: Bytes;
  /**
   * Message type, such as `MsgApp`. Lets the simulator draw the message and inject faults without
   * decoding it.
   */
  readonly kind: string;
  /** The trace event `message-sent`. */
  readonly event: EventId;
}

/** Part of the response to a call. */
export type Reply =
  | { readonly type: 'message'; readonly id: CallId; readonly body: Bytes; readonly event: EventId }
  /**
   * The end of a call, with a gRPC status code (0 is OK) and message. A unary response is one
   * `message` followed by `end`.
   */
  | {
      readonly type: 'end';
      readonly id: CallId;
      readonly code: number;
      readonly message: string;
      readonly event: EventId;
    }
  | {
      readonly type: 'http-head';
      readonly id: CallId;
      readonly status: number;
      /** The reason phrase, if it is not the status's usual one. */
      readonly reason?: string;
      readonly headers: readonly (readonly [string, string])[];
      readonly event: EventId;
    }
  | {
      readonly type: 'http-body';
      readonly id: CallId;
      readonly body: Bytes;
      readonly last: boolean;
      readonly event: EventId;
    };

/**
 * A disk operation. The simulator completes it with a `saved` inbox item after the modeled latency.
 */
export interface SaveRequest {
  readonly op: number;
  /** Selects which latency applies. */
  readonly target: 'wal' | 'backend' | 'snapshot';
  readonly bytes: number;
  /** The trace event of its submission. */
  readonly event: EventId;
}

/** A small status summary that is always available without a query. */
export interface MemberStatus {
  readonly id: NodeId;
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  readonly learner: boolean;
  readonly term: number;
  readonly vote: NodeId;
  readonly lead: NodeId;
  readonly commit: number;
  readonly applied: number;
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly revision: number;
  readonly compactRevision: number;
  /** Ticks since the election timer was reset, and the current randomized timeout in ticks. */
  readonly electionElapsed: number;
  readonly electionTimeout: number;
  /** Time of the next tick on the member's clock, in µs. */
  readonly nextTickAt: SimTime;
  /** The pending disk operation, or 0 if none. */
  readonly saving: number;
  /** Voter IDs in this member's configuration, in ascending order. */
  readonly voters: readonly NodeId[];
}

/** The reason a member stopped itself. */
export interface Halt {
  readonly type: 'assertion' | 'disk' | 'removed' | 'start' | 'crash-point' | 'terminated';
  readonly message: string;
  /** The event that caused the halt. */
  readonly event: EventId;
}

/**
 * What a member with a large store is spending several steps on. It is `loading` its files and then
 * `replaying` its log before it serves, or `working` in the background afterward.
 */
export type Busy = 'loading' | 'replaying' | 'working';

export interface StepOutput {
  /** Time of the next step on the member's clock, or undefined to wait for an inbox item. */
  readonly wakeAt: SimTime | undefined;
  readonly messages: readonly OutMessage[];
  readonly replies: readonly Reply[];
  readonly saves: readonly SaveRequest[];
  /** This step's trace events, encoded by `TraceWriter.take`. */
  readonly trace: Bytes;
  /** Number of its next trace event. */
  readonly nextEvent: number;
  /** Empty while the member is loading, or if it failed to start. */
  readonly status: MemberStatus;
  readonly busy?: Busy | undefined;
  /**
   * This member's view of the cluster. Only set if the step changed it. A member that is loading or
   * replaying knows only the ID.
   */
  readonly cluster?: RemoteCluster | undefined;
  /** Only set if the step changed it. */
  readonly database?: DatabaseMetadata | undefined;
  /** Only set if the step committed to the database file. */
  readonly backend?: StoredBackend | undefined;
  /** Only set by the member's final step. */
  readonly halt?: Halt | undefined;
}

/**
 * A query from the UI or a predicate. It has no side effects, is not traced, and returns plain
 * data.
 */
export type InspectQuery =
  /**
   * Everything the inspector shows: peer progress, votes, read states, the ready queue and disk
   * writes.
   */
  | { readonly type: 'raft' }
  /** Log entry summaries from `from` to `to`, inclusive. */
  | { readonly type: 'log'; readonly from: number; readonly to: number }
  /** The same range as raw Raft entries, for checkers. */
  | { readonly type: 'entries'; readonly from: number; readonly to: number }
  /** A client's write, by its call and its request ID. Entries `from` to `to` are searched. */
  | {
      readonly type: 'write';
      readonly call: CallId;
      readonly request: bigint;
      readonly from: number;
      readonly to: number;
    }
  /** Up to `limit` keys in [key, rangeEnd) at a revision (0 for the latest). */
  | {
      readonly type: 'keys';
      readonly key: Bytes;
      readonly rangeEnd: Bytes;
      readonly revision: number;
      readonly limit: number;
    }
  /**
   * Up to `limit` retained changes to keys in [key, rangeEnd), newest first, below main revision
   * `before` (0 for all).
   */
  | {
      readonly type: 'key-changes';
      readonly key: Bytes;
      readonly rangeEnd: Bytes;
      readonly before: number;
      readonly limit: number;
    }
  /** Distinct keys, most recently changed first, including deleted ones. Never scans all keys. */
  | { readonly type: 'recent-keys'; readonly limit: number }
  /** Up to 10,000 retained changes in main revisions `from` to `to`, inclusive. */
  | { readonly type: 'changes'; readonly from: number; readonly to: number }
  /** etcd's HashKV at a revision (0 for the latest). */
  | { readonly type: 'hash'; readonly revision: number }
  /** Watchers with position and state. */
  | { readonly type: 'watchers' }
  | {
      readonly type: 'leases';
      /** Limits the result, and gives priority to these leases. */
      readonly sample?: { readonly ids: readonly bigint[]; readonly limit: number };
    }
  /** Users and roles. */
  | { readonly type: 'auth' }
  /** The tree of the v2 store, at most 2,000 nodes. */
  | { readonly type: 'v2-keys' }
  | { readonly type: 'members' }
  | { readonly type: 'disk' }
  /** `member/snap/db` as a file. */
  | { readonly type: 'database' }
  /**
   * A directory listing or the contents of one file. Served by the disk's owner, so it works while
   * the member is down.
   */
  | { readonly type: 'files'; readonly folder: string; readonly name?: string }
  /** The Raft state that would survive a power loss. Also served by the disk's owner. */
  | ({ readonly type: 'durable' } & DurableQuery)
  /** The text of `/metrics`. */
  | { readonly type: 'metrics' }
  /** Digest of the entire engine state, for comparison after a seek. */
  | { readonly type: 'digest' };

/** The API version that etcd reports for a client that sends none. */
export const UNKNOWN_API_VERSION = 'unknown';
