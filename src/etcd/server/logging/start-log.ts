/**
 * Startup log lines other than the Raft core's (embed/etcd.go, etcdserver/server.go): settings,
 * backend and listeners.
 */

import type { Serializable } from '#base/serializable.ts';
import { goDuration } from '#base/text/go-duration.ts';
import { processRules } from '#etcd/api/releases/rules.ts';
import { featureGatesOf } from '#etcd/api/settings/gates.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';
import { backendPath } from '#etcd/server/logging/backend-fields.ts';
import { humanBytes } from '#base/text/human-bytes.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import type { LogLineName } from '#etcd/server/contract/log-lines.ts';
import { isServedSecurely, logCertificates, logTls } from '#etcd/server/logging/tls-log.ts';
import type { Outbox } from '#etcd/server/state/outbox.ts';
import {
  startupDatabase,
  type ServerState,
  type StateMachine,
} from '#etcd/server/state/server-state.ts';
import {
  metricsUrlsOf,
  quotaOf,
  type ServerSettings,
  settingsOf,
} from '#etcd/server/contract/settings.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';

/** Number of snapshot and WAL files that etcd retains (`--max-snapshots`, `--max-wals`). */
const KEPT_FILES_MAX = 5;
const PURGE_INTERVAL = '30s';

const hostOf = (url: string): string => url.replace(/^[a-z]+:\/\//, '');

function compactionFields({
  autoCompaction,
}: ServerSettings): Readonly<Record<string, Serializable>> {
  const { mode } = autoCompaction;
  const retention =
    mode === 'periodic'
      ? goDuration(autoCompaction.retentionMicros)
      : mode === 'revision'
        ? `${autoCompaction.retentionRevisions}ns`
        : '0s';
  return {
    'auto-compaction-mode': mode === 'off' ? 'periodic' : mode,
    'auto-compaction-retention': retention,
    'auto-compaction-interval': retention,
  };
}

/** v3 discovery settings, which the simulator does not use. */
const DISCOVERY: Readonly<Record<string, Serializable>> = {
  'discovery-token': '',
  'discovery-endpoints': '',
  'discovery-dial-timeout': '2s',
  'discovery-request-timeout': '5s',
  'discovery-keepalive-time': '2s',
  'discovery-keepalive-timeout': '6s',
  'discovery-insecure-transport': true,
  'discovery-insecure-skip-tls-verify': false,
  'discovery-cert': '',
  'discovery-key': '',
  'discovery-cacert': '',
  'discovery-user': '',
};

/** Formats the explicitly set feature gates, sorted by name. */
function gatesOf({ settings = {}, profile }: MemberConfig): string {
  return featureGatesOf(profile)
    .flatMap(({ name, field }) =>
      settings[field] === undefined ? [] : [`${name}=${settings[field]}`],
    )
    .join(',');
}

/**
 * Returns the fields of the line that lists every setting. Deviation: the Go version, commit and
 * CPU counts are copied from the reference runs.
 */
function settingFields(
  config: MemberConfig,
  isInitialized: boolean,
): Readonly<Record<string, Serializable>> {
  const settings = settingsOf(config);
  const {
    serverVersion,
    buildGoVersion,
    checksCompactionHashes,
    hasDowngradeMethod,
    logsLearners,
    logsLocalAddress,
    logsV2Stage,
  } = versionRules(config);
  const { hasFeatureGates, hasV2Discovery, hasV3Discovery } = processRules(config.profile);
  const cluster = config.initialCluster.flatMap(({ name, peerUrls }) =>
    peerUrls.map((url) => `${name}=${url}`),
  );
  return {
    'etcd-version': serverVersion,
    'git-sha': 'Not provided (use ./build instead of go build)',
    'go-version': buildGoVersion,
    'go-os': 'linux',
    'go-arch': 'amd64',
    'max-cpu-set': 2,
    'max-cpu-available': 2,
    'member-initialized': isInitialized,
    name: config.name,
    'data-dir': config.dataDir,
    'wal-dir': '',
    'wal-dir-dedicated': '',
    'member-dir': `${config.dataDir}/member`,
    'force-new-cluster': config.forceNewCluster,
    'heartbeat-interval': goDuration(config.heartbeatMicros),
    'election-timeout': goDuration(config.electionMicros),
    'initial-election-tick-advance': true,
    'snapshot-count': config.snapshotCount,
    'max-wals': KEPT_FILES_MAX,
    'max-snapshots': KEPT_FILES_MAX,
    'snapshot-catchup-entries': config.snapshotCatchUpEntries,
    'initial-advertise-peer-urls': config.peerUrls,
    'listen-peer-urls': config.listenPeerUrls,
    'advertise-client-urls': config.clientUrls,
    'listen-client-urls': config.listenClientUrls,
    'listen-metrics-urls': metricsUrlsOf(config),
    ...(logsLocalAddress ? { 'experimental-local-address': '' } : {}),
    cors: ['*'],
    'host-whitelist': ['*'],
    'initial-cluster': isInitialized ? '' : cluster.sort().join(','),
    'initial-cluster-state': config.initialClusterState,
    'initial-cluster-token': isInitialized ? '' : config.initialClusterToken,
    'quota-backend-bytes':
      config.quotaBackendBytes < 0 ? config.quotaBackendBytes : quotaOf(config),
    'max-request-bytes': config.maxRequestBytes,
    'max-concurrent-streams': settings.maxConcurrentStreams,
    'pre-vote': config.preVote,
    ...(hasFeatureGates ? { 'feature-gates': gatesOf(config) } : {}),
    'initial-corrupt-check': settings.initialCorruptCheck && !hasFeatureGates,
    'corrupt-check-time-interval': goDuration(settings.corruptCheckMicros),
    ...(checksCompactionHashes
      ? {
          ...(hasFeatureGates ? {} : { 'compact-check-time-enabled': settings.compactHashCheck }),
          'compact-check-time-interval': goDuration(settings.compactHashCheckMicros),
        }
      : {}),
    ...compactionFields(settings),
    ...(hasV2Discovery ? { 'discovery-url': '', 'discovery-proxy': '' } : {}),
    ...(hasV3Discovery ? DISCOVERY : {}),
    ...(hasDowngradeMethod ? { 'downgrade-check-interval': '5s' } : {}),
    ...(logsLearners ? { 'max-learners': config.learnersMax } : {}),
    ...(logsV2Stage
      ? {
          'v2-deprecation': settings.skipV2Check === true ? 'write-only-skip-check' : 'write-only',
        }
      : {}),
  };
}

/** Logs the first startup lines, up to opening the backend. */
export function logStartup(config: MemberConfig, out: Outbox, isInitialized: boolean): void {
  out.log('configuring-peer-listeners', { 'listen-peer-urls': config.listenPeerUrls });
  logCertificates(config, out, 'peer', isInitialized);
  logTls(config, out, 'peer');
  out.log('configuring-client-listeners', { 'listen-client-urls': config.listenClientUrls });
  logCertificates(config, out, 'client', isInitialized);
  out.log('starting-etcd', settingFields(config, isInitialized));
  out.log('opened-backend', { path: backendPath(config), took: '0s' });
}

/** @param index the applied index when the database was last written */
export function logConsistentIndex(config: MemberConfig, out: Outbox, index: number): void {
  if (versionRules(config).logsBootstrap) out.log('restored-index', { index });
}

/** The server state that exists before the Raft core is created. */
type PreRaftState = Pick<ServerState, 'config' | 'info' | 'out' | 'machine' | 'self' | 'clusterId'>;

/** Logs 3.6's bootstrap steps. */
export function logBootstrap(server: PreRaftState): void {
  if (!versionRules(server.config).logsBootstrap) return;
  server.out.log('bootstrapping-cluster');
  server.out.log('bootstrapping-storage');
  logKnownCluster(server);
  server.out.log('bootstrapping-raft');
}

/**
 * Logs the state recovered from the data directory.
 * @param bytes size of the snapshot file, if there is one
 */
export function logRecovered(
  config: MemberConfig,
  out: Outbox,
  { kv, appliedIndex }: StateMachine,
  commit: number,
  bytes?: number,
): void {
  const { logsBootstrap, loadsV2Snapshots } = versionRules(config);
  logConsistentIndex(config, out, commit);
  if (bytes === undefined) {
    out.log('no-snapshot');
    if (!logsBootstrap) return;
  } else {
    if (loadsV2Snapshots)
      out.log('recovered-v2-store', {
        'snapshot-index': appliedIndex,
        'snapshot-size': humanBytes(bytes),
      });
    if (logsBootstrap)
      out.log('snapshot-backend-skipped', {
        'consistent-index': commit,
        'snapshot-index': appliedIndex,
      });
    logCompactRevision(out, kv.finishedCompactRevision);
  }
  const fields = {
    'backend-size-bytes': kv.size.bytes,
    'backend-size': humanBytes(kv.size.bytes),
    'backend-size-in-use-bytes': kv.size.bytesInUse,
    'backend-size-in-use': humanBytes(kv.size.bytesInUse),
  };
  out.log(
    'recovered-snapshot',
    fields,
    out.cause,
    logsBootstrap ? 'recovered v3 backend' : undefined,
  );
}

function logCompactRevision(out: Outbox, revision: number): void {
  if (revision <= 0) return;
  const bucket = {
    'meta-bucket-name': 'meta',
    'meta-bucket-name-key': 'finishedCompactRev',
    'restored-compact-revision': revision,
  };
  out.log('compact-revision-restored', bucket);
}

/**
 * Returns the `is-learner` field that 3.6 adds to log lines about a member.
 * @param who the field name prefix
 */
export const learnerField = (
  config: MemberConfig,
  who: string,
  isLearner: boolean,
): Readonly<Record<string, Serializable>> =>
  versionRules(config).logsLearners ? { [`${who}-is-learner`]: isLearner } : {};

const knownVersion = (server: PreRaftState): string | undefined =>
  (startupDatabase(server, 0) ?? server.machine.cluster).version?.replace(/\.\d+$/, '');

/** Logs the members and cluster version known before the log is applied. */
function logKnownCluster(server: PreRaftState): void {
  const { config, out, machine } = server;
  const members =
    startupDatabase(server, 0)?.members ??
    machine.cluster.list().map((member) => ({ ...member, id: formatId(member.id) }));
  const ids = {
    'cluster-id': formatId(server.clusterId),
    'local-member-id': formatId(server.self),
  };
  const version = knownVersion(server);
  if (version !== undefined) out.log('enabled-capabilities', { 'cluster-version': version });
  for (const { id, peerUrls, isLearner } of members) {
    const peer = { 'recovered-remote-peer-id': id, 'recovered-remote-peer-urls': peerUrls };
    out.log('recovered-member', {
      ...ids,
      ...peer,
      ...learnerField(config, 'recovered-remote-peer', isLearner),
    });
  }
  if (version !== undefined) out.log('version-from-store', { 'cluster-version': version });
}

/** Logs the lines that follow the core's: the store, the quota and the server start. */
export function logStores(server: ServerState): void {
  const { config, out } = server;
  const { kv } = server.machine;
  const version = knownVersion(server);
  if (!versionRules(config).logsBootstrap) logKnownCluster(server);
  out.log('simple-token');
  logCompactRevision(out, kv.finishedCompactRevision);
  if (versionRules(config).logsRestoredRevision)
    out.log('kvstore-restored', { 'current-rev': kv.currentRevision });
  logQuota(config, out);
  out.log('starting-server', {
    'local-member-id': formatId(server.self),
    'local-server-version': versionRules(config).serverVersion,
    ...(version === undefined ? {} : { 'cluster-id': formatId(server.clusterId) }),
    'cluster-version': version ?? 'to_be_decided',
  });
}

function logQuota(config: MemberConfig, out: Outbox): void {
  const name = { 'quota-name': 'v3-applier' };
  if (config.quotaBackendBytes < 0) {
    out.log('quota-disabled', { ...name, 'quota-size-bytes': config.quotaBackendBytes });
    return;
  }
  const bytes = quotaOf(config);
  const fields = { ...name, 'quota-size-bytes': bytes, 'quota-size': humanBytes(bytes) };
  out.log(config.quotaBackendBytes === 0 ? 'quota-default' : 'quota-set', fields);
}

/** Logs the listeners and background tasks. */
export function logListeners(server: ServerState): void {
  const { config, out } = server;
  const { logsGrpcStatus, logsServingSteps, peerPortHasGrpc } = versionRules(config);
  if (logsGrpcStatus && peerPortHasGrpc) out.log('grpc-status', { service: '', status: 'SERVING' });
  const purged = [
    ['snap', 'snap.db'],
    ['snap', 'snap'],
    ['wal', 'wal'],
  ] as const;
  for (const [folder, suffix] of purged)
    out.log('purging', {
      dir: `${config.dataDir}/member/${folder}`,
      suffix,
      max: KEPT_FILES_MAX,
      interval: PURGE_INTERVAL,
    });
  logTls(config, out, 'client');
  out.log('now-serving', {
    'local-member-id': formatId(server.self),
    'initial-advertise-peer-urls': config.peerUrls,
    'listen-peer-urls': config.listenPeerUrls,
    'advertise-client-urls': config.clientUrls,
    'listen-client-urls': config.listenClientUrls,
    'listen-metrics-urls': metricsUrlsOf(config),
  });
  for (const address of metricsUrlsOf(config)) out.log('serving-metrics', { address });
  for (const url of config.listenPeerUrls) {
    out.log('serving-peers', { address: hostOf(url) });
    if (logsServingSteps) out.log('cmux', { address: hostOf(url) });
  }
}

/** Logs that the member has been published and is serving clients. */
export function logServing({ config, out }: ServerState): void {
  const { logsGrpcStatus, logsServingSteps } = versionRules(config);
  if (logsServingSteps) out.log('ready-to-serve');
  if (logsGrpcStatus) out.log('grpc-status', { service: '', status: 'SERVING' });
  for (const url of config.listenClientUrls)
    out.log(isServedSecurely(config, url) ? 'serving-securely' : 'serving-clients', {
      ...(logsServingSteps ? { traffic: 'grpc+http' } : {}),
      address: hostOf(url),
    });
  if (logsServingSteps) for (const line of INIT_DAEMON) out.log(line);
}

const INIT_DAEMON: readonly LogLineName[] = ['notifying-daemon', 'notified-daemon'];
