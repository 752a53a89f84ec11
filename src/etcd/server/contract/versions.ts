/**
 * Where the modelled versions of the server differ: the only place. A newer one is a value of `Profile` more and a
 * column here; what it answers is then what the column says. (The engine's two differences, tombstones at the compacted
 * revision and what HashKV refuses there, are in src/etcd/mvcc; the order of fields in a gateway error is in
 * src/etcd/api/json/gateway.ts.)
 */

import { Code, ERRORS, type ApiError } from '#etcd/api/errors.ts';
import type { GatewayRelease } from '#etcd/api/json/gateway.ts';
import { releaseOf, type EtcdVersion } from '#base/etcd-version.ts';
import { settingsOf, type ServerSettings } from '#etcd/server/contract/settings.ts';

export interface VersionRules {
  /** What the server says of itself, and the cluster version that a leader sets. */
  readonly serverVersion: string;
  readonly clusterVersion: string;
  /** Code of a write that found no leader in its time: the gRPC library of 3.4 gives a context's error none. */
  readonly noLeaderWriteCode: Code;
  /** Go's version that the reference binaries were built with. */
  readonly buildGoVersion: string;
  /** The log line of a leader that sets the first cluster version. */
  readonly settingVersionText: string;
  /** Auth: whether a token is looked at while auth is off, and is then unknown. */
  readonly looksAtTokensWhileOff: boolean;
  /** Auth: whether the role is looked for before the permission that is to be granted. */
  readonly findsRoleFirst: boolean;
  /** Auth: whether a permission for a range that ends before it begins is refused. */
  readonly refusesEmptyPermissions: boolean;
  /** Authenticate: whether a token that comes with it is looked at. */
  readonly checksTokenOfLogin: boolean;
  /** LeaseTimeToLive: whether who asks for the keys must be allowed to read them. */
  readonly guardsKeysOfLeases: boolean;
  /** MemberPromote: whether the leader looks for the member before it proposes anything. */
  readonly findsLearnerFirst: boolean;
  /**
   * Metrics: whether the older names of what is put, deleted and stored are there too, or the count of clients'
   * requests.
   */
  readonly hasOlderMetrics: boolean;
  /** Whether a CORRUPT alarm says of whom it is; 3.5.16 always gives 0. */
  readonly namesCorruptMember: boolean;
  /** v2: whether a directory can be updated; 3.5 fails as it writes the value that none has. */
  readonly updatesDirectories: boolean;
  /** Alarm: whether the answer has a header, and whether errors of auth keep their codes. */
  readonly alarmHasHeader: boolean;
  readonly alarmErrorsHaveCodes: boolean;
  /** Methods that 3.5 brought: Auth.AuthStatus, Maintenance.Downgrade, and HashKV's own path in the gateway. */
  readonly hasNewMethods: boolean;
  /** Snapshot: whether a learner gives one. */
  readonly learnerGivesSnapshots: boolean;
  /** MemberList: whether `linearizable` is known. */
  readonly listsMembersLinearizably: boolean;
  /** Lock: whether a waiter looks for its own key when its turn comes. */
  readonly verifiesLocks: boolean;
  /** Watch: whether a progress request is answered at once, or when all watchers of the stream have caught up. */
  readonly progressIsImmediate: boolean;
  /** Watch: whether one that begins in the future has caught up only then (3.6). */
  readonly progressWaitsForStart: boolean;
  /** /health: through the log and without a reason, or by a read and with one; `serializable` is then known. */
  readonly healthIsRead: boolean;
  /** /livez and /readyz (3.5.11). */
  readonly hasProbes: boolean;
  /** The JSON gateway, unless the member was built with a newer one. */
  readonly gateway: GatewayRelease;
  /** /config/local/log. */
  readonly hasLogLevelPage: boolean;
  /** Lease: whether checkpoints can be stored with the leases (`--experimental-enable-lease-checkpoint-persist`). */
  readonly storesCheckpoints: boolean;
  /**
   * Lease: whether a leader whose loop stood still makes sure that it still leads before it ends or renews leases
   * (3.5.13, 3.5.16).
   */
  readonly confirmsLeadership: boolean;
  /** The log line at the end of a defragmentation. */
  readonly defragmentedText: string;
  /** Backend: whether it says of which version its form is, and the server tells (3.6). */
  readonly hasStorageVersion: boolean;
  /** Whether a member's name and the cluster's version go through the log as requests of v3. */
  readonly proposesByV3: boolean;
  /** Whether a leader asks the others for their versions before it sets the first one. */
  readonly asksForVersions: boolean;
  /** Time between two looks of the leader at the cluster's version, µs (monitorVersionInterval). */
  readonly versionCheckMicros: number;
  /**
   * Auth: whether every call needs a user, nested transactions are looked into, and maintenance calls give errors with
   * their codes.
   */
  readonly guardsAllCalls: boolean;
  /** Whether what the state of a member or cluster forbids is a failed precondition, and not unavailable. */
  readonly refusesByPrecondition: boolean;
  /**
   * Members: whether one can be added when enough of the others are connected for the quorum that comes of it; before,
   * all had to be.
   */
  readonly addsByQuorum: boolean;
  /** Members: whether a learner whose URLs change is told as a learner. */
  readonly keepsLearners: boolean;
  /** Watch: whether a negative revision is refused. */
  readonly refusesNegativeWatches: boolean;
  /** Quota: whether the puts of nested transactions count. */
  readonly countsNestedPuts: boolean;
  /** Whether the log tells of alarms as they are raised and disarmed. */
  readonly logsAlarms: boolean;
  /**
   * Log: whether it has the lines and fields that 3.6 brought: how a member comes to be, its feature gates, and who is
   * a learner.
   */
  readonly logsBootstrap: boolean;
  /** Metrics: whether they tell of feature gates, known peers and alarms. */
  readonly measuresGates: boolean;
  /** Whether a downgrade can be enabled: 3.5 only checks whether one could be. */
  readonly downgrades: boolean;
  /** Whether there is the v2 API, behind `--enable-v2`. */
  readonly hasV2: boolean;
  /** /readyz: whether a learner is not ready. */
  readonly probesLearners: boolean;
  /**
   * Backend: whether Raft's configuration and term are kept, and the applied index with every commit rather than with
   * each change of keys.
   */
  readonly backendHasRaftState: boolean;
  /** Lease: whether checkpoints are stored without being asked, once the whole cluster is of 3.6. */
  readonly alwaysStoresCheckpoints: boolean;
  /** Whether the Raft log in memory is shortened every hundred entries, and not only behind a snapshot file. */
  readonly trimsLogInMemory: boolean;
  /** Compaction hashes: whether the majority's hash is the right one, and not the leader's. */
  readonly judgesHashesByMajority: boolean;
  /** Members: whether one refuses to start in a cluster with more learners than it allows. */
  readonly countsLearnersAtStart: boolean;
  /** Members: whether they and the cluster's version are read from the database at a start, before the log. */
  readonly startsFromDatabase: boolean;
  /** Range: whether a number that is no order or no target of sorting is refused. */
  readonly refusesUnknownSorts: boolean;
  /** Whether the peers' port answers gRPC too. */
  readonly peerPortHasGrpc: boolean;
  /** Peer port: whether a hash is refused to who names another cluster. */
  readonly hashesForOwnCluster: boolean;
  /** Peer port: whether a promotion can bring a user's token. Without one it fails while auth is on. */
  readonly promotesWithToken: boolean;
}

