/**
 * All state of a running member. The other server modules are functions over this state, one
 * concept each. member.ts owns it and checkpoint.ts encodes it.
 */

import type { AutoCompactor } from '#etcd/server/state/compactor.ts';
import type { SnapshotStreams, WatchStreams } from '#etcd/server/state/streams.ts';
import type {
  ApplyJob,
  ForwardedCall,
  LeaderTransfer,
  LeaseWait,
} from '#etcd/server/state/waits.ts';
import type { EventId, LogIndex, NodeId, SimTime, Term } from '#base/brand.ts';
import type { ConfState } from '#etcd/raft/state.ts';
import type { RaftState } from '#etcd/raft/raft-state.ts';
import type { MemoryStorage } from '#etcd/raft/log/memory-storage.ts';
import type { RawNode } from '#etcd/raft/raw-node.ts';
import type { Disk } from '#etcd/wal/disk.ts';
import type { Wal } from '#etcd/wal/wal.ts';
import type { WatchableStore } from '#etcd/mvcc/watch/watchable-store.ts';
import type { CorruptionChecks } from '#etcd/server/state/corruption.ts';
import type { Calls } from '#etcd/server/state/calls.ts';
import type {
  DatabaseMetadata,
  CallId,
  Halt,
  InboxItem,
  MemberConfig,
  StartInfo,
} from '#etcd/server/contract/step.ts';
import type { ClusterId } from '#etcd/server/contract/ids.ts';
import type { Alarms } from '#etcd/server/state/alarms.ts';
import type { AuthStore } from '#etcd/auth/auth-store.ts';
import type { V2Store } from '#etcd/v2store/store.ts';
import type { SimpleTokenStore } from '#etcd/auth/tokens.ts';
import type { Lessor } from '#etcd/lease/lessor.ts';
import type { InnerCalls } from '#etcd/server/state/inner-calls.ts';
import type { BackendWork } from '#etcd/server/state/backend.ts';
import type { CrashPoint } from '#etcd/server/contract/crash-points.ts';
import type { Membership } from '#etcd/server/state/membership.ts';
import type { Metrics } from '#etcd/server/state/metrics.ts';
import type { V2Calls } from '#etcd/server/state/v2-calls.ts';
import type { PeerStats } from '#etcd/server/state/v2-stats.ts';
import type { Outbox } from '#etcd/server/state/outbox.ts';
import type { Peers } from '#etcd/server/state/peers.ts';
import type { PendingSave } from '#etcd/server/state/saves.ts';
import type { Proposals } from '#etcd/server/state/proposals.ts';
import type { CallRead, ReadLoop } from '#etcd/server/state/reads.ts';
import type { RangeStreams } from '#etcd/server/state/range-streams.ts';
import type { RequestIds } from '#etcd/server/state/request-ids.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import type { Jobs } from '#etcd/server/state/jobs.ts';
import type { PacedWork } from '#etcd/server/state/paced-work.ts';
import { isOlder } from '#etcd/api/releases/minor-versions.ts';

/**
 * The replicated state machine, identical on all members that have applied the same entries.
 * Installing a snapshot replaces it entirely.
 */
export interface StateMachine {
  readonly kv: WatchableStore;
  cluster: Membership;
  alarms: Alarms;
  lessor: Lessor;
  auth: AuthStore;
  v2: V2Store;
  confState: ConfState;
  appliedIndex: LogIndex;
  appliedTerm: Term;
  /** Index of the last entry that changed keys, users or roles. */
  changedIndex: LogIndex;
}

/** Copies a state machine with a fixed property order (see {@link partsOf}). */
export const normalizeStateMachine = (from: StateMachine): StateMachine => ({
  kv: from.kv,
  cluster: from.cluster,
  alarms: from.alarms,
  lessor: from.lessor,
  auth: from.auth,
  v2: from.v2,
  confState: from.confState,
  appliedIndex: from.appliedIndex,
  appliedTerm: from.appliedTerm,
  changedIndex: from.changedIndex,
});

/**
 * Storage loop state that persists between steps. Times are in µs on the member's clock, and 0
 * means unset.
 */
