/**
 * `/metrics` in the Prometheus text format, using etcd's names for the metrics that apply to the
 * simulator. Omits metrics for the Go runtime, the process, the proxy and unmodeled code paths. The
 * help strings are our own.
 */

import { quotaOf, settingsOf } from '#etcd/server/contract/settings.ts';
import { codeName } from '#etcd/api/errors.ts';
import { methodByPath } from '#etcd/api/rpc.ts';
import { compareIds, formatId } from '#etcd/server/contract/ids.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { alarmName, dbSizeOf } from '#etcd/server/backend/maintenance.ts';
import {
  BUCKETS_MICROS,
  OWN_BUCKETS_MICROS,
  TRIP_BUCKETS_MICROS,
  type Counter,
  type Histogram,
  type MethodCounts,
  WORK_BUCKETS_MICROS,
} from '#etcd/server/state/metrics.ts';
import {
  coreOf,
  isLeader,
  serverVersion,
  type ServerState,
} from '#etcd/server/state/server-state.ts';
import { isActive } from '#etcd/server/cluster/member-changes.ts';
import { wallMicrosOf } from '#etcd/server/contract/wall-clock.ts';

type Kind = 'gauge' | 'counter' | 'histogram';

interface Sample {
  /** Label set including braces, or ''. */
  readonly labels: string;
  readonly value: number;
}

interface Metric {
  readonly name: string;
  readonly type: Kind;
  readonly help: string;
  readonly samples: readonly Sample[];
}

/**
 * Formats a number as the Prometheus Go client does, using an exponent for seven or more digits.
 */
export function goFloat(value: number): string {
  if (value === 0) return '0';
  const exponent = Math.floor(Math.log10(Math.abs(value)));
  if (exponent >= -5 && exponent < 21 && Math.abs(value) < 1e6 && Math.abs(value) >= 1e-4)
    return `${value}`;
  return value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2');
}

const one = (value: number, labels = ''): readonly Sample[] => [{ labels, value }];
const gauge = (name: string, help: string, value: number, labels?: string): Metric => ({
  name,
  type: 'gauge',
  help,
  samples: one(value, labels),
});
const flag = (on: boolean): number => (on ? 1 : 0);

/**
 * Baseline process memory, and memory per database byte. Measured with 10,000 keys of 1 KB each.
 */
const BARE_PROCESS_BYTES = 31_600_000;
const MEMORY_PER_DB_BYTE = 3;

/** Maps etcd's metric names to the member's counters. */
const COUNTED: readonly (readonly [name: string, counter: Counter, help: string])[] = [
  ['etcd_debugging_lease_granted_total', 'leasesGranted', 'Leases granted.'],
  ['etcd_debugging_lease_renewed_total', 'leasesRenewed', 'Keep-alives that the leader took.'],
  ['etcd_debugging_lease_revoked_total', 'leasesRevoked', 'Leases revoked.'],
  [
    'etcd_debugging_mvcc_db_compaction_keys_total',
    'compactedKeys',
    'Stored changes that compactions removed.',
  ],
  ['etcd_debugging_mvcc_delete_total', 'deletes', 'Deletes applied.'],
  ['etcd_debugging_mvcc_events_total', 'events', 'Events sent to watchers.'],
  ['etcd_debugging_mvcc_put_total', 'puts', 'Puts applied.'],
  ['etcd_debugging_mvcc_range_total', 'ranges', 'Ranges read.'],
  ['etcd_debugging_mvcc_txn_total', 'txns', 'Transactions of more than one operation.'],
  ['etcd_debugging_server_lease_expired_total', 'leasesExpired', 'Leases that expired here.'],
  ['etcd_mvcc_delete_total', 'deletes', 'Deletes applied.'],
  ['etcd_mvcc_put_total', 'puts', 'Puts applied.'],
  ['etcd_mvcc_range_total', 'ranges', 'Ranges read.'],
  ['etcd_mvcc_txn_total', 'txns', 'Transactions of more than one operation.'],
  ['etcd_network_client_grpc_received_bytes_total', 'clientReceivedBytes', 'Bytes from clients.'],
  ['etcd_network_client_grpc_sent_bytes_total', 'clientSentBytes', 'Bytes to clients.'],
  ['etcd_server_health_failures', 'healthFailures', 'Health probes that failed.'],
  ['etcd_server_health_success', 'healthSuccess', 'Health probes that went well.'],
  [
    'etcd_server_heartbeat_send_failures_total',
    'heartbeatFailures',
    'Heartbeats that a leader sent late.',
  ],
  ['etcd_server_proposals_failed_total', 'proposalsFailed', 'Requests that were given up.'],
  [
    'etcd_server_read_indexes_failed_total',
    'readIndexesFailed',
    'Questions for a safe index that failed.',
  ],
  ['etcd_server_slow_apply_total', 'slowApplies', 'Entries that took long to apply.'],
  [
    'etcd_server_slow_read_indexes_total',
    'slowReadIndexes',
    'Questions for a safe index that took long.',
  ],
];

