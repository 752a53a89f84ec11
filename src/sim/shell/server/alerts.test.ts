/** Checks `/metrics` against the alerts and the dashboard in etcd's contrib/mixin. */

import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { PROFILES } from '#base/etcd-version.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

type Scrape = readonly { readonly series: string; readonly value: number }[];

const ROUND_TRIP = 'etcd_network_peer_round_trip_time_seconds';
const FSYNC = 'etcd_disk_wal_fsync_duration_seconds';
const COMMIT = 'etcd_disk_backend_commit_duration_seconds';
const HANDLING = 'grpc_server_handling_seconds';
const SEND_FAILURES = 'etcd_network_peer_sent_failures_total';

/** Everything that the mixin queries, except `up`, which Prometheus adds. */
const MIXIN = {
  counter: [
    'etcd_network_client_grpc_received_bytes_total',
    'etcd_network_client_grpc_sent_bytes_total',
    'etcd_network_peer_received_bytes_total',
    'etcd_network_peer_sent_bytes_total',
    SEND_FAILURES,
    'etcd_server_leader_changes_seen_total',
    'etcd_server_proposals_failed_total',
    'grpc_server_handled_total',
    'grpc_server_started_total',
  ],
  gauge: [
    'etcd_mvcc_db_total_size_in_bytes',
    'etcd_mvcc_db_total_size_in_use_in_bytes',
    'etcd_server_has_leader',
    'etcd_server_proposals_applied_total',
    'etcd_server_proposals_committed_total',
    'etcd_server_proposals_pending',
    'etcd_server_quota_backend_bytes',
    'process_resident_memory_bytes',
  ],
  histogram: [COMMIT, FSYNC, ROUND_TRIP, HANDLING],
};

const page = (lab: ShellFixture): string => lab.line('curl -s 127.0.0.1:2379/metrics').stdout;

