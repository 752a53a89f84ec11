import { describe, expect, it } from 'vitest';
import { KVService, WatchService } from '#etcd/api/rpc.ts';
import { concatBytes, fromUtf8, utf8 } from '#base/bytes.ts';
import { goFloat } from '#etcd/server/metrics/format.ts';
import { MS, TestCluster } from '#etcd/server/testing/cluster.ts';
import { CHECKPOINT_V14 } from '#etcd/server/testing/checkpoint-v14.ts';
import { fromBase64 } from '#base/text/base64.ts';

function metricsOf(c: TestCluster, i = 0): ReadonlyMap<string, number> {
  const record = c.record(c.http(i, 'GET', '/metrics'));
  c.until(() => record.end !== undefined);
  const lines = fromUtf8(concatBytes(record.messages))
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'));
  return new Map(
    lines.map((line) => [
      line.slice(0, line.lastIndexOf(' ')),
      Number(line.slice(line.lastIndexOf(' ') + 1)),
    ]),
  );
}

const post = (c: TestCluster, path: string, body: string): void => {
  const record = c.record(c.http(0, 'POST', `/v3/${path}`, body));
  c.until(() => record.end !== undefined);
};

describe('/metrics', () => {
  it('matches the counts recorded from etcd 3.4.23 for the same requests', () => {
    const c = new TestCluster({ nodes: 1, config: { profile: '3.4.23' } }).boot();
    post(c, 'lease/grant', '{"TTL":100,"ID":7}');
    post(c, 'kv/put', '{"key":"YQ==","value":"YmI="}');
    post(c, 'kv/put', '{"key":"Yg==","value":"YmI="}');
    post(c, 'kv/range', '{"key":"YQ=="}');
    post(c, 'kv/deleterange', '{"key":"YQ=="}');
    post(c, 'kv/txn', '{"success":[{"requestPut":{"key":"YQ=="}}]}');
    post(c, 'lease/keepalive', '{"ID":7}');
    post(c, 'lease/revoke', '{"ID":7}');
    c.until(() => c.record(c.http(0, 'GET', '/health')) !== undefined);
    c.run(300 * MS);
    const metrics = metricsOf(c);
    const seen: readonly (readonly [string, number])[] = [
      ['etcd_cluster_version{cluster_version="3.4"}', 1],
      ['etcd_debugging_auth_revision', 1],
      ['etcd_debugging_lease_granted_total', 1],
      ['etcd_debugging_lease_renewed_total', 1],
      ['etcd_debugging_lease_revoked_total', 1],
      ['etcd_debugging_mvcc_compact_revision', -1],
      ['etcd_debugging_mvcc_current_revision', 5],
      ['etcd_debugging_mvcc_delete_total', 1],
      ['etcd_debugging_mvcc_events_total', 0],
      ['etcd_debugging_mvcc_keys_total', 2],
      ['etcd_debugging_mvcc_put_total', 3],
      ['etcd_debugging_mvcc_range_total', 1],
      ['etcd_debugging_mvcc_txn_total', 0],
      ['etcd_mvcc_db_total_size_in_bytes', 20_480],
      ['etcd_server_has_leader', 1],
      ['etcd_server_health_success', 1],
      ['etcd_server_id{server_id="8e9e05c52164694d"}', 1],
      ['etcd_server_leader_changes_seen_total', 1],
      ['etcd_server_proposals_applied_total', 11],
      ['etcd_server_proposals_committed_total', 11],
      ['etcd_server_proposals_failed_total', 0],
      ['etcd_server_proposals_pending', 0],
      ['etcd_server_quota_backend_bytes', 2_147_483_648],
      ['etcd_server_version{server_version="3.4.23"}', 1],
    ];
    expect(seen.map(([name]) => [name, metrics.get(name)])).toEqual(seen);
  });

  it('reports WAL fsync buckets and peer traffic', () => {
    const c = new TestCluster({ nodes: 3 }).boot();
    for (const slot of c.slots) slot.saveMicros = 3 * MS;
    c.run(200 * MS);
    const before = metricsOf(c);
    for (let i = 0; i < 5; i++) c.call(0, KVService.Put, { key: utf8(`k${i}`) });
    c.run(50 * MS);
    c.swap(0);
    const after = metricsOf(c);
    const grown = (name: string): number => (after.get(name) ?? 0) - (before.get(name) ?? 0);
    const fsync = 'etcd_disk_wal_fsync_duration_seconds';
    expect(grown(`${fsync}_count`)).toBeGreaterThanOrEqual(5);
    expect([grown(`${fsync}_bucket{le="0.002"}`), grown(`${fsync}_bucket{le="0.004"}`)]).toEqual([
      0,
      grown(`${fsync}_count`),
    ]);
    expect(grown(`${fsync}_sum`)).toBeCloseTo(0.003 * grown(`${fsync}_count`));
    expect(
      [...after.keys()].filter((name) => name.startsWith('etcd_network_peer_sent_bytes_total{To='))
        .length,
    ).toBeGreaterThan(0);
  });
});

it.each([
  [0, '0'],
  [20_480, '20480'],
  [2_147_483_648, '2.147483648e+09'],
  [1_000_000, '1e+06'],
  [0.001, '0.001'],
  [6.5e-6, '6.5e-06'],
  [-1, '-1'],
])('goFloat formats %d as %s', (value, text) => {
  expect(goFloat(value)).toBe(text);
});

