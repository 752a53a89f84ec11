/**
 * The server settings. Their types, schemas, flags, help and test generators are derived from these
 * rows. Times are in virtual microseconds.
 *
 * Never rename or reorder rows: a recorded command lists its fields in this order, and its bytes
 * are part of the trace.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import type { SettingTable } from '#etcd/api/settings/definition.ts';

const HOUR_MICROS = 3600 * MICROS_PER_SECOND;
/** Upper limit for compaction retention and check intervals: 100 years. */
export const LONG_MICROS = 100 * 366 * 24 * HOUR_MICROS;
const COUNT_MAX = 1_000_000_000;
const UINT32_MAX = 2 ** 32 - 1;
const MIB = 1024 * 1024;

/** Fields of every stored member configuration. Add new settings to {@link EXTRA_SETTINGS}. */
export const CORE_SETTINGS = {
  /** The length of a tick. */
  heartbeatMicros: {
    flag: 'heartbeat-interval',
    playFlag: 'heartbeat',
    type: 'millis',
    range: [1000, 60 * MICROS_PER_SECOND],
    default: 100_000,
    help: 'milliseconds between heartbeats, default 100',
  },
  /** At least five heartbeat intervals. */
  electionMicros: {
    flag: 'election-timeout',
    playFlag: 'election-timeout',
    type: 'millis',
    range: [5000, 50 * MICROS_PER_SECOND],
    default: MICROS_PER_SECOND,
    help: 'milliseconds without a heartbeat before an election starts, default 1000',
  },
  /** The default depends on the release. */
  preVote: {
    flag: 'pre-vote',
    playFlag: 'prevote',
    type: 'bool',
    help: 'check that an election can be won before starting it',
  },
  /** Applied entries between two Raft snapshots. The default depends on the release. */
  snapshotCount: {
    flag: 'snapshot-count',
    playFlag: 'snapshot-count',
    type: 'uint',
    range: [1, COUNT_MAX],
    zeroMeansDefault: true,
    help: (release) =>
      `number of applied entries between snapshots, default ${release.snapshotCount}`,
  },
  /** Entries kept behind a snapshot for slow followers. */
  snapshotCatchUpEntries: {
    flag: 'experimental-snapshot-catchup-entries',
    playFlag: 'catch-up-entries',
    type: 'uint',
    range: [0, COUNT_MAX],
    default: 5000,
  },
  maxRequestBytes: {
    flag: 'max-request-bytes',
    playFlag: 'max-request-bytes',
    type: 'uint',
    range: [1, 64 * MIB],
    default: 1.5 * MIB,
    help: 'maximum request size, default 1.5 MiB',
  },
  maxTxnOps: {
    flag: 'max-txn-ops',
    playFlag: 'max-txn-ops',
    type: 'uint',
    range: [1, 100_000],
    default: 128,
    help: 'maximum operations per transaction, default 128',
  },
  /** 0 means 2 GiB, and a negative value disables the quota. */
  quotaBackendBytes: {
    flag: 'quota-backend-bytes',
    playFlag: 'quota-backend-bytes',
    type: 'int',
    range: [-(2 ** 40), 2 ** 40],
    default: 0,
    help: 'size of the database at which the NOSPACE alarm is raised, default 2 GiB',
  },
  strictReconfigCheck: {
    flag: 'strict-reconfig-check',
    playFlag: 'strict-reconfig-check',
    onlyIn: 'start',
    type: 'bool',
    default: true,
    help: 'reject membership changes that would lose quorum, default true',
  },
  learnersMax: { flag: 'experimental-max-learners', type: 'int', range: [1, 16], default: 1 },
} satisfies SettingTable;

const TLS_FILE = { type: 'file', isInherited: true } as const;
const TLS_SWITCH = { type: 'bool', zeroMeansDefault: true, isInherited: true } as const;
const KEEPALIVE = { type: 'duration', range: [0, LONG_MICROS], isClamped: true } as const;

/**
 * Settings that are stored under `settings`, and only when they are given. Appending a row
 * therefore changes no existing run.
 */
