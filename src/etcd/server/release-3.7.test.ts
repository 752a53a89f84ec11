/** Tests behavior of a 3.7 member that the recordings do not show. It follows etcd's source. */

import { expect, it } from 'vitest';
import { concatBytes, fromUtf8, utf8 } from '#base/bytes.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import { KVService, LeaseService } from '#etcd/api/rpc.ts';
import type { CallId, MemberConfig } from '#etcd/server/contract/step.ts';
import { APPLY_GAP_MAX } from '#etcd/server/proposals/propose.ts';
import { MS, TestCluster } from '#etcd/server/testing/cluster.ts';

const bodyOf = (c: TestCluster, id: CallId): string => fromUtf8(concatBytes(c.record(id).messages));
const put = (c: TestCluster): CallId =>
  c.open(0, KVService.Put, KVService.Put.request.create({ key: utf8('a') }));

/** Returns a member with lease 7 and `entries` committed entries that it cannot apply yet. */
function lagging(config: Partial<MemberConfig>, entries: number): TestCluster {
  const c = new TestCluster({ nodes: 1, config }).boot();
  c.call(0, LeaseService.LeaseGrant, { ID: 7n, TTL: 100n });
  c.run(500 * MS);
  (c.slots[0] ?? expect.fail('no slot')).backendMicros = 3000 * MS;
  put(c);
  c.run(150 * MS);
  for (let n = 0; n < entries; n++) put(c);
  c.run(100 * MS);
  return c;
}

it.each([
  [{ profile: '3.7' }, 7, true],
  [{ profile: '3.7' }, 8, false],
  [{ profile: '3.7', settings: { fastLeaseKeepAlive: false } }, 7, false],
  [{ profile: '3.6' }, 7, false],
] as const)('with %j, a lagging leader renews lease %i at once: %s', (config, lease, isFast) => {
  const c = lagging(config, 1);
  const call = c.http(0, 'POST', '/v3/lease/keepalive', `{"ID":${lease}}`);
  c.run(100 * MS);
  expect(bodyOf(c, call).includes('"result"')).toBe(isFast);
});

it.each([true, false])(
  'PriorityRequest=%s decides whether a lagging member revokes leases',
  (isOn) => {
    const c = lagging({ profile: '3.7', settings: { priorityRequest: isOn } }, APPLY_GAP_MAX + 1);
    const calls = [put(c), c.open(0, LeaseService.LeaseRevoke, { ID: 7n })];
    c.run(100 * MS);
    const { message } = ERRORS.TooManyRequests;
    expect(calls.map((id) => c.record(id).end?.message)).toEqual([
      message,
      isOn ? undefined : message,
    ]);
  },
);

it.each([
  [
    '3.7',
    [
      'control_stream_duration_seconds_count 1',
      'progress_duration_seconds_count 0',
      'watch_stream_duration_per_event_seconds_count 1',
      'watch_stream_duration_seconds_count 1',
      'count{success="false",type="Range"} 1',
      'count{success="true",type="Put"} 1',
    ],
  ],
  ['3.6', null],
] as const)(
  '%s exports its request and send loop metrics, also after a checkpoint',
  (profile, lines) => {
    const c = new TestCluster({ nodes: 1, config: { profile } }).boot();
    c.http(0, 'POST', '/v3/watch', '{"create_request":{"key":"YQ=="}}');
    put(c);
    c.open(0, KVService.Range, KVService.Range.request.create({ key: utf8('a'), revision: 99n }));
    c.run(100 * MS);
    c.swap(0);
    const page = c.http(0, 'GET', '/metrics', '');
    c.run(100 * MS);
    expect(
      bodyOf(c, page).match(
        /(?<=send_loop_)\w+_count.*|(?<=request_duration_seconds_)count.*"(?:Put|Range)".*/g,
      ),
    ).toEqual(lines);
  },
);
