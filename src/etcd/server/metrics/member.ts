/** Metrics that describe the member: its role, store, settings and process. */

import { featureGatesOf, isGateOn } from '#etcd/api/settings/gates.ts';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import { alarmName, dbSizeOf } from '#etcd/server/backend/maintenance.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { quotaOf, settingsOf } from '#etcd/server/contract/settings.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { wallMicrosOf } from '#etcd/server/contract/wall-clock.ts';
import { flag, gauge, histogram, type Metric } from '#etcd/server/metrics/format.ts';
import { OWN_BUCKETS_MICROS } from '#etcd/server/state/metrics.ts';
import {
  coreOf,
  isLeader,
  serverVersion,
  type ServerState,
} from '#etcd/server/state/server-state.ts';

/**
 * Baseline process memory, and memory per database byte. Measured with 10,000 keys of 1 KB each.
 */
const BARE_PROCESS_BYTES = 31_600_000;
const MEMORY_PER_DB_BYTE = 3;

/** Returns the metrics added in 3.6. */
function newerMetrics(server: ServerState): readonly Metric[] {
  if (!versionRules(server.config).measuresGates) return [];
  const settings = settingsOf(server.config);
  const gates: readonly (readonly [name: string, stage: string, isOn: boolean])[] = [
    ['AllAlpha', 'ALPHA', false],
    ['AllBeta', 'BETA', false],
    ...featureGatesOf(server.config.profile).map(
      ({ name, stage, field }) =>
        [name, stage.toUpperCase(), isGateOn(server.config.profile, settings, field)] as const,
    ),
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

function rareMetrics({ metrics, config, info }: ServerState): readonly Metric[] {
  const { buildGoVersion, measuresLastCompaction } = versionRules(config);
  const { leaseTtl } = metrics.rare;
  const startedAt =
    wallMicrosOf(config, { at: info.now, wallOffset: info.wallOffset ?? 0 }) / MICROS_PER_SECOND;
  return [
    histogram(
      'etcd_debugging_lease_ttl_total',
      'For how long leases were granted.',
      leaseTtl,
      OWN_BUCKETS_MICROS.leaseTtl,
    ),
    ...(measuresLastCompaction
      ? [
          gauge(
            'etcd_debugging_mvcc_db_compaction_last',
            'When the last compaction ended.',
            metrics.compactedAt,
          ),
        ]
      : []),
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

export const memberMetrics = (server: ServerState): readonly Metric[] => [
  ...stateOf(server),
  ...rareMetrics(server),
  ...newerMetrics(server),
];