export const EXTRA_SETTINGS = {
  autoCompaction: { flag: 'auto-compaction', type: 'compaction', default: { mode: 'off' } },
  /**
   * Every five minutes, the leader replicates the remaining TTL of long leases. Without it, a new
   * leader resets every lease to its full TTL.
   */
  leaseCheckpoint: { flag: 'experimental-enable-lease-checkpoint', type: 'bool', default: false },
  /** Persists the remaining TTL so that it survives restarts and snapshots (3.5). */
  leaseCheckpointPersist: {
    flag: 'experimental-enable-lease-checkpoint-persist',
    type: 'bool',
    default: false,
  },
  /** Compares the member's data with its peers' before serving. */
  initialCorruptCheck: { flag: 'experimental-initial-corrupt-check', type: 'bool', default: false },
  /** 0 disables the check. */
  corruptCheckMicros: {
    flag: 'experimental-corrupt-check-time',
    type: 'duration',
    range: [0, LONG_MICROS],
    default: 0,
  },
  metricsUrls: { flag: 'listen-metrics-urls', type: 'urls' },
  extensiveMetrics: {
    flag: 'metrics',
    launchFlag: 'extensive-metrics',
    type: 'choice',
    choice: 'extensive',
    help: 'extensive adds histograms of gRPC call durations to /metrics, default basic',
  },
  stopGrpcOnDefrag: {
    flag: 'experimental-stop-grpc-service-on-defrag',
    type: 'bool',
    help: 'log that the gRPC service is unavailable during defragmentation',
  },
  /** On unless it is false. Only reported in logs and metrics. */
  sharedTxnBuffer: {
    flag: 'experimental-txn-mode-write-with-shared-buffer',
    type: 'bool',
    isListedAsNoop: true,
  },
  /** Only reported in logs and metrics. */
  memberLocalAddr: { flag: 'set-member-local-addr', type: 'gate', gate: 'SetMemberLocalAddr' },
  /** Lets the member start even if a snapshot contains v2 keys (3.6). */
  skipV2Check: {
    flag: 'v2-deprecation',
    launchFlag: 'skip-v2-check',
    type: 'choice',
    choice: 'write-only-skip-check',
    isListedAsNoop: true,
  },
  /** The leader compares compaction hashes every `compactHashCheckMicros` (3.5). */
  compactHashCheck: {
    flag: 'experimental-compact-hash-check-enabled',
    type: 'bool',
    default: false,
  },
  compactHashCheckMicros: {
    flag: 'experimental-compact-hash-check-time',
    type: 'duration',
    range: [1000, LONG_MICROS],
    default: 60 * MICROS_PER_SECOND,
    zeroMeansDefault: true,
  },
  watchProgressNotifyMicros: {
    flag: 'experimental-watch-progress-notify-interval',
    type: 'duration',
    range: [100_000, LONG_MICROS],
    default: 600 * MICROS_PER_SECOND,
    zeroMeansDefault: true,
  },
  /** The number of stored revisions per batch of physical compaction. */
  compactionBatchLimit: {
    flag: 'experimental-compaction-batch-limit',
    type: 'int',
    range: [1, COUNT_MAX],
    default: 1000,
    zeroMeansDefault: true,
  },
  /** The pause between those batches (3.5; fixed in 3.4). */
  compactionSleepMicros: {
    flag: 'experimental-compaction-sleep-interval',
    type: 'duration',
    range: [1000, HOUR_MICROS],
    default: 10_000,
    zeroMeansDefault: true,
  },
  /** Slower applies log a warning. */
  warningApplyMicros: {
    flag: 'experimental-warning-apply-duration',
    type: 'duration',
    range: [0, LONG_MICROS],
    default: 100_000,
  },
  authTokenTtlSeconds: {
    flag: 'auth-token-ttl',
    type: 'uint',
    range: [1, COUNT_MAX],
    default: 300,
    zeroMeansDefault: true,
    help: 'lifetime of an authentication token in seconds, default 300',
  },
  enableV2: {
    flag: 'enable-v2',
    playFlag: 'enable-v2',
    onlyIn: 'new',
    type: 'bool',
    default: false,
    help: 'also serve the v2 API',
  },
  backendBatchMicros: {
    flag: 'backend-batch-interval',
    type: 'duration',
    range: [1000, HOUR_MICROS],
    default: 100_000,
    zeroMeansDefault: true,
  },
  /** A number of changes. */
  backendBatchLimit: {
    flag: 'backend-batch-limit',
    type: 'int',
    range: [1, COUNT_MAX],
    default: 10_000,
    zeroMeansDefault: true,
  },
  certFile: { flag: 'cert-file', ...TLS_FILE },
  keyFile: { flag: 'key-file', ...TLS_FILE },
  trustedCaFile: { flag: 'trusted-ca-file', ...TLS_FILE },
  clientCertAuth: { flag: 'client-cert-auth', ...TLS_SWITCH },
  autoTls: { flag: 'auto-tls', ...TLS_SWITCH },
  peerCertFile: { flag: 'peer-cert-file', ...TLS_FILE },
  peerKeyFile: { flag: 'peer-key-file', ...TLS_FILE },
  peerTrustedCaFile: { flag: 'peer-trusted-ca-file', ...TLS_FILE },
  peerClientCertAuth: { flag: 'peer-client-cert-auth', ...TLS_SWITCH },
  peerAutoTls: { flag: 'peer-auto-tls', ...TLS_SWITCH },
  keepaliveMinMicros: {
    flag: 'grpc-keepalive-min-time',
    ...KEEPALIVE,
    default: 5 * MICROS_PER_SECOND,
    help: 'shortest allowed time between pings from an external client, default 5s',
  },
  keepaliveIntervalMicros: {
    flag: 'grpc-keepalive-interval',
    ...KEEPALIVE,
    default: 2 * HOUR_MICROS,
    help: 'idle time after which an external client is pinged, default 2h',
  },
  keepaliveTimeoutMicros: {
    flag: 'grpc-keepalive-timeout',
    ...KEEPALIVE,
    default: 20 * MICROS_PER_SECOND,
    help: 'time limit for the client to respond to a ping, default 20s',
  },
  maxConcurrentStreams: {
    flag: 'max-concurrent-streams',
    type: 'uint',
    range: [1, UINT32_MAX],
    default: UINT32_MAX,
    zeroMeansDefault: true,
    isClamped: true,
    help: 'maximum concurrent streams per external client connection, unlimited by default',
  },
  /** Without it, the member issues simple tokens. */
  jwtOptions: {
    flag: 'auth-token',
    type: 'jwt',
    help: 'simple (the default), or jwt,sign-method=RS256,priv-key=FILE,ttl=5m',
  },
  /** The leader renews a known lease without waiting for its applied index to catch up (3.7). */
  fastLeaseKeepAlive: {
    flag: 'fast-lease-keep-alive',
    type: 'gate',
    gate: 'FastLeaseKeepAlive',
    default: true,
  },
  /** Lease revocations are still proposed when applying lags too far for other requests (3.7). */
  priorityRequest: {
    flag: 'priority-request',
    type: 'gate',
    gate: 'PriorityRequest',
    default: false,
  },
  /** The first `--experimental-*` flag on the command line, at which 3.7 refuses to start. */
  experimentalFlag: { flag: 'first-experimental-flag', type: 'name' },
} satisfies SettingTable;
