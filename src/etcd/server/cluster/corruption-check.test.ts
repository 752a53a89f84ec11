import { describe, expect, it } from 'vitest';
import { AlarmType } from '#etcd/api/gen/rpc.ts';
import { KVService, MaintenanceService } from '#etcd/api/rpc.ts';
import { utf8 } from '#base/bytes.ts';
import { decodePlain, type Serializable } from '#base/serializable.ts';
import { decodeTrace } from '#etcd/trace/event.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';
import { MS, TestCluster } from '#etcd/server/testing/cluster.ts';

const SECOND = 1000 * MS;
const PERIODIC = { settings: { corruptCheckMicros: 10 * SECOND } };
const INITIAL = { settings: { initialCorruptCheck: true } };

const lines = (c: TestCluster, message: string): readonly Serializable[] =>
  c.trace
    .flatMap((block) => decodeTrace(block))
    .flatMap((event) =>
      event.type === 'log' && event.message === message ? [decodePlain(event.fields)] : [],
    );

/** Restarts one member with config overrides. */
function restart(c: TestCluster, i: number, config: Partial<MemberConfig>): void {
  c.kill(i);
  const slot = c.slots[i];
  if (slot === undefined) throw new Error(`no slot ${i}`);
  c.slots[i] = { ...slot, config: { ...slot.config, ...config } };
  c.start(i);
}

function boot(config: Partial<MemberConfig>) {
  const c = new TestCluster({ nodes: 3, config }).boot();
  const { leader } = c;
  return { c, leader, follower: (leader + 1) % 3 };
}

/** Writes several keys so that they commit together. */
function burst(c: TestCluster, i: number): void {
  for (const key of ['a', 'b', 'c', 'd'])
    c.open(i, KVService.Put, KVService.Put.request.create({ key: utf8(key), value: utf8(key) }));
  c.run(SECOND);
}

const alarms = (c: TestCluster) => {
  const { response } = c.call(c.leader, MaintenanceService.Alarm, {});
  return response?.alarms.map(({ memberID, alarm }) => [memberID, alarm]);
};

describe('periodic corruption check', () => {
  it('raises no alarm for consistent members, even if one is slow, killed or restored from a checkpoint', () => {
    const { c, leader, follower } = boot(PERIODIC);
    for (let n = 0; n < 6; n++) {
      burst(c, leader);
      if (n === 1) c.call(leader, KVService.Compact, { revision: 4n });
      if (n === 2) c.kill(follower);
      if (n === 4) c.start(follower);
      c.swap(leader);
      c.run(7 * SECOND);
    }
    expect(lines(c, 'enabled corruption checking')[0]).toMatchObject({ interval: '10s' });
    expect(lines(c, 'finished peer corruption check').length).toBeGreaterThan(2);
    expect(alarms(c)).toEqual([]);
  });

  it.each(['3.4.23', '3.5'] as const)(
    'raises CORRUPT and blocks writes, naming the divergent member in 3.4 (%s)',
    (profile) => {
      const { c, leader, follower } = boot({ ...PERIODIC, profile });
      restart(c, follower, { broken: ['swap-applies'] });
      c.run(SECOND);
      burst(c, leader); // The follower applies two of these out of order.
      c.run(15 * SECOND);
      expect(lines(c, 'same compact revision then hashes must match')).toHaveLength(1);
      expect(alarms(c)).toEqual([
        [profile === '3.5' ? 0n : c.slots[follower]?.id, AlarmType.CORRUPT],
      ]);
      expect(c.call(leader, KVService.Put, { key: utf8('k') }).message).toBe(
        'etcdserver: corrupt cluster',
      );
    },
  );

  it('raises no alarm from a partitioned, stale leader', () => {
    const { c, leader, follower } = boot(PERIODIC);
    burst(c, leader);
    c.isCut = (from, to) => from !== to && (from === leader || to === leader);
    c.until(
      () => c.status(follower).role === 'leader' || c.status((leader + 2) % 3).role === 'leader',
    );
    burst(c, c.leader);
    c.run(20 * SECOND);
    c.isCut = () => false;
    c.run(20 * SECOND);
    expect(alarms(c)).toEqual([]);
  });
});

