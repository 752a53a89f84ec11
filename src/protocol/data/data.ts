/**
 * Data source interface for the data views, modeled on etcd's API. It is implemented by the
 * simulated cluster and by remote clusters through their JSON gateway. Flags describe optional
 * capabilities, and the views hide unsupported features. All values are plain data, and times are
 * in virtual µs.
 */

import type { Bytes } from '#base/bytes.ts';

/** Capabilities of a source beyond etcd's API. */
export interface DataFlags {
  /** Accepts `play` commands, which start members, create clusters and run load. */
  readonly faults: boolean;
  /**
   * Exposes state that etcd's API does not: all clients' watchers, each member's leases and the
   * leader's bookkeeping.
   */
  readonly internals: boolean;
  /** Allows modifying keys with etcdctl commands. */
  readonly writes: boolean;
  /** Runs commands in a shell, with files, pipes and terminals for long-running commands. */
  readonly shell: boolean;
}

/** Fields common to all responses: the time, the responding member and any etcd error. */
export interface DataResponseBase {
  readonly at: number;
  readonly member: string;
  /** Set if the member is down or etcd rejected the request. */
  readonly error: string | undefined;
}

/**
 * The keys in [key, rangeEnd). An empty `rangeEnd` selects `key` alone, and `\0` leaves the range
 * open.
 */
export interface KeyRange {
  readonly key: Bytes;
  readonly rangeEnd: Bytes;
}

/** Keys in [key, rangeEnd) of one member's store (a serializable KV.Range). */
export interface RangeQuery {
  readonly type: 'range';
  readonly member: string;
  readonly key: Bytes;
  readonly rangeEnd: Bytes;
  /** 0 for the latest revision. */
  readonly revision: number;
  readonly limit: number;
  /** Allows the source to omit the values. A real cluster also omits them from every long list. */
  readonly keysOnly?: boolean | undefined;
}

export interface StoredKey {
  readonly key: Bytes;
  /** Truncated to {@link VALUE_BYTES_MAX}, or further when many keys are listed. */
  readonly value: Bytes;
  /** Full size of the value in bytes. */
  readonly size: number;
  /** Set if the value was not read: `value` and `size` are then empty. */
  readonly isValueOmitted?: boolean;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  /** Lease ID in hex, or empty. */
  readonly lease: string;
}

export interface RangeQueryResult extends DataResponseBase {
  readonly type: 'range';
  readonly revision: number;
  readonly compactRevision: number;
  readonly count: number;
  readonly keys: readonly StoredKey[];
  /** The ranges that the user may read, if the answer had to be narrowed to them. */
  readonly readable?: readonly KeyRange[] | undefined;
}

/** Maximum bytes of a single value sent to the page. */
export const VALUE_BYTES_MAX = 64 * 1024;

/**
 * Changes to the keys in [key, rangeEnd), newest first. Equivalent to a watch from a past revision.
 */
export interface ChangesQuery {
  readonly type: 'changes';
  readonly member: string;
  readonly key: Bytes;
  readonly rangeEnd: Bytes;
  /** Exclusive upper bound on the main revision, or 0 for none. */
  readonly before: number;
  /** Older revisions are not needed, so a source may skip them. */
  readonly from?: number | undefined;
  readonly limit: number;
}

export interface StoredChange extends StoredKey {
  readonly tombstone: boolean;
  /** Previous value, if the store still has it. */
  readonly before: Bytes | undefined;
  /** Set if `before` or `value` is cut. */
  readonly excerpt?: ChangeExcerpt;
}

/** The part of two large values in which they differ, with some unchanged bytes around it. */
export interface ChangeExcerpt {
  readonly before: Bytes;
  readonly after: Bytes;
  readonly omitsStart: boolean;
  readonly omitsEnd: boolean;
  /** The value that is short enough to reach its end, although the other is cut. */
  readonly complete: 'before' | 'after' | undefined;
  /** Whether the omitted end may contain more changes. */
  readonly isCut: boolean;
}

export interface ChangesQueryResult extends DataResponseBase {
  readonly type: 'changes';
  readonly revision: number;
  readonly compactRevision: number;
  readonly more: boolean;
  readonly changes: readonly StoredChange[];
}

/** Watchers of all members. */
export interface WatchersQuery {
  readonly type: 'watchers';
}