export interface LoopState {
  nextTickAt: SimTime;
  /** Time of the last tick delivered to the core, or the start time before the first. */
  tickedAt: SimTime;
  /**
   * Whether a tick arrived while a save blocked the loop. The ticker buffers one and drops the
   * rest.
   */
  isTickHeld: boolean;
  /**
   * When to fast-forward the election ticks of a newly started member with peers (etcd's
   * adjustTicks).
   */
  forwardTicksAt: SimTime;
  /** Number of the last disk operation. */
  lastOp: number;
  /** In-flight writes, oldest first. The synchronous loop has at most one. */
  saves: PendingSave[];
  /** Commit index as of the last Ready. */
  knownCommit: LogIndex;
  /** Trace event of the last commit index advance, or 0 if none. */
  commitEvent: EventId;
  /** Leader as of the last Ready. */
  knownLead: NodeId;
  /** When the leader was lost, or the start time if there has been none. */
  leaderLostAt: SimTime;
  /** Number of leader changes seen. */
  leaderChanges: number;
  /** When this member last became leader, or 0 if never. */
  electedAt: SimTime;
  /** Applied index of the last Raft snapshot. */
  snapshotIndex: LogIndex;
  /** Whether the member serves clients, which it does once its published attributes are applied. */
  isServing: boolean;
  /** When to next check the cluster version. */
  versionCheckAt: SimTime;
  /** When to next sync unsynced watchers, or 0 if there are none. */
  watchSyncAt: SimTime;
  /**
   * When to retry victim watchers, whose batch did not fit in their stream. 0 if there are none or
   * their streams are still full.
   */
  victimsAt: SimTime;
  /** When to commit pending changes to the backend, or 0 if there are none. */
  backendCommitAt: SimTime;
  /** When the next batch of physical compaction is due. */
  compactionAt: SimTime;
  /** When the current physical compaction started. */
  compactionSince: SimTime;
  /** The work currently holding the backend locks. */
  backend: BackendWork;
  /**
   * Committed entries waiting for the backend, oldest first. Writes are rejected once the gap
   * exceeds 5000 entries.
   */
  applyQueue: ApplyJob[];
  /** Reads waiting for the backend. Bounded by the open calls. */
  blockedReads: CallRead[];
  /** Other calls waiting for the backend, oldest first. Bounded by the open calls. */
  blockedCalls: CallRead[];
  /** Calls waiting for physical compaction to finish. */
  compactWaits: CompactWait[];
  /** When the lessor next checks for expired leases. */
  leaseCheckAt: SimTime;
  /**
   * When a removed member stops. This is delayed by a second so that its peers learn of the
   * removal.
   */
  stopAt: SimTime;
  /**
   * When the leader next checks for expired v2 keys. 0 if no key expires or this member is not the
   * leader.
   */
  syncAt: SimTime;
  /** The crash point at which the process is armed to crash. */
  armed: CrashPoint | undefined;
  /** Versions reported since the leader's last poll. Empty when no poll is pending. */
  memberVersions: readonly { readonly id: NodeId; readonly version: string }[];
  /**
   * Forces a Raft snapshot regardless of the applied count, because an older release cannot read
   * the earlier log.
   */
  isSnapshotForced: boolean;
  /** Commit index on disk at startup. Entries up to it are replayed. */
  recoveredCommit: number;
  /** Time of the next slice of background work, or 0 if there is none. */
  sliceAt: SimTime;
  /** Decodes the received snapshot of the oldest save. */
  incoming: PacedWork<StateMachine> | undefined;
  /** Until then, the log keeps the entries that the recipient of a large snapshot needs next. */
  keepsLogUntil: SimTime;
}

/** Copies a loop state with a fixed property order (see {@link partsOf}). */
export const normalizeLoopState = (from: LoopState): LoopState => ({
  nextTickAt: from.nextTickAt,
  tickedAt: from.tickedAt,
  isTickHeld: from.isTickHeld,
  forwardTicksAt: from.forwardTicksAt,
  lastOp: from.lastOp,
  saves: from.saves,
  knownCommit: from.knownCommit,
  commitEvent: from.commitEvent,
  knownLead: from.knownLead,
  leaderLostAt: from.leaderLostAt,
  leaderChanges: from.leaderChanges,
  electedAt: from.electedAt,
  snapshotIndex: from.snapshotIndex,
  isServing: from.isServing,
  versionCheckAt: from.versionCheckAt,
  watchSyncAt: from.watchSyncAt,
  victimsAt: from.victimsAt,
  backendCommitAt: from.backendCommitAt,
  compactionAt: from.compactionAt,
  compactionSince: from.compactionSince,
  backend: from.backend,
  applyQueue: from.applyQueue,
  blockedReads: from.blockedReads,
  blockedCalls: from.blockedCalls,
  compactWaits: from.compactWaits,
  leaseCheckAt: from.leaseCheckAt,
  stopAt: from.stopAt,
  syncAt: from.syncAt,
  armed: from.armed,
  memberVersions: from.memberVersions,
  isSnapshotForced: from.isSnapshotForced,
  recoveredCommit: from.recoveredCommit,
  sliceAt: from.sliceAt,
  incoming: from.incoming,
  keepsLogUntil: from.keepsLogUntil,
});

/** A compaction request with `physical` set, waiting for `revision` to be compacted. */
export interface CompactWait {
  readonly call: CallId;
  readonly revision: number;
}