describe('compaction hash check', () => {
  const COMPACTIONS = { settings: { compactHashCheck: true, compactHashCheckMicros: 5 * SECOND } };
  const compacted = (c: TestCluster, leader: number): void => {
    burst(c, leader);
    c.call(leader, KVService.Compact, { revision: 5n });
    c.run(6 * SECOND);
  };

  it('checks each hash until it matches on all members', () => {
    const { c, leader } = boot(COMPACTIONS);
    compacted(c, leader);
    expect(lines(c, 'successfully checked hash on follower')).toHaveLength(2);
    expect(lines(c, 'successfully checked hash on whole cluster')).toEqual([
      { 'number-of-peers-checked': 2, revision: 5 },
    ]);
    c.run(10 * SECOND);
    expect(lines(c, 'successfully checked hash on whole cluster')).toHaveLength(1);
    expect(lines(c, 'finished compaction hash check').at(-1)).toEqual({
      'number-of-hashes-checked': 0,
    });
    expect(alarms(c)).toEqual([]);
  });

  it('checks the remaining peers when one does not respond', () => {
    const { c, leader, follower } = boot(COMPACTIONS);
    c.kill(follower);
    compacted(c, leader);
    c.run(10 * SECOND);
    expect(
      lines(c, 'skipped revision in compaction hash check; was not able to check all peers'),
    ).toContainEqual({
      'number-of-peers-checked': 1,
      'number-of-peers': 2,
      revision: 5,
    });
  });

  it.each([true, false])(
    'in 3.6 names the divergent member only if a majority agrees (majority: %s)',
    (hasMajority) => {
      const { c, leader, follower } = boot({ ...COMPACTIONS, profile: '3.6' });
      restart(c, follower, { broken: ['swap-applies'] });
      c.run(SECOND);
      burst(c, leader);
      if (!hasMajority) c.kill((leader + 2) % 3);
      compacted(c, leader);
      c.run(10 * SECOND);
      expect(lines(c, 'Detected compaction hash mismatch')[0]).toMatchObject({
        'leader-revision': 5,
        'quorum-exist': hasMajority,
      });
      expect(alarms(c)).toEqual([[hasMajority ? c.slots[follower]?.id : 0n, AlarmType.CORRUPT]]);
    },
  );

  it('raises CORRUPT when a hash differs', () => {
    const { c, leader, follower } = boot(COMPACTIONS);
    restart(c, follower, { broken: ['swap-applies'] });
    c.run(SECOND);
    compacted(c, leader);
    expect(lines(c, 'failed compaction hash check')[0]).toMatchObject({
      revision: 5,
      'leader-compact-revision': -1,
    });
    expect(alarms(c)).toEqual([[0n, AlarmType.CORRUPT]]);
  });
});

describe('initial corruption check', () => {
  it('passes for a member that matches its peers and is skipped for a new member', () => {
    const { c, leader, follower } = boot(INITIAL);
    burst(c, leader);
    expect(lines(c, 'starting initial corruption check')).toEqual([]);
    restart(c, follower, {});
    c.swap(follower); // Swap in the middle of the check.
    c.run(5 * SECOND);
    expect(lines(c, 'initial corruption checking passed; no corruption')).toHaveLength(1);
    burst(c, leader);
    expect(c.status(follower).applied).toBe(c.status(leader).applied);
    expect(c.call(follower, KVService.Range, { key: utf8('a') }).response?.kvs).toHaveLength(1);
  });

  it("stops a member whose data differs, with etcd's error message", () => {
    const { c, leader, follower } = boot(INITIAL);
    restart(c, follower, { broken: ['swap-applies'] });
    c.run(SECOND);
    burst(c, leader);
    const other = (leader + 2) % 3;
    // It differs from the follower and cannot determine which of them is wrong.
    restart(c, other, {});
    c.run(5 * SECOND);
    const id = c.slots[other]?.id.toString(16);
    expect(c.slots[other]?.halt).toMatchObject({
      type: 'start',
      message: `${id} found data inconsistency with peers`,
    });
    expect(lines(c, 'found different hash values from remote peer')).toHaveLength(1);
    expect(lines(c, 'checkInitialHashKV failed')).toHaveLength(1);
    expect(alarms(c)).toEqual([]);
  });

  it('skips peers that are down and times out on unresponsive ones', () => {
    const { c, leader, follower } = boot(INITIAL);
    const other = (leader + 2) % 3;
    c.kill(other);
    c.kill(leader);
    restart(c, follower, {});
    c.run(100 * MS);
    expect(lines(c, 'initial corruption checking passed; no corruption')).toHaveLength(1);
    c.start(leader);
    c.isCut = () => true;
    restart(c, follower, {});
    c.run(6 * SECOND);
    expect(lines(c, 'initial corruption checking passed; no corruption')).toHaveLength(1);
    c.run(4 * SECOND);
    expect(lines(c, 'initial corruption checking passed; no corruption')).toHaveLength(3);
    c.isCut = () => false;
    c.until(() => c.leader >= 0);
  });
});