/** Maximum events listed for one watcher. */
export const WATCHER_EVENTS_MAX = 20;

/** An event that a watcher's client received. */
export interface ReceivedEvent {
  readonly key: Bytes;
  readonly revision: number;
  /** Undefined for a deletion. */
  readonly value: Bytes | undefined;
  /** Whether `value` is only the start of the value. */
  readonly isTruncated: boolean;
}

export interface WatcherView {
  readonly member: string;
  readonly client: string;
  /** Command line that opened the watch, if known. */
  readonly line: string;
  /** The process that opened it, or empty if no terminal started that process. */
  readonly process: string;
  readonly call: number;
  readonly watch: number;
  readonly key: Bytes;
  readonly rangeEnd: Bytes;
  readonly state: 'synced' | 'unsynced' | 'victim';
  /** First revision that it watches. */
  readonly since: number;
  readonly nextRevision: number;
  /** The member's latest revision. */
  readonly revision: number;
  /** The latest events, newest first, across reconnects. Absent if they were not recorded. */
  readonly received?: readonly ReceivedEvent[] | undefined;
}

/** A member's watcher counts, from its metrics. */
export interface WatcherCount {
  readonly member: string;
  readonly watchers: number;
  readonly streams: number;
  /** Watchers that have not caught up or whose clients read too slowly. */
  readonly slow: number;
  /** Events waiting to be sent. */
  readonly pending: number;
}

export interface WatchersQueryResult extends DataResponseBase {
  readonly type: 'watchers';
  readonly watchers: readonly WatcherView[];
  /** Provided by sources that cannot list individual watchers. */
  readonly counts?: readonly WatcherCount[];
}

/** Leases as seen by one member (LeaseLeases, LeaseTimeToLive). */
export interface LeasesQuery {
  readonly type: 'leases';
  readonly member: string;
  /** The number of leases to skip. */
  readonly offset?: number | undefined;
  /** A new number makes the source discard the lists that it has cached. */
  readonly asked?: number | undefined;
}

/** Keys listed for one lease. */
export const LEASE_KEYS_MAX = 50;

export interface LeaseRow {
  /** Lease ID in hex. */
  readonly id: string;
  /** TTL in seconds. */
  readonly ttl: number;
  /**
   * Expiry time according to this member. Undefined on followers, since only the leader tracks
   * expiry.
   */
  readonly expiresAt: number | undefined;
  /** At most {@link LEASE_KEYS_MAX}. */
  readonly keys: readonly Bytes[];
  /** Undefined if the keys could not be read. */
  readonly keyCount: number | undefined;
}

export interface LeasesQueryResult extends DataResponseBase {
  readonly type: 'leases';
  /** Whether this member tracks lease expiry. */
  readonly isPrimary: boolean;
  readonly leases: readonly LeaseRow[];
  /** Total number of leases, if `leases` is truncated. */
  readonly count?: number;
  /** The offset of the next page; undefined on the last page. */
  readonly next?: number | undefined;
  /** Set if the list of leases, or the keys of one, may be out of date. */
  readonly isCached?: boolean;
}

/** Users and roles (Auth.UserList, RoleGet, …). */
export interface AuthQuery {
  readonly type: 'auth';
  readonly member: string;
  /**
   * Cache key for sources where the query has side effects on the cluster. Repeating a number
   * returns the previous response.
   */
  readonly asked?: number;
  /** The number of users, and of roles, to skip. */
  readonly offset?: number | undefined;
}

export interface RoleView {
  readonly name: string;
  readonly permissions: readonly {
    readonly kind: 'read' | 'write' | 'readwrite';
    readonly key: Bytes;
    readonly rangeEnd: Bytes;
  }[];
}

export interface AuthQueryResult extends DataResponseBase {
  readonly type: 'auth';
  readonly enabled: boolean;
  readonly revision: number;
  readonly users: readonly { readonly name: string; readonly roles: readonly string[] }[];
  readonly roles: readonly RoleView[];
  /** The offset of the next page; undefined on the last page. */
  readonly next?: number | undefined;
}

/** The v2 tree (GET /v2/keys?recursive=true). */
export interface V2Query {
  readonly type: 'v2';
  readonly member: string;
}

export interface V2Node {
  readonly key: string;
  readonly dir: boolean;
  readonly value: string;
  readonly ttl: number;
  readonly createdIndex: number;
  readonly modifiedIndex: number;
}