export interface ServerState {
  readonly config: MemberConfig;
  readonly info: StartInfo;
  readonly self: NodeId;
  readonly clusterId: ClusterId;
  readonly out: Outbox;
  readonly raft: RawNode;
  readonly log: MemoryStorage;
  readonly wal: Wal;
  readonly disk: Disk;
  readonly ids: RequestIds;
  readonly proposals: Proposals;
  readonly reads: ReadLoop;
  readonly calls: Calls;
  /** Internal calls for the Lock and Election services. */
  readonly inner: InnerCalls;
  readonly watches: WatchStreams;
  readonly snapshots: SnapshotStreams;
  readonly rangeStreams: RangeStreams;
  readonly jobs: Jobs;
  readonly peers: Peers;
  readonly tokens: SimpleTokenStore;
  readonly metrics: Metrics;
  readonly compactor: AutoCompactor;
  readonly checks: CorruptionChecks;
  readonly v2: V2Calls;
  readonly v2Stats: PeerStats;
  readonly machine: StateMachine;
  readonly loop: LoopState;
  /**
   * Requests that wait for the member to serve or to learn their token, and peers' proposals that
   * wait for a leader.
   */
  readonly held: InboxItem[];
  /** Calls waiting for the leader's response, in order of arrival. Bounded by the open calls. */
  readonly forwarded: ForwardedCall[];
  /** Oldest first. Bounded by the open calls of all members. */
  readonly leaseWaits: LeaseWait[];
  /** Bounded by the open calls. */
  readonly transfers: LeaderTransfer[];
  /** Once set, the member stops after this step. */
  halt: Halt | undefined;
}

/**
 * Copies server state with a fixed property order, so that started and restored members have the
 * same object shape. A different shape deoptimizes compiled code, which made the first seeks in a
 * process several times slower.
 */
export const normalizeServerState = (from: ServerState): ServerState => ({
  config: from.config,
  info: from.info,
  self: from.self,
  clusterId: from.clusterId,
  out: from.out,
  raft: from.raft,
  log: from.log,
  wal: from.wal,
  disk: from.disk,
  ids: from.ids,
  proposals: from.proposals,
  reads: from.reads,
  calls: from.calls,
  inner: from.inner,
  watches: from.watches,
  snapshots: from.snapshots,
  rangeStreams: from.rangeStreams,
  jobs: from.jobs,
  peers: from.peers,
  tokens: from.tokens,
  metrics: from.metrics,
  compactor: from.compactor,
  checks: from.checks,
  v2: from.v2,
  v2Stats: from.v2Stats,
  machine: from.machine,
  loop: from.loop,
  held: from.held,
  forwarded: from.forwarded,
  leaseWaits: from.leaseWaits,
  transfers: from.transfers,
  halt: from.halt,
});

const HELD_ITEMS_MAX = 4096;

/** Keeps an item for a later step, or drops it like a connection to a full listen backlog. */
export function holdItem(server: Pick<ServerState, 'held'>, item: InboxItem): void {
  if (server.held.length < HELD_ITEMS_MAX) server.held.push(item);
}

/** Returns the Raft core's state, for cheap reads. */
export const coreOf = (server: ServerState): RaftState => server.raft.core;
export const isLeader = (server: ServerState): boolean => coreOf(server).role.type === 'leader';

/**
 * Returns the request timeout in µs: five seconds for disk and network plus two election timeouts
 * (etcd's ReqTimeout).
 */
export const requestTimeoutMicros = (server: ServerState): number =>
  5_000_000 + 2 * server.config.electionMicros;

export const serverVersion = (server: Pick<ServerState, 'config'>): string =>
  versionRules(server.config).serverVersion;

/** Storage version assumed for a database that does not record one. */
export const OLDEST_STORAGE = '3.5.0';

/**
 * Returns the database's storage version, which immediately follows the cluster version. Undefined
 * until there is one.
 */
export function storageVersion(server: ServerState): string | undefined {
  const { version } = server.machine.cluster;
  if (version === undefined || !versionRules(server.config).hasStorageVersion) return undefined;
  return isOlder(version, OLDEST_STORAGE) ? OLDEST_STORAGE : version;
}

/** Returns the cluster version that this member sets as leader. */
export const clusterVersion = (server: ServerState): string =>
  versionRules(server.config).clusterVersion;

/**
 * Returns the database metadata that a 3.6 member loaded at startup, if it already reflects the
 * entry at `index`.
 */
export function startupDatabase(
  { config, info: { database } }: Pick<ServerState, 'config' | 'info'>,
  index: number,
): DatabaseMetadata | undefined {
  return versionRules(config).startsFromDatabase &&
    database !== undefined &&
    index <= database.applied
    ? database
    : undefined;
}