/** @param label a label such as `To="…"`, or '' */
function samplesOf(
  { counts, count, sumMicros }: Histogram,
  bounds: readonly number[],
  label = '',
): readonly Sample[] {
  const [before, alone] = label === '' ? ['', ''] : [`${label},`, `{${label}}`];
  return [
    ...bounds.map((bound, i) => ({
      labels: `_bucket{${before}le="${goFloat(bound / 1e6)}"}`,
      value: counts[i] ?? 0,
    })),
    { labels: `_bucket{${before}le="+Inf"}`, value: count },
    { labels: `_sum${alone}`, value: sumMicros / 1e6 },
    { labels: `_count${alone}`, value: count },
  ];
}

const histogram = (
  name: string,
  help: string,
  observed: Histogram,
  bounds = BUCKETS_MICROS,
): Metric => ({
  name,
  type: 'histogram',
  help,
  samples: samplesOf(observed, bounds),
});

/** Returns peer round-trip times, as measured by the member's probes. */
const roundTrips = (server: ServerState): Metric => ({
  name: 'etcd_network_peer_round_trip_time_seconds',
  type: 'histogram',
  help: 'How long it takes to a peer and back.',
  samples: [...server.metrics.roundTrips]
    .sort(([a], [b]) => compareIds(a, b))
    .flatMap(([id, trips]) => samplesOf(trips, TRIP_BUCKETS_MICROS, `To="${formatId(id)}"`)),
});

/** Returns histograms of apply duration (3.5 and later) and range duration (3.6). */
function workMetrics({ metrics, config }: ServerState): readonly Metric[] {
  const { hasOlderMetrics, measuresGates } = versionRules(config);
  const applies: Sample[] = [];
  const ranges: Sample[] = [];
  for (const op of new Set([...metrics.failed.keys(), ...metrics.succeeded.keys()].sort())) {
    const version = op === op.toUpperCase() ? 'v2' : 'v3';
    for (const isOk of [false, true]) {
      const times = (isOk ? metrics.succeeded : metrics.failed).get(op);
      if (times === undefined) continue;
      if (op === 'Range')
        ranges.push(...samplesOf(times, WORK_BUCKETS_MICROS, `success="${isOk}"`));
      else
        applies.push(
          ...samplesOf(
            times,
            WORK_BUCKETS_MICROS,
            `op="${op}",success="${isOk}",version="${version}"`,
          ),
        );
    }
  }
  const type = 'histogram';
  return [
    {
      name: 'etcd_server_apply_duration_seconds',
      type,
      help: 'How long entries took to apply.',
      samples: hasOlderMetrics ? [] : applies,
    },
    {
      name: 'etcd_server_range_duration_seconds',
      type,
      help: 'How long ranges took to read.',
      samples: measuresGates ? ranges : [],
    },
  ];
}

const KINDS = { unary: 'unary', 'server-stream': 'server_stream', bidi: 'bidi_stream' } as const;

