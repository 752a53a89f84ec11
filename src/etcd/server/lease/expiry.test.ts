import { describe, expect, it } from 'vitest';
import { LeaseKeepAliveRequest, LeaseKeepAliveResponse } from '#etcd/api/gen/rpc.ts';
import { KVService, LeaseService } from '#etcd/api/rpc.ts';
import { NO_EVENT } from '#base/brand.ts';
import { utf8 } from '#base/bytes.ts';
import { decodeTrace } from '#etcd/trace/event.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { MS, TestCluster } from '#etcd/server/testing/cluster.ts';

const SECOND = 1000 * MS;
const PROFILES = ['3.4.23', '3.5'] as const;
type Profile = (typeof PROFILES)[number];

const messages = (c: TestCluster): readonly string[] =>
  c.trace
    .flatMap((block) => decodeTrace(block))
    .flatMap((event) => (event.type === 'log' ? [event.message] : []));

/** Sends a keep-alive for lease 7 to a member. */
const renew = (c: TestCluster, i: number): CallId =>
  c.open(i, LeaseService.LeaseKeepAlive, LeaseKeepAliveRequest.create({ ID: 7n }));

const ttls = (c: TestCluster, call: CallId): readonly number[] =>
  c.record(call).messages.map((body) => Number(LeaseKeepAliveResponse.decode(body).TTL));

/** Reports whether a member has lease 7. */
const hasLease = (c: TestCluster, i: number): boolean =>
  (c.call(i, LeaseService.LeaseLeases, {}).response?.leases ?? []).some(({ ID }) => ID === 7n);

/** Sets up a partitioned leader that has not stepped down yet. */
function cutOff(profile: Profile, micros: number) {
  const c = new TestCluster({ nodes: 3, config: { profile, electionMicros: 3 * SECOND } }).boot();
  const { leader } = c;
  expect(c.call(leader, LeaseService.LeaseGrant, { ID: 7n, TTL: 5n }).code).toBe(0);
  c.run(6 * SECOND - micros);
  c.isCut = (from, to) => from === leader || to === leader;
  const before = c.status(leader).lastIndex;
  c.run(micros);
  expect(c.status(leader).role).toBe('leader');
  return { c, leader, grown: c.status(leader).lastIndex - before };
}

/** Sets up an old leader stalled in fsync, and a new leader that has since renewed the lease. */
function hanging(profile: Profile) {
  const c = new TestCluster({ nodes: 3, config: { profile } }).boot();
  const { leader: old } = c;
  expect(c.call(old, LeaseService.LeaseGrant, { ID: 7n, TTL: 6n }).code).toBe(0);
  const slot = c.slots[old];
  if (slot === undefined) throw new Error('no slot');
  const { saveMicros } = slot;
  slot.saveMicros = 9 * SECOND;
  c.open(old, KVService.Put, KVService.Put.request.create({ key: utf8('k') }));
  c.run(SECOND);
  slot.saveMicros = saveMicros;
  c.until(() => c.leader !== old && c.leader >= 0);
  const { leader } = c;
  c.run(SECOND);
  const renewed = renew(c, leader);
  c.run(100 * MS);
  expect(ttls(c, renewed)).toEqual([6]);
  return { c, old, leader };
}

/** Advances time while renewing the lease on the leader every second. */
function pass(c: TestCluster, leader: number, seconds: number): void {
  for (let n = 0; n < seconds; n++) {
    c.run(SECOND);
    renew(c, leader);
  }
  c.run(100 * MS);
}