const RULES_OF_35: VersionRules = {
  serverVersion: releaseOf('3.5').version,
  clusterVersion: '3.5.0',
  buildGoVersion: 'go1.24.0',
  settingVersionText: 'setting up initial cluster version using v2 API',
  noLeaderWriteCode: Code.DeadlineExceeded,
  looksAtTokensWhileOff: false,
  findsRoleFirst: false,
  refusesEmptyPermissions: true,
  checksTokenOfLogin: false,
  guardsKeysOfLeases: true,
  findsLearnerFirst: true,
  namesCorruptMember: false,
  hasOlderMetrics: false,
  updatesDirectories: false,
  alarmHasHeader: true,
  alarmErrorsHaveCodes: true,
  hasNewMethods: true,
  learnerGivesSnapshots: true,
  listsMembersLinearizably: true,
  verifiesLocks: true,
  progressIsImmediate: false,
  progressWaitsForStart: false,
  healthIsRead: true,
  hasProbes: true,
  gateway: '3.5',
  hasLogLevelPage: false,
  storesCheckpoints: true,
  confirmsLeadership: true,
  defragmentedText: 'finished defragmenting directory',
  backendHasRaftState: true,
  hasStorageVersion: false,
  proposesByV3: false,
  asksForVersions: false,
  versionCheckMicros: 5_000_000,
  guardsAllCalls: false,
  refusesByPrecondition: false,
  addsByQuorum: false,
  keepsLearners: false,
  refusesNegativeWatches: false,
  countsNestedPuts: false,
  logsAlarms: true,
  logsBootstrap: false,
  measuresGates: false,
  downgrades: false,
  hasV2: true,
  probesLearners: false,
  alwaysStoresCheckpoints: false,
  trimsLogInMemory: false,
  judgesHashesByMajority: false,
  countsLearnersAtStart: false,
  startsFromDatabase: false,
  refusesUnknownSorts: false,
  peerPortHasGrpc: true,
  hashesForOwnCluster: true,
  promotesWithToken: false,
};