export interface V2QueryResult extends DataResponseBase {
  readonly type: 'v2';
  readonly enabled: boolean;
  readonly index: number;
  readonly more: boolean;
  readonly nodes: readonly V2Node[];
}

/** Cluster overview, from one member's Cluster.MemberList and every member's Maintenance.Status. */
export interface ClusterQuery {
  readonly type: 'cluster';
  readonly member: string;
}

/** A member of the configuration, or a simulated machine outside it. */
export interface ClusterRow {
  /** Empty until the member has started. */
  readonly name: string;
  /** Member ID in hex, or empty for a machine that was never a member. */
  readonly id: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
  /** Whether it is in the configuration that the queried member has applied. */
  readonly isMember: boolean;
  /** Self-reported status, or undefined if it is not running. */
  readonly status:
    | {
        readonly version: string;
        readonly role: string;
        readonly term: number;
        readonly lastIndex: number;
        readonly applied: number;
        readonly dbSize: number;
        readonly dbSizeInUse: number;
        /** Quota in bytes, -1 if unlimited, or undefined if not reported. */
        readonly quota: number | undefined;
        /**
         * Time (µs) until which the backend is busy, such as with defragmentation. Undefined if
         * idle.
         */
        readonly busyUntil: number | undefined;
      }
    | undefined;
  /**
   * The leader's match index for this member. Undefined for the leader itself or if there is no
   * leader.
   */
  readonly match: number | undefined;
  readonly alarms: readonly string[];
}

/** An alarm whose member is not in the cluster. It still blocks writes until it is disarmed. */
export interface OrphanedAlarm {
  /** Member ID in hex, or empty if etcd could not identify the member. */
  readonly id: string;
  readonly alarm: string;
}

export interface ClusterQueryResult extends DataResponseBase {
  readonly type: 'cluster';
  readonly version: string;
  readonly rows: readonly ClusterRow[];
  readonly orphanedAlarms: readonly OrphanedAlarm[];
  readonly voters: number;
  readonly quorum: number;
  readonly leader: string;
  /** The leader's last index. */
  readonly lastIndex: number;
}

/** Status and measurements of the load generator. */
export interface TrafficQuery {
  readonly type: 'traffic';
}

/** Requests that completed in one time interval. */
export interface TrafficBucket {
  readonly at: number;
  readonly ok: number;
  readonly failed: number;
  /** Requests that may or may not have taken effect. */
  readonly unknown: number;
  readonly inFlight: number;
  /** Latency percentiles in µs, or 0 if there were no responses. */
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
}

export interface TrafficQueryResult extends DataResponseBase {
  readonly type: 'traffic';
  /** `none` if the load generator was never started in this run. */
  readonly state: 'none' | 'running' | 'stopped';
  /** Settings in command-line form. */
  readonly line: string;
  readonly bucketMicros: number;
  /** Oldest first, at most 120. */
  readonly buckets: readonly TrafficBucket[];
  /** Totals since the load started. */
  readonly total: TrafficBucket;
  /** Requests skipped because too many were in flight. */
  readonly skipped: number;
  readonly kinds: readonly {
    readonly kind: string;
    readonly ok: number;
    readonly failed: number;
    readonly unknown: number;
  }[];
  /** Why requests failed or have an unknown outcome, most frequent first. */
  readonly errors: readonly {
    readonly cause: 'rejected' | 'timeout' | 'refused' | 'broken';
    /** The error of the member or the connection, or empty. */
    readonly message: string;
    readonly count: number;
  }[];
}

export type DataQuery =
  | RangeQuery
  | ChangesQuery
  | WatchersQuery
  | LeasesQuery
  | AuthQuery
  | V2Query
  | ClusterQuery
  | TrafficQuery;

export type DataResponse =
  | RangeQueryResult
  | ChangesQueryResult
  | WatchersQueryResult
  | LeasesQueryResult
  | AuthQueryResult
  | V2QueryResult
  | ClusterQueryResult
  | TrafficQueryResult;

/** Response type for a query type. */
export type ResponseFor<Q extends DataQuery> = Extract<DataResponse, { readonly type: Q['type'] }>;

/** Source of data for the data views. */
export interface DataSource {
  readonly flags: DataFlags;
  ask<Q extends DataQuery>(query: Q): Promise<ResponseFor<Q>>;
}
