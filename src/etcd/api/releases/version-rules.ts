/** How members differ between etcd releases. The values are in rules.ts. */

import type { Code } from '#etcd/api/errors.ts';
import type { GatewayRelease } from '#etcd/api/json/gateway.ts';

export interface VersionRules {
  /** The reported server version, and the cluster version that a leader sets. */
  readonly serverVersion: string;
  readonly clusterVersion: string;
  /**
   * Status code of a write that times out without a leader. 3.4's gRPC library does not map context
   * errors to a code.
   */
  readonly noLeaderWriteCode: Code;
  /** Go version used to build the reference binaries. */
  readonly buildGoVersion: string;
  /** Log message of a leader that sets the initial cluster version. */
  readonly settingVersionText: string;
  /** Auth: whether tokens are checked, and rejected as unknown, while auth is disabled. */
  readonly looksAtTokensWhileOff: boolean;
  /** Auth: whether a grant looks up the role before validating the permission. */
  readonly findsRoleFirst: boolean;
  /** Auth: whether a permission is rejected if its range ends before it starts. */
  readonly refusesEmptyPermissions: boolean;
  /** Authenticate: whether a token sent with the request is checked. */
  readonly checksTokenOfLogin: boolean;
  /** UserChangePassword: whether a request without a password supplies the hash instead. */
  readonly acceptsPasswordHash: boolean;
  /** LeaseTimeToLive: whether listing the attached keys requires read permission on them. */
  readonly guardsKeysOfLeases: boolean;
  /** MemberPromote: whether the leader checks that the member exists before proposing. */
  readonly findsLearnerFirst: boolean;
  /** Metrics: whether the legacy put, delete, txn and size metrics of `etcd_debugging` exist. */
  readonly hasDebugStoreMetrics: boolean;
  /** Metrics: whether requests are counted by version even at compatibility level 0. */
  readonly countsClientRequests: boolean;
  /** Metrics: whether apply durations are exported. */
  readonly measuresApplyDuration: boolean;
  /** Metrics: whether the time of the last compaction is exported. */
  readonly measuresLastCompaction: boolean;
  /** Whether a CORRUPT alarm includes the member ID. 3.5.16 always reports 0. */
  readonly namesCorruptMember: boolean;
  /**
   * v2: whether a directory can be updated. 3.5 fails when it writes the value, since directories
   * have none.
   */
  readonly updatesDirectories: boolean;
  /** Alarm: whether the response has a header, and whether auth errors keep their status codes. */
  readonly alarmHasHeader: boolean;
  readonly alarmErrorsHaveCodes: boolean;
  /** Whether an alarm that is formatted as text has a space after its last field. */
  readonly alarmTextEndsWithSpace: boolean;
  /** Whether Auth.AuthStatus exists. */
  readonly hasAuthStatus: boolean;
  /** AuthStatus: whether it requires the root role while auth is enabled. */
  readonly authStatusNeedsRoot: boolean;
  /** Whether Maintenance.Downgrade exists. */
  readonly hasDowngradeMethod: boolean;
  /** Whether KV.RangeStream exists. */
  readonly hasRangeStream: boolean;
  /** Whether HashKV has a gateway path of its own. */
  readonly gatewayHasHashKv: boolean;
  /** Whether the leader can compare the members' compaction hashes. */
  readonly checksCompactionHashes: boolean;
  /** Log: whether a rejected configuration change is reported. */
  readonly logsInvalidConfChanges: boolean;
  /** Log: whether changes of the gRPC health status are reported. */
  readonly logsGrpcStatus: boolean;
  /** Log: whether a finished compaction has its hash and the database size. */
  readonly logsCompactionHash: boolean;
  /** Log: whether the revision of a restored store is reported. */
  readonly logsRestoredRevision: boolean;
  /** Log: whether each step of opening the listeners is reported. */
  readonly logsServingSteps: boolean;
  /** Log: whether the TLS settings include the client certificate and key. */
  readonly logsClientKeyPair: boolean;
  /** Log: whether a rejected connection names the client or peer endpoint. */
  readonly namesRejectingPort: boolean;
  /** Log: whether a slow read-only transaction is labeled as one, not as a range. */
  readonly labelsSlowTxn: boolean;
  /** Snapshot: whether a learner serves it. */
  readonly learnerGivesSnapshots: boolean;
  /** MemberList: whether `linearizable` is supported. */
  readonly listsMembersLinearizably: boolean;
  /** Lock: whether a waiter verifies that its own key still exists when it acquires the lock. */
  readonly verifiesLocks: boolean;
  /**
   * Watch: whether a progress request gets an immediate response instead of waiting for all
   * watchers on the stream to sync.
   */
  readonly progressIsImmediate: boolean;
  /**
   * Watch: whether a watcher with a future start revision counts as synced only once that revision
   * is reached (3.6).
   */
  readonly progressWaitsForStart: boolean;
  /**
   * /health: whether it uses a read, reports a reason and supports `serializable`. Otherwise it
   * goes through the log and gives no reason.
   */
  readonly healthIsRead: boolean;
  /** /livez and /readyz (3.5.11). */
  readonly hasProbes: boolean;
  /** JSON gateway release, unless the member was built with a newer one. */
  readonly gateway: GatewayRelease;
  /** /config/local/log. */
  readonly hasLogLevelPage: boolean;
  /**
   * Lease: whether checkpoints can be persisted (`--experimental-enable-lease-checkpoint-persist`).
   */
  readonly storesCheckpoints: boolean;
  /**
   * Lease: whether a stalled leader confirms its leadership before revoking or renewing leases
   * (3.5.13, 3.5.16).
   */
  readonly confirmsLeadership: boolean;
  /** The log line at the end of a defragmentation. */
  readonly defragmentedText: string;
  /** Backend: whether it records a storage version, which follows the cluster version. */
  readonly hasStorageVersion: boolean;
  /** The lowest cluster version from which a member can be upgraded to this release, if any. */
  readonly oldestUpgradableCluster: string | undefined;
  /** Whether member attributes and the cluster version are proposed as v3 requests. */
  readonly proposesByV3: boolean;
  /** Whether a leader polls its peers' versions before setting the initial cluster version. */
  readonly asksForVersions: boolean;
  /** Interval between the leader's cluster version checks, in µs (monitorVersionInterval). */
  readonly versionCheckMicros: number;
  /** Auth: whether compaction, status, membership and lease calls require a user or root. */
  readonly guardsMethods: boolean;
  /** Auth: whether renewing or listing leases requires permission on their keys. */
  readonly guardsLeaseUse: boolean;
  /** Auth: whether the lease and `prev_kv` of a put are also checked in a transaction. */
  readonly guardsPutOptionsInTxn: boolean;
  /** Auth: whether the operations of a nested transaction are checked. */
  readonly guardsNestedTxns: boolean;
  /** Auth: whether an open-ended watch is checked for its whole range, not only its first key. */
  readonly guardsOpenEndedWatches: boolean;
  /** Maintenance: whether auth errors keep their status codes. */
  readonly maintenanceErrorsHaveCodes: boolean;
  /**
   * Whether requests forbidden by member or cluster state fail with FailedPrecondition instead of
   * Unavailable.
   */
  readonly refusesByPrecondition: boolean;
  /**
   * Members: whether adding one only requires the new quorum to be connected. Earlier versions
   * require all voters.
   */
  readonly addsByQuorum: boolean;
  /** Members: whether a learner is still reported as a learner after its URLs change. */
  readonly keepsLearners: boolean;
  /** Watch: whether a negative revision is rejected. */
  readonly refusesNegativeWatches: boolean;
  /** Periodic compaction: whether it skips a revision that it has already compacted. */
  readonly skipsIdleCompaction: boolean;
  /** Quota: whether puts in nested transactions count. */
  readonly countsNestedPuts: boolean;
  /** Whether raising and disarming alarms is logged. */
  readonly logsAlarms: boolean;
  /** Log: whether the stages of bootstrapping and recovery are reported. */
  readonly logsBootstrap: boolean;
  /** Status: whether it has the storage version, the quota and the downgrade state. */
  readonly statusHasStorage: boolean;
  /** HashKV: whether the response names the revision that was hashed. */
  readonly reportsHashRevision: boolean;
  /** Whether a snapshot's status counts live keys, and can hash them. */
  readonly inspectsSnapshotKeys: boolean;
  /** Log: whether it reports the limit on learners, their progress and their IDs. */
  readonly logsLearners: boolean;
  /** Log: whether a member that a replayed entry adds is reported as already added. */
  readonly logsReplayedMembers: boolean;
  /** Log: whether the configuration includes `experimental-local-address`. */
  readonly logsLocalAddress: boolean;
  /** Log: whether the configuration includes `v2-deprecation`. */
  readonly logsV2Stage: boolean;
  /** Metrics: whether feature gates, known peers and alarms are exported. */
  readonly measuresGates: boolean;
  /** Metrics: whether range durations are exported. */
  readonly measuresRangeDuration: boolean;
  /** Metrics: whether the legacy range counter of `etcd_debugging` exists. */
  readonly hasDebugRangeCounter: boolean;
  /** Metrics: whether request durations are exported by request type. */
  readonly measuresRequestDuration: boolean;
  /** Metrics: whether the durations of the watch send loop are exported. */
  readonly measuresWatchSendLoop: boolean;
  /** Whether a downgrade can be enabled. 3.5 only validates it. */
  readonly downgrades: boolean;
  /** Downgrade: whether the version in the response omits the patch. */
  readonly shortensDowngradeVersion: boolean;
  /** Log: whether the start of a snapshot says if it was forced. */
  readonly logsForcedSnapshots: boolean;
  /** /readyz: whether a learner is reported as not ready. */
  readonly probesLearners: boolean;
  /**
   * Backend: whether it stores the Raft configuration and term, and saves the applied index on
   * every commit instead of on each key change.
   */
  readonly backendHasRaftState: boolean;
  /** Backend: whether a member's record includes the client URLs that it publishes. */
  readonly storesClientUrls: boolean;
  /** Txn: whether operations are validated in request order instead of puts first. */
  readonly validatesTxnInOrder: boolean;
  /** Lease: whether checkpoints are always persisted once the cluster version is 3.6. */
  readonly alwaysStoresCheckpoints: boolean;
  /** Whether the in-memory Raft log is compacted every 100 entries, not just after a snapshot. */
  readonly trimsLogInMemory: boolean;
  /** Compaction hashes: whether the majority's hash is authoritative instead of the leader's. */
  readonly judgesHashesByMajority: boolean;
  /** Members: whether startup fails if the cluster has more learners than this member allows. */
  readonly countsLearnersAtStart: boolean;
  /**
   * Members: whether membership and the cluster version are loaded from the database at startup,
   * before replaying the log.
   */
  readonly startsFromDatabase: boolean;
  /** Whether startup loads the v2 store from a snapshot file, and so can object to its keys. */
  readonly loadsV2Snapshots: boolean;
  /** Range: whether an unknown sort order or sort target is rejected. */
  readonly refusesUnknownSorts: boolean;
  /** Range: whether a keys-only read that is not sorted by value omits the leases. */
  readonly keysOnlyOmitsLeases: boolean;
  /** Whether the peer port also serves gRPC. */
  readonly peerPortHasGrpc: boolean;
  /** Peer port: whether hash requests with a different cluster ID are rejected. */
  readonly hashesForOwnCluster: boolean;
  /**
   * Peer port: whether a promotion can carry a user's token. Without one, it fails while auth is
   * enabled.
   */
  readonly promotesWithToken: boolean;
  /**
   * Whether compaction keeps a deletion at exactly the compacted revision (etcd issue 18089). This
   * selects the `MvccProfile`.
   */
  readonly keepsCompactedTombstones: boolean;
  /** JSON gateway release of a member that was built with a newer one. */
  readonly newerGateway: GatewayRelease;
  /** The Go TLS library that the server was built with. */
  readonly tlsLibrary: 'go-1.19' | 'go';
}