describe('an expired lease', () => {
  it.each(PROFILES)('is revoked by the leader (%s)', (profile) => {
    const c = new TestCluster({ nodes: 3, config: { profile } }).boot();
    c.call(c.leader, LeaseService.LeaseGrant, { ID: 7n, TTL: 2n });
    c.run(3 * SECOND);
    expect(hasLease(c, 0)).toBe(false);
  });

  it('is not revoked by a stalled, deposed 3.5 leader, even across a checkpoint restore', () => {
    const { c, old, leader } = hanging('3.5');
    pass(c, leader, 6);
    c.swap(old);
    pass(c, leader, 10);
    expect(c.status(old).role).toBe('follower');
    expect(hasLease(c, leader)).toBe(true);
    expect(messages(c)).toEqual(
      expect.arrayContaining([
        "Failed to check current member's leadership",
        "Ignore the lease revoking request because current member isn't a leader",
      ]),
    );
  });

  it('is revoked by a stalled, deposed 3.4.23 leader (etcd issue 15247)', () => {
    const { c, leader } = hanging('3.4.23');
    pass(c, leader, 16);
    expect(hasLease(c, leader)).toBe(false);
  });

  it.each(PROFILES)(
    'is proposed for revocation by a partitioned leader that is still ticking (%s)',
    (profile) => {
      expect(cutOff(profile, 2 * SECOND).grown).toBeGreaterThan(0);
    },
  );
});

describe('lease renewal on the leader', () => {
  it('is rejected by a stalled, deposed 3.5 leader', () => {
    const { c, old, leader } = hanging('3.5');
    const call = renew(c, old);
    c.item(old, {
      type: 'call-message',
      id: call,
      body: LeaseKeepAliveRequest.encode({ ID: 7n }).finish(),
      cause: NO_EVENT,
    });
    c.run(100 * MS);
    c.swap(old);
    expect(c.record(call)).toMatchObject({ messages: [], end: undefined });
    pass(c, leader, 10);
    expect(c.record(call)).toMatchObject({
      messages: [],
      end: { code: 2, message: 'not a primary lessor' },
    });
    const again = renew(c, old);
    c.run(SECOND);
    expect(ttls(c, again)).toEqual([6]); // It now forwards to the new leader.
  });

  it('is accepted by a 3.4.23 leader that does not know it was deposed', () => {
    const { c, old } = hanging('3.4.23');
    const call = renew(c, old);
    c.run(100 * MS);
    expect(ttls(c, call)).toEqual([6]);
  });

  it('is served in order by a stalled 3.5 leader once its leadership is confirmed', () => {
    const c = new TestCluster({
      nodes: 3,
      config: { profile: '3.5', electionMicros: 10 * SECOND },
    }).boot();
    const { leader } = c;
    c.call(leader, LeaseService.LeaseGrant, { ID: 7n, TTL: 60n });
    const slot = c.slots[leader];
    if (slot === undefined) throw new Error('no slot');
    slot.saveMicros = SECOND;
    c.open(leader, KVService.Put, KVService.Put.request.create({ key: utf8('k') }));
    c.run(500 * MS);
    const call = renew(c, leader);
    c.item(leader, {
      type: 'call-message',
      id: call,
      body: LeaseKeepAliveRequest.encode({ ID: 8n }).finish(),
      cause: NO_EVENT,
    });
    c.item(leader, { type: 'call-half-close', id: call, cause: NO_EVENT });
    c.run(100 * MS);
    c.swap(leader);
    expect(ttls(c, call)).toEqual([]);
    c.until(() => c.record(call).end !== undefined);
    expect([ttls(c, call), c.record(call).end?.code]).toEqual([[60, 0], 0]);
  });

  it.each(PROFILES)(
    'is accepted without confirmation by a partitioned leader that is still ticking (%s)',
    (profile) => {
      const { c, leader } = cutOff(profile, SECOND / 2 + 2 * SECOND);
      const call = renew(c, leader);
      c.run(100 * MS);
      expect(c.status(leader).role).toBe('leader');
      expect(ttls(c, call)).toHaveLength(1);
    },
  );

  it('is dropped when the client cancels', () => {
    const { c, old } = hanging('3.5');
    const call = renew(c, old);
    c.run(100 * MS);
    c.item(old, { type: 'call-cancel', id: call, cause: NO_EVENT });
    c.run(10 * SECOND);
    expect(c.record(call)).toMatchObject({ messages: [], end: undefined });
  });
});