describe('metrics used by 3.5 dashboards', () => {
  const put = (c: TestCluster, key: string) => c.call(c.leader, KVService.Put, { key: utf8(key) });

  it('keep the requests of each client version across a checkpoint', () => {
    const c = new TestCluster({ nodes: 1, config: { compatibilityLevel: 1 } }).boot();
    put(c, 'a');
    c.swap(c.leader);
    const name = 'etcd_server_client_requests_total{client_api_version="unknown",type="unary"}';
    expect(metricsOf(c, c.leader).get(name)).toBe(1);
  });

  it('include client requests and gRPC calls by method and code', () => {
    const c = new TestCluster({ nodes: 3 }).boot();
    put(c, 'a');
    put(c, '');
    const watch = c.open(c.leader, WatchService.Watch, { requestUnion: undefined });
    c.run(1000 * MS);
    c.swap(c.leader); // The counts survive a checkpoint.
    const labels = 'grpc_method="Put",grpc_service="etcdserverpb.KV",grpc_type="unary"}';
    const metrics = metricsOf(c, c.leader);
    expect(metrics.get(`grpc_server_started_total{${labels}`)).toBe(2);
    expect(metrics.get(`grpc_server_handled_total{grpc_code="OK",${labels}`)).toBe(1);
    expect(metrics.get(`grpc_server_handled_total{grpc_code="InvalidArgument",${labels}`)).toBe(1);
    expect(metrics.get(`grpc_server_msg_sent_total{${labels}`)).toBe(1);
    expect(
      metrics.get('etcd_server_client_requests_total{client_api_version="3.5",type="stream"}'),
    ).toBe(1);
    expect(
      metrics.get('etcd_server_apply_duration_seconds_count{op="Put",success="true",version="v3"}'),
    ).toBe(1);
    const streams =
      'grpc_method="Watch",grpc_service="etcdserverpb.Watch",grpc_type="bidi_stream"}';
    expect(metrics.get(`grpc_server_started_total{${streams}`)).toBe(1);
    expect(metrics.get(`grpc_server_handled_total{grpc_code="OK",${streams}`)).toBe(0);
    expect(c.record(watch).end).toBeUndefined();
  });

  it('omit names removed in 3.5', () => {
    const names = [...metricsOf(new TestCluster({ nodes: 1 }).boot()).keys()];
    expect(
      names.filter((name) => /^etcd_debugging_mvcc_(put|delete|txn|db_total_size)/.test(name)),
    ).toEqual([]);
    expect(names).toContain('etcd_mvcc_put_total');
  });
});

it('a member restored from an older checkpoint without rare-event metrics starts counting them', () => {
  const c = new TestCluster({ nodes: 1 });
  c.run(2500 * MS);
  const stored = fromBase64(CHECKPOINT_V14);
  if (stored.type === 'ok') c.swap(0, stored.bytes);
  for (const TTL of [10, 9e9, 9e9]) post(c, 'lease/grant', JSON.stringify({ TTL }));
  post(c, 'kv/compaction', '{"revision":2,"physical":true}');
  post(c, 'maintenance/defragment', '{}');
  c.swap(0);
  const metrics = Object.fromEntries(metricsOf(c));
  expect(metrics).toMatchObject({
    etcd_mvcc_put_total: 1,
    'etcd_debugging_lease_ttl_total_bucket{le="8"}': 0,
    'etcd_debugging_lease_ttl_total_bucket{le="8.388608e+06"}': 1,
    etcd_disk_backend_defrag_duration_seconds_count: 1,
    etcd_debugging_mvcc_db_compaction_last: (metrics['process_start_time_seconds'] ?? NaN) + 2,
  });
});

it('a leader reports a disconnected peer as 3.5.16 does', () => {
  const c = new TestCluster({ nodes: 3 }).boot();
  c.kill((c.leader + 1) % 3);
  c.run(500 * MS);
  const metrics = [...metricsOf(c, c.leader)];
  const values = (name: string): number[] =>
    metrics.flatMap(([key, value]) => (key.startsWith(`etcd_network_${name}`) ? [value] : []));
  expect(new Set(values('active_peers{Local='))).toEqual(new Set([0, 1]));
  expect(values('disconnected_peers_total')).toEqual([1]);
  expect(values('peer_sent_failures_total')[0]).toBeGreaterThan(1);
});

it('times a call across a checkpoint with --metrics=extensive', () => {
  const c = new TestCluster({ nodes: 1, config: { settings: { extensiveMetrics: true } } }).boot();
  c.run(200 * MS);
  for (const slot of c.slots) slot.saveMicros = 30 * MS;
  c.http(0, 'POST', '/v3/kv/put', '{"key":"YQ=="}');
  c.run(10 * MS);
  c.swap(0);
  c.run(100 * MS);
  c.swap(0);
  const buckets = [...metricsOf(c)].flatMap(([series, value]) => {
    const bound = /^grpc_server_handling_seconds_bucket.*"Put".*le="(.*)"/.exec(series)?.[1];
    return bound === undefined ? [] : [`${bound}:${value}`];
  });
  expect(buckets.join(' ')).toBe(
    '0.005:0 0.01:0 0.025:0 0.05:1 0.1:1 0.25:1 0.5:1 1:1 2.5:1 5:1 10:1 +Inf:1',
  );
});
