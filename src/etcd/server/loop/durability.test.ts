import { describe, expect, it } from 'vitest';
import { DiskError } from '#etcd/wal/disk.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { fromUtf8, utf8 } from '#base/bytes.ts';
import { decodeTrace } from '#etcd/trace/event.ts';
import { MS, TestCluster } from '#etcd/server/testing/cluster.ts';

const put = (c: TestCluster, i: number, key: string, value = 'v') =>
  c.call(i, KVService.Put, { key: utf8(key), value: utf8(value) });
const value = (c: TestCluster, i: number, key: string): string | undefined => {
  const kv = c.call(i, KVService.Range, { key: utf8(key) }).response?.kvs[0];
  return kv === undefined ? undefined : fromUtf8(kv.value);
};
const isConverged = (c: TestCluster): boolean =>
  new Set(c.slots.map((s) => s.status?.applied)).size === 1 && c.leader >= 0;

describe('acknowledged writes', () => {
  it('survive power loss on all members', () => {
    const c = new TestCluster({ nodes: 3 }).boot();
    for (let i = 0; i < 20; i++) expect(put(c, i % 3, `k${i}`).code).toBe(0);
    for (let i = 0; i < 3; i++) c.kill(i, { powerLoss: true });
    c.run(500 * MS);
    for (let i = 0; i < 3; i++) c.start(i);
    c.until(() => isConverged(c) && c.status(0).revision === 21);
    c.run(100 * MS);
    for (let i = 0; i < 20; i++) expect(value(c, 0, `k${i}`)).toBe('v');
    // A restarted cluster holds a new election and republishes its members.
    expect(c.status(0).term).toBe(3);
    expect(c.status(0).applied).toBe(8 + 20 + 1 + 3);
  });

  it('survive the loss of the leader', () => {
    const c = new TestCluster({ nodes: 3 }).boot();
    put(c, 0, 'a', '1');
    const old = c.leader;
    c.kill(old, { powerLoss: true });
    const other = (old + 1) % 3;
    c.until(() => c.leader >= 0 && c.leader !== old);
    expect(put(c, other, 'b', '2').code).toBe(0);
    c.start(old);
    c.until(() => isConverged(c));
    c.run(100 * MS);
    expect(value(c, old, 'a')).toBe('1');
    expect(value(c, old, 'b')).toBe('2');
  });

  it('can be lost if a member acknowledges before fsync', () => {
    const c = new TestCluster({ nodes: 1, config: { broken: ['ack-before-flush'] } }).boot();
    for (const slot of c.slots) slot.saveMicros = 50 * MS;
    put(c, 0, 'a');
    const acknowledged = c.status(0).commit;
    c.kill(0, { powerLoss: true });
    c.start(0);
    expect(c.status(0).lastIndex).toBeLessThan(acknowledged);
  });
});

describe('snapshots', () => {
  it('catch up a member whose missing entries were compacted', () => {
    const c = new TestCluster({
      nodes: 3,
      config: { snapshotCount: 10, snapshotCatchUpEntries: 2 },
    }).boot();
    const lagging = (c.leader + 1) % 3;
    c.kill(lagging);
    for (let i = 0; i < 60; i++) expect(put(c, c.leader, `k${i}`).code).toBe(0);
    expect(c.status(c.leader).firstIndex).toBeGreaterThan(40);
    c.start(lagging);
    c.until(() => isConverged(c));
    c.run(300 * MS);
    expect(value(c, lagging, 'k0')).toBe('v');
    const kinds = c.trace.flatMap((block) => decodeTrace(block)).map((e) => e.type);
    expect(kinds).toContain('snapshot-applied');
    expect(kinds).toContain('log-compacted');
    // It can also restart from the snapshot it received.
    c.kill(lagging, { powerLoss: true });
    c.start(lagging);
    c.until(() => isConverged(c));
    c.run(300 * MS);
    expect(value(c, lagging, 'k59')).toBe('v');
  });

  it('restore a single member together with the subsequent log', () => {
    const c = new TestCluster({
      nodes: 1,
      config: { snapshotCount: 5, snapshotCatchUpEntries: 2, walSegmentBytes: 512 },
    }).boot();
    for (let i = 0; i < 30; i++) put(c, 0, `k${i}`);
    c.kill(0, { powerLoss: true });
    c.start(0);
    c.until(() => c.leader === 0);
    c.run(100 * MS);
    for (let i = 0; i < 30; i++) expect(value(c, 0, `k${i}`)).toBe('v');
  });
});

describe('a slow disk', () => {
  const lostTicks = (c: TestCluster, from: number): number =>
    c.trace
      .slice(from)
      .flatMap((block) => decodeTrace(block))
      .filter((e) => e.type === 'tick-lost').length;

  it('makes the leader miss ticks and lose leadership with synchronous writes', () => {
    const c = new TestCluster({ nodes: 3 }).boot();
    const old = c.leader;
    const slow = c.slots[old];
    if (slow === undefined) throw new Error('no leader');
    slow.saveMicros = 5000 * MS;
    const from = c.trace.length;
    c.open(old, KVService.Put, KVService.Put.request.create({ key: utf8('a'), value: utf8('b') }));
    c.run(4000 * MS);
    expect(lostTicks(c, from)).toBeGreaterThan(20);
    expect(c.leader).not.toBe(old);
  });

  it('does not affect the leader with asynchronous writes', () => {
    const c = new TestCluster({ nodes: 3, config: { storage: 'async' } }).boot();
    const old = c.leader;
    const slow = c.slots[old];
    if (slow === undefined) throw new Error('no leader');
    slow.saveMicros = 5000 * MS;
    const from = c.trace.length;
    expect(put(c, old, 'a').code).toBe(0); // A quorum has the entry.
    c.run(4000 * MS);
    expect(lostTicks(c, from)).toBe(0);
    expect(c.leader).toBe(old);
  });
});

it('asynchronous storage writes preserve acknowledged data', () => {
  const c = new TestCluster({ nodes: 3, config: { storage: 'async' } }).boot();
  for (let i = 0; i < 20; i++) expect(put(c, i % 3, `k${i}`).code).toBe(0);
  for (let i = 0; i < 3; i++) c.kill(i, { powerLoss: true });
  for (let i = 0; i < 3; i++) c.start(i);
  c.until(() => isConverged(c) && c.status(0).revision === 21);
});

it("a corrupted WAL fails startup with etcd's error", () => {
  const c = new TestCluster({ nodes: 1 }).boot();
  put(c, 0, 'a');
  c.kill(0);
  const slot = c.slots[0];
  const name = slot?.disk.list().find((n) => n.endsWith('.wal')) ?? '';
  slot?.disk.corrupt(name, 60);
  c.start(0);
  expect(slot?.halt).toMatchObject({ type: 'start' });
  expect(slot?.halt?.message).toContain('walpb: crc mismatch');
});

describe('a failing disk', () => {
  it.each(['fsync', 'full', 'io'] as const)(
    'halts the member before it acknowledges anything: %s',
    (fault) => {
      const c = new TestCluster({ nodes: 1 }).boot();
      const slot = c.slots[0];
      if (slot === undefined) throw new Error('no member');
      if (fault === 'io')
        slot.disk.append = (name) => {
          throw new DiskError('io', 'write: input/output error', name);
        };
      slot.disk.faults = { full: fault === 'full', failFsync: fault === 'fsync' };
      const id = c.open(0, KVService.Put, KVService.Put.request.create({ key: utf8('a') }));
      c.run(100 * MS);
      expect(slot.halt?.type).toBe('disk');
      expect(c.record(id).end).toBeUndefined();
    },
  );
});