const RULES: Readonly<Record<EtcdVersion, VersionRules>> = {
  '3.4.23': {
    serverVersion: releaseOf('3.4.23').version,
    clusterVersion: '3.4.0',
    buildGoVersion: 'go1.19.8',
    settingVersionText: 'setting up initial cluster version',
    noLeaderWriteCode: Code.Unknown,
    looksAtTokensWhileOff: true,
    findsRoleFirst: true,
    refusesEmptyPermissions: false,
    checksTokenOfLogin: true,
    guardsKeysOfLeases: false,
    findsLearnerFirst: false,
    namesCorruptMember: true,
    hasOlderMetrics: true,
    updatesDirectories: true,
    alarmHasHeader: false,
    alarmErrorsHaveCodes: false,
    hasNewMethods: false,
    learnerGivesSnapshots: false,
    listsMembersLinearizably: false,
    verifiesLocks: false,
    progressIsImmediate: true,
    progressWaitsForStart: false,
    healthIsRead: false,
    hasProbes: false,
    gateway: '3.4',
    hasLogLevelPage: true,
    storesCheckpoints: false,
    confirmsLeadership: false,
    defragmentedText: 'defragmented',
    hasStorageVersion: false,
    proposesByV3: false,
    asksForVersions: false,
    versionCheckMicros: 5_000_000,
    guardsAllCalls: false,
    refusesByPrecondition: false,
    addsByQuorum: false,
    keepsLearners: false,
    refusesNegativeWatches: false,
    countsNestedPuts: false,
    logsAlarms: true,
    logsBootstrap: false,
    measuresGates: false,
    downgrades: false,
    hasV2: true,
    probesLearners: false,
    backendHasRaftState: false,
    alwaysStoresCheckpoints: false,
    trimsLogInMemory: false,
    judgesHashesByMajority: false,
    countsLearnersAtStart: false,
    startsFromDatabase: false,
    refusesUnknownSorts: false,
    peerPortHasGrpc: true,
    hashesForOwnCluster: false,
    promotesWithToken: false,
  },
  '3.5': RULES_OF_35,
  '3.6': {
    ...RULES_OF_35,
    serverVersion: releaseOf('3.6').version,
    clusterVersion: '3.6.0',
    buildGoVersion: 'go1.25.12',
    settingVersionText: 'setting up initial cluster version using v3 API',
    namesCorruptMember: true,
    gateway: '3.6',
    hasStorageVersion: true,
    proposesByV3: true,
    asksForVersions: true,
    versionCheckMicros: 4_000_000,
    guardsAllCalls: true,
    refusesByPrecondition: true,
    addsByQuorum: true,
    keepsLearners: true,
    refusesNegativeWatches: true,
    countsNestedPuts: true,
    logsAlarms: false,
    logsBootstrap: true,
    measuresGates: true,
    downgrades: true,
    hasV2: false,
    probesLearners: true,
    progressWaitsForStart: true,
    alwaysStoresCheckpoints: true,
    trimsLogInMemory: true,
    judgesHashesByMajority: true,
    countsLearnersAtStart: true,
    startsFromDatabase: true,
    refusesUnknownSorts: true,
    peerPortHasGrpc: false,
    promotesWithToken: true,
  },
};

/** The rules of the version that a member is. */
export const versionRules = ({ profile }: { readonly profile: EtcdVersion }): VersionRules =>
  RULES[profile];

const BY_STATE: ReadonlySet<string> = new Set(
  [ERRORS.NotCapable, ERRORS.NotSupportedForLearner, ERRORS.ClusterVersionUnavailable].map(
    ({ message }) => message,
  ),
);

/** The code with which a version tells an error. */
export const codeOf = (
  config: { readonly profile: EtcdVersion },
  { code, message }: Pick<ApiError, 'code' | 'message'>,
): Code =>
  code === Code.Unavailable && versionRules(config).refusesByPrecondition && BY_STATE.has(message)
    ? Code.FailedPrecondition
    : code;

/** Whether a member serves the v2 API. */
export const servesV2 = (config: {
  readonly profile: EtcdVersion;
  readonly settings?: Partial<ServerSettings>;
}): boolean => versionRules(config).hasV2 && settingsOf(config).enableV2;

/** Whose JSON gateway a member has. */
export const gatewayOf = (config: {
  readonly profile: EtcdVersion;
  readonly settings?: Partial<ServerSettings>;
}): GatewayRelease =>
  settingsOf(config).newerGateway && config.profile !== '3.6'
    ? '3.5 of Debian'
    : versionRules(config).gateway;