/** Scrapes etcd-1. */
const scrape = (lab: ShellFixture): Scrape =>
  Array.from(page(lab).matchAll(/^([^#\s]+) (\S+)$/gm), ([, series = '', value]) => ({
    series,
    value: Number(value),
  }));

/** Sums the series of a metric that contain `label`. */
const sum = (samples: Scrape, name: string, label = ''): number =>
  samples
    .filter(({ series }) => series.split('{')[0] === name && series.includes(label))
    .reduce((total, { value }) => total + value, 0);

/** Reports whether a histogram's 99th percentile is above a bucket's bound. */
const exceeds = (samples: Scrape, name: string, bound: number): boolean => {
  expect(
    samples.some(({ series }) => series.startsWith(name) && series.includes(`le="${bound}"`)),
  ).toBe(true);
  return sum(samples, `${name}_bucket`, `le="${bound}"`) < 0.99 * sum(samples, `${name}_count`);
};

/** Starts three members, and restarts etcd-1 with `flags` as their leader. */
function cluster(flags = '', profile: (typeof PROFILES)[number] = '3.5'): ShellFixture {
  const lab = new ShellFixture({ nodes: 3, profile });
  lab.line(`play run 1s; play kill etcd-1; etcd --name etcd-1 ${flags} >/dev/null 2>&1 &`);
  lab.line('play run 4s');
  const id = /server_id="(\w+)"/.exec(page(lab))?.[1];
  lab.line(`etcdctl --endpoints 127.0.0.1:2379,127.0.0.1:2479,127.0.0.1:2579 move-leader ${id}`);
  expect(sum(scrape(lab), 'etcd_server_is_leader')).toBe(1);
  return lab;
}

it.each(PROFILES)('etcd %s exposes every metric of the mixin', (profile) => {
  const lab = cluster('--metrics extensive', profile);
  lab.line('play kill etcd-3; play run 1s'); // As in etcd, send failures appear with the first one.
  const lines = page(lab).split('\n');
  for (const [type, names] of Object.entries(MIXIN))
    for (const name of names) expect(lines).toContain(`# TYPE ${name} ${type}`);
});

it('lists methods before their first call, and call durations only on request', () => {
  const text = page(new ShellFixture({ nodes: 3 }));
  const watch = 'grpc_method="Watch",grpc_service="etcdserverpb.Watch",grpc_type="bidi_stream"} 0';
  expect(text).toContain(`grpc_server_started_total{${watch}`);
  expect(text).toContain(`grpc_server_handled_total{grpc_code="OK",${watch}`);
  expect(text).not.toContain(HANDLING);
});

describe('a fault moves a metric past the threshold of', () => {
  it.each([
    [
      'etcdMemberCommunicationSlow',
      ROUND_TRIP,
      0.2048,
      "link etcd-1 '<>' etcd-2 --latency 150ms; play run 31s",
    ],
    ['etcdHighFsyncDurations', FSYNC, 1.024, 'disk etcd-1 --latency 1100ms'],
    ['etcdHighCommitDurations', COMMIT, 0.256, 'disk etcd-1 --backend-latency 300ms'],
    ['etcdGRPCRequestsSlow', HANDLING, 0.25, 'disk all --latency 300ms'],
  ])('%s', (_, name, bound, fault) => {
    const lab = cluster('--metrics=extensive');
    lab.line('etcdctl put a 1; play run 1s');
    expect(exceeds(scrape(lab), name, bound)).toBe(false);
    lab.line(`play ${fault}; etcdctl put a 2; play run 3s`);
    expect(exceeds(scrape(lab), name, bound)).toBe(true);
  });

  it.each(['kill', 'isolate'])('etcdMembersDown: %s', (fault) => {
    const lab = cluster();
    const network = (): readonly number[] => {
      const samples = scrape(lab);
      return [
        'etcd_network_active_peers',
        'etcd_network_disconnected_peers_total',
        SEND_FAILURES,
      ].map((name) => sum(samples, name));
    };
    lab.line('play run 6s');
    expect(network()).toEqual([2, 0, 0]);
    lab.line(`play ${fault} etcd-3; play run 8s`);
    const [active, disconnects, failures] = network();
    expect([active, disconnects]).toEqual([1, 1]);
    expect(failures).toBeGreaterThan(0.01 * 120); // The alert averages over two minutes.
    lab.line('play heal; play start etcd-3; play run 2s');
    const healed = network();
    lab.line('play run 2s');
    expect([healed[0], network()]).toEqual([2, healed]);
  });

  it('etcdNoLeader and etcdMembersDown on an isolated member', () => {
    const lab = cluster();
    lab.line('play isolate etcd-1; play run 12s');
    const samples = scrape(lab);
    expect(sum(samples, 'etcd_server_has_leader')).toBe(0);
    expect(sum(samples, 'etcd_network_active_peers')).toBe(0);
    expect(sum(samples, SEND_FAILURES)).toBeGreaterThan(0.01 * 120);
  });

  it('etcdHighNumberOfLeaderChanges', () => {
    const lab = cluster();
    const changes = (): number => sum(scrape(lab), 'etcd_server_leader_changes_seen_total');
    const before = changes();
    lab.line('for i in 1 2 3 4; do play isolate leader; play run 4s; play heal; play run 1s; done');
    expect(changes() - before).toBeGreaterThanOrEqual(4);
  });

  it('etcdHighNumberOfFailedProposals and etcdHighNumberOfFailedGRPCRequests', () => {
    const lab = cluster();
    lab.line('play kill etcd-2 etcd-3');
    // Both the client's and the server's timeout fail a proposal.
    lab.line('for i in $(seq 10); do etcdctl put a 1 --command-timeout 1s & done');
    lab.line('play run 1100ms');
    expect(sum(scrape(lab), 'etcd_server_proposals_failed_total')).toBe(10);
    lab.line('etcdctl put a 1 --command-timeout 8s');
    const samples = scrape(lab);
    expect(sum(samples, 'etcd_server_proposals_failed_total')).toBe(11);
    const handled = (label: string): number => sum(samples, 'grpc_server_handled_total', label);
    expect(handled('"Unavailable",grpc_method="Put"') / handled('"Put"')).toBeGreaterThan(0.05);
  });

  it(
    'etcdDatabaseQuotaLowSpace, and the ratio of etcdDatabaseHighFragmentationRatio',
    FULL_RUN_ONLY,
    () => {
      const lab = cluster('--quota-backend-bytes 200000 --experimental-compaction-batch-limit 10');
      const ratio = (part: string, whole: string): number => {
        const samples = scrape(lab);
        return sum(samples, part) / sum(samples, whole);
      };
      const size = 'etcd_mvcc_db_total_size_in_bytes';
      expect(ratio(size, 'etcd_server_quota_backend_bytes')).toBeLessThan(0.95);
      lab.line(
        'for i in $(seq 60); do etcdctl put a $(printf %04000d 1) || break; done; play run 1s',
      );
      expect(ratio(size, 'etcd_server_quota_backend_bytes')).toBeGreaterThan(0.95);
      lab.line(
        'etcdctl compact --physical $(etcdctl get a -w json | jq .header.revision); play run 1s',
      );
      lab.line('etcdctl del a; play run 1s'); // A later commit releases the freed pages.
      expect(ratio('etcd_mvcc_db_total_size_in_use_in_bytes', size)).toBeLessThan(0.5);
      const samples = scrape(lab);
      const compaction = (name: string): number =>
        sum(samples, `etcd_debugging_mvcc_db_compaction_${name}`);
      const pauses = compaction('pause_duration_milliseconds_count');
      expect(pauses).toBeGreaterThan(1);
      // Batches are 10 ms apart, rounded up to the time grid.
      expect(Math.floor(compaction('total_duration_milliseconds_sum') / 10)).toBe(pauses);
    },
  );
});