/** Returns the gRPC library's counters, by method and status code. */
function callMetrics(server: ServerState): readonly Metric[] {
  const calls = [...server.metrics.calls].sort(([a], [b]) => (a < b ? -1 : 1));
  const labelsOf = (path: string, code?: number): string => {
    const [, service = '', method = ''] = path.split('/');
    const first = code === undefined ? '' : `grpc_code="${codeName(code)}",`;
    return `{${first}grpc_method="${method}",grpc_service="${service}",grpc_type="${KINDS[methodByPath(path)?.kind ?? 'unary']}"}`;
  };
  const counter = (name: string, help: string, samples: readonly Sample[]): Metric => ({
    name,
    type: 'counter',
    help,
    samples,
  });
  const each = (value: (counts: MethodCounts) => number): readonly Sample[] =>
    calls.map(([path, counts]) => ({ labels: labelsOf(path), value: value(counts) }));
  const handled = calls.flatMap(([path, counts]) =>
    [...counts.handled]
      .sort(([a], [b]) => a - b)
      .map(([code, value]) => ({ labels: labelsOf(path, code), value })),
  );
  const version = serverVersion(server).split('.').slice(0, 2).join('.');
  const requests = (isUnary: boolean): number =>
    calls.reduce(
      (sum, [path, { started }]) =>
        sum + ((methodByPath(path)?.kind === 'unary') === isUnary ? started : 0),
      0,
    );
  const byType = [
    ['stream', requests(false)],
    ['unary', requests(true)],
  ] as const;
  return [
    counter(
      'grpc_server_started_total',
      'Calls that began.',
      each(({ started }) => started),
    ),
    counter(
      'grpc_server_msg_received_total',
      'Messages of clients.',
      each(({ received }) => received),
    ),
    counter(
      'grpc_server_msg_sent_total',
      'Messages to clients.',
      each(({ sent }) => sent),
    ),
    counter('grpc_server_handled_total', 'Calls that ended, by their code.', handled),
    counter(
      'etcd_server_client_requests_total',
      'Requests by the version of the client.',
      versionRules(server.config).hasOlderMetrics
        ? []
        : byType.flatMap(([type, value]) =>
            value === 0
              ? []
              : [{ labels: `{client_api_version="${version}",type="${type}"}`, value }],
          ),
    ),
  ];
}

/** Metrics removed in 3.5. */
const REMOVED_IN_35: ReadonlySet<string> = new Set(
  ['put_total', 'delete_total', 'txn_total', 'db_total_size_in_bytes'].map(
    (name) => `etcd_debugging_mvcc_${name}`,
  ),
);

/** Metric removed in 3.6. */
const REMOVED_IN_36 = 'etcd_debugging_mvcc_range_total';

/** Returns the metrics added in 3.6. */
function newerMetrics(server: ServerState): readonly Metric[] {
  if (!versionRules(server.config).measuresGates) return [];
  const settings = settingsOf(server.config);
  const gates: readonly (readonly [name: string, stage: string, isOn: boolean])[] = [
    ['AllAlpha', 'ALPHA', false],
    ['AllBeta', 'BETA', false],
    ['CompactHashCheck', 'ALPHA', settings.compactHashCheck],
    ['InitialCorruptCheck', 'ALPHA', settings.initialCorruptCheck],
    ['LeaseCheckpoint', 'ALPHA', settings.leaseCheckpoint],
    ['LeaseCheckpointPersist', 'ALPHA', settings.leaseCheckpointPersist],
    ['SetMemberLocalAddr', 'ALPHA', settings.memberLocalAddr ?? false],
    ['StopGRPCServiceOnDefrag', 'ALPHA', settings.stopGrpcOnDefrag ?? false],
    ['TxnModeWriteWithSharedBuffer', 'BETA', settings.sharedTxnBuffer ?? true],
  ];
  const labelled = (name: string, help: string, samples: Metric['samples']): Metric => ({
    name,
    type: 'gauge',
    help,
    samples: samples.toSorted((a, b) => (a.labels < b.labels ? -1 : 1)),
  });
  const peers = server.machine.cluster.list().filter(({ id }) => id !== server.self);
  return [
    labelled(
      'etcd_server_feature_enabled',
      'Whether a feature gate is open.',
      gates.map(([name, stage, isOn]) => ({
        labels: `{name="${name}",stage="${stage}"}`,
        value: flag(isOn),
      })),
    ),
    labelled(
      'etcd_network_known_peers',
      'Peers that this member knows.',
      peers.map(({ id }) => ({
        labels: `{Local="${formatId(server.self)}",Remote="${formatId(id)}"}`,
        value: 1,
      })),
    ),
    labelled(
      'etcd_debugging_server_alarms',
      'Alarms that are active.',
      server.machine.alarms.list().map(({ memberId, type }) => ({
        labels: `{alarm_type="${alarmName(type)}",server_id="${formatId(memberId)}"}`,
        value: 1,
      })),
    ),
  ];
}

const perPeer = (
  name: string,
  label: string,
  help: string,
  bytes: ReadonlyMap<bigint, number>,
): Metric => ({
  name,
  type: 'counter',
  help,
  samples: [...bytes]
    .map(([id, value]) => ({ labels: `{${label}="${formatId(id)}"}`, value }))
    .sort((a, b) => (a.labels < b.labels ? -1 : 1)),
});

/**
 * Deviation: simulated followers exchange no messages, so they do not count disconnects from each
 * other.
 */
function connectionMetrics(server: ServerState): readonly Metric[] {
  const { metrics } = server;
  const pair = `Local="${formatId(server.self)}",Remote`;
  const peers = server.machine.cluster
    .list()
    .filter(({ id, name }) => id !== server.self && name !== '');
  const active = new Map(
    peers.map(({ id }) => [
      id,
      flag(server.peers.isActive(id, server.out.now) || isActive(server, id)),
    ]),
  );
  return [
    {
      ...perPeer('etcd_network_active_peers', pair, '1 while a peer is connected.', active),
      type: 'gauge',
    },
    perPeer(
      'etcd_network_disconnected_peers_total',
      pair,
      'How often a peer was lost.',
      metrics.disconnects,
    ),
    perPeer(
      'etcd_network_peer_sent_failures_total',
      'To',
      'Messages that did not reach a peer.',
      metrics.sendFailures,
    ),
  ];
}

function rareMetrics({ metrics, config, info }: ServerState): readonly Metric[] {
  const { buildGoVersion, hasOlderMetrics } = versionRules(config);
  const { defragment, leaseTtl } = metrics.rare;
  const startedAt = wallMicrosOf(config, { at: info.now, wallOffset: info.wallOffset ?? 0 }) / 1e6;
  return [
    histogram(
      'etcd_disk_backend_defrag_duration_seconds',
      'How long defragmentations took.',
      defragment,
      OWN_BUCKETS_MICROS.defragment,
    ),
    histogram(
      'etcd_debugging_lease_ttl_total',
      'For how long leases were granted.',
      leaseTtl,
      OWN_BUCKETS_MICROS.leaseTtl,
    ),
    ...(hasOlderMetrics
      ? []
      : [
          gauge(
            'etcd_debugging_mvcc_db_compaction_last',
            'When the last compaction ended.',
            metrics.compactedAt,
          ),
        ]),
    {
      ...gauge(
        'etcd_server_learner_promote_successes',
        'Learners promoted as the leader.',
        metrics.promotions,
      ),
      type: 'counter',
    },
    gauge(
      'etcd_server_go_version',
      'The version of Go that this release is built with.',
      1,
      `{server_go_version="${buildGoVersion}"}`,
    ),
    gauge('process_start_time_seconds', 'When this process began.', startedAt),
  ];
}

function stateOf(server: ServerState): readonly Metric[] {
  const core = coreOf(server);
  const { total, inUse } = dbSizeOf(server);
  const { kv, cluster, auth } = server.machine;
  const { synced, unsynced, victims } = kv.watcherCounts;
  const version = cluster.version ?? '';
  const size = 'Bytes of the database file.';
  return [
    ...(version === ''
      ? []
      : [
          gauge(
            'etcd_cluster_version',
            'The version of the cluster.',
            1,
            `{cluster_version="${version.slice(0, version.lastIndexOf('.'))}"}`,
          ),
        ]),
    gauge('etcd_debugging_auth_revision', 'The revision of users and roles.', auth.revision),
    gauge(
      'etcd_debugging_mvcc_compact_revision',
      'The last compacted revision.',
      kv.compactRevision,
    ),
    gauge(
      'etcd_debugging_mvcc_current_revision',
      'The current revision of the store.',
      kv.currentRevision,
    ),
    gauge('etcd_debugging_mvcc_db_total_size_in_bytes', size, total),
    gauge(
      'etcd_debugging_mvcc_keys_total',
      'Keys that exist or once did, until compaction forgets them.',
      kv.indexedKeys,
    ),
    gauge(
      'etcd_debugging_mvcc_slow_watcher_total',
      'Watchers that have not caught up.',
      unsynced + victims,
    ),
    gauge(
      'etcd_debugging_mvcc_total_put_size_in_bytes',
      'Bytes of keys and values that were put.',
      server.metrics.value('putBytes'),
    ),
    gauge('etcd_debugging_mvcc_watch_stream_total', 'Watch streams.', kv.streamCount),
    gauge('etcd_debugging_mvcc_watcher_total', 'Watchers.', synced + unsynced + victims),
    gauge(
      'etcd_disk_defrag_inflight',
      '1 while the file is defragmented.',
      flag(server.loop.backend.type === 'defragmenting'),
    ),
    gauge(
      'process_resident_memory_bytes',
      'Memory of the process, as one of etcd 3.5 with such a database has.',
      BARE_PROCESS_BYTES + MEMORY_PER_DB_BYTE * total,
    ),
    gauge(
      'etcd_disk_wal_write_bytes_total',
      'Bytes written to the write-ahead log.',
      server.metrics.value('walBytes'),
    ),
    gauge('etcd_mvcc_db_total_size_in_bytes', size, total),
    gauge(
      'etcd_mvcc_db_total_size_in_use_in_bytes',
      'Bytes of the database that are in use.',
      inUse,
    ),
    gauge('etcd_server_has_leader', '1 if this member knows a leader.', flag(core.lead !== 0n)),
    gauge('etcd_server_id', 'The id of this member.', 1, `{server_id="${formatId(server.self)}"}`),
    gauge('etcd_server_is_leader', '1 if this member leads.', flag(isLeader(server))),
    gauge(
      'etcd_server_is_learner',
      '1 if this member is a learner.',
      flag(cluster.get(server.self)?.isLearner ?? false),
    ),
    {
      ...gauge(
        'etcd_server_leader_changes_seen_total',
        'How often a leader appeared.',
        server.loop.leaderChanges,
      ),
      type: 'counter',
    },
    gauge(
      'etcd_server_proposals_applied_total',
      'Index of the last applied entry.',
      server.machine.appliedIndex,
    ),
    gauge(
      'etcd_server_proposals_committed_total',
      'Index of the last committed entry.',
      server.loop.knownCommit,
    ),
    gauge(
      'etcd_server_proposals_pending',
      'Requests on their way through the log.',
      server.proposals.size,
    ),
    gauge(
      'etcd_server_quota_backend_bytes',
      'The quota of the database.',
      Math.min(quotaOf(server.config), Number.MAX_SAFE_INTEGER),
    ),
    gauge(
      'etcd_server_version',
      'The version of this server.',
      1,
      `{server_version="${serverVersion(server)}"}`,
    ),
  ];
}

function metricsOf(server: ServerState): readonly Metric[] {
  const { metrics } = server;
  const counted = COUNTED.map(([name, counter, help]): Metric => ({
    name,
    type: 'counter',
    help,
    samples: one(metrics.value(counter)),
  }));
  return [
    ...stateOf(server),
    ...counted,
    histogram(
      'etcd_disk_backend_commit_duration_seconds',
      'How long commits of the backend took.',
      metrics.histogram('backendCommit'),
    ),
    histogram(
      'etcd_disk_wal_fsync_duration_seconds',
      'How long flushes of the write-ahead log took.',
      metrics.histogram('walFsync'),
    ),
    histogram(
      'etcd_snap_db_fsync_duration_seconds',
      'How long flushes of received snapshots took.',
      metrics.histogram('snapshotFsync'),
    ),
    ...callMetrics(server),
    ...connectionMetrics(server),
    ...rareMetrics(server),
    ...newerMetrics(server),
    ...workMetrics(server),
    roundTrips(server),
    perPeer(
      'etcd_network_peer_received_bytes_total',
      'From',
      'Bytes from a peer.',
      metrics.receivedFrom,
    ),
    perPeer('etcd_network_peer_sent_bytes_total', 'To', 'Bytes to a peer.', metrics.sentTo),
  ]
    .filter(({ name }) => name !== REMOVED_IN_36 || !versionRules(server.config).measuresGates)
    .filter(
      ({ name, samples }) =>
        samples.length > 0 &&
        (versionRules(server.config).hasOlderMetrics || !REMOVED_IN_35.has(name)),
    )
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Renders the `/metrics` page, sorted by name, with HELP and TYPE lines. */
export function formatMetrics(server: ServerState): string {
  const text = ({ name, type, help, samples }: Metric): string =>
    `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${samples.map(({ labels, value }) => `${name}${labels} ${goFloat(value)}\n`).join('')}`;
  return metricsOf(server).map(text).join('');
}
