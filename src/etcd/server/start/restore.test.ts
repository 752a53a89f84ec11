import { describe, expect, it } from 'vitest';
import { KVService, LeaseService, MaintenanceService } from '#etcd/api/rpc.ts';
import { fromUtf8, utf8, type Bytes } from '#base/bytes.ts';
import { MemoryDisk } from '#etcd/wal/memory-disk.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import { restoreSnapshot, type RestoreOptions } from '#etcd/server/start/restore.ts';
import { TestCluster } from '#etcd/server/testing/cluster.ts';

const PLAIN: RestoreOptions = { skipHashCheck: false, bumpRevision: 0, markCompacted: false };
const put = (c: TestCluster, key: string, value: string) =>
  c.call(c.leader, KVService.Put, { key: utf8(key), value: utf8(value) });

/** Writes three keys, one attached to a lease, and returns a snapshot file. */
function snapshotOf(c: TestCluster): Bytes {
  c.call(c.leader, LeaseService.LeaseGrant, { TTL: 100n, ID: 7n });
  put(c, 'a', '1');
  put(c, 'b', '2');
  c.call(c.leader, KVService.Put, { key: utf8('c'), value: utf8('3'), lease: 7n });
  const id = c.open(c.leader, MaintenanceService.Snapshot, {});
  c.run(2_000_000);
  const pieces = c
    .record(id)
    .messages.map((body) => MaintenanceService.Snapshot.response.decode(body).blob);
  const file = new Uint8Array(pieces.reduce((sum, piece) => sum + piece.length, 0));
  let at = 0;
  for (const piece of pieces) {
    file.set(piece, at);
    at += piece.length;
  }
  return file;
}

function diskOf(file: Bytes, config: MemberConfig, options = PLAIN): MemoryDisk {
  const restored = restoreSnapshot(file, config, options);
  if (restored.type === 'error') throw new Error(restored.message);
  const disk = new MemoryDisk();
  for (const { name, bytes } of restored.files) disk.append(name, bytes);
  disk.flush();
  return disk;
}

/** Starts a cluster from restored data directories. */
function restoredCluster(file: Bytes, nodes: number, options = PLAIN): TestCluster {
  const c = new TestCluster({ nodes, config: { initialClusterToken: 'restored' } });
  for (const [i, slot] of c.slots.entries()) {
    c.kill(i);
    slot.disk = diskOf(file, slot.config, options);
  }
  for (const i of c.slots.keys()) c.start(i);
  c.until(
    () => c.leader >= 0 && c.slots.every((slot) => (slot.status?.applied ?? 0) >= 2 * nodes + 2),
  );
  return c;
}

describe('restoreSnapshot', () => {
  const file = snapshotOf(new TestCluster({ nodes: 3 }).boot());

  it('starts a cluster with new IDs and the original keys and revision', () => {
    const c = restoredCluster(file, 3);
    const range = c.call(0, KVService.Range, { key: utf8('\0'), rangeEnd: utf8('\0') });
    expect(
      range.response?.kvs.map(
        (kv) => `${fromUtf8(kv.key)}=${fromUtf8(kv.value)}@${kv.modRevision}`,
      ),
    ).toEqual(['a=1@2', 'b=2@3', 'c=3@4']);
    expect(range.response?.header?.revision).toBe(4n);
    expect(formatId(range.response?.header?.clusterId ?? 0n)).not.toBe('1355fcfe840232f5');
    expect(
      c
        .call(0, LeaseService.LeaseTimeToLive, { ID: 7n, keys: true })
        .response?.keys.map((key) => fromUtf8(key)),
    ).toEqual(['c']);
    expect(put(c, 'd', '4').code).toBe(0);
  });

  it('produces the same files, IDs and first index as etcdctl 3.4.23', () => {
    const config: MemberConfig = {
      // The cluster always has one member.
      ...(new TestCluster({ nodes: 1 }).slots[0]?.config ?? ({} as never)),
      name: 'm1',
      peerUrls: ['http://127.0.0.1:21110'],
      initialCluster: [
        { name: 'm1', peerUrls: ['http://127.0.0.1:21110'] },
        { name: 'm2', peerUrls: ['http://127.0.0.1:21120'] },
      ],
      initialClusterToken: 'tk2',
    };
    const restored = restoreSnapshot(file, config, PLAIN);
    if (restored.type === 'error') throw new Error(restored.message);
    expect(restored.files.map(({ name }) => name)).toEqual([
      'snap/0000000000000001-0000000000000002.snap',
      'wal/0000000000000000-0000000000000000.wal',
    ]);
    expect(formatId(restored.clusterId)).toBe('872190a9abcaf76d');
    expect(restored.members.map(({ id }) => formatId(id))).toEqual([
      '111de03d2af0ebbd',
      '17b6eb6f2dc21a1e',
    ]);
  });

  it('bumps the revision and marks earlier ones compacted when requested', () => {
    const c = restoredCluster(file, 1, {
      skipHashCheck: false,
      bumpRevision: 1_000_000,
      markCompacted: true,
    });
    const range = c.call(0, KVService.Range, { key: utf8('a') });
    expect(range.response?.header?.revision).toBe(1_000_004n);
    expect(range.response?.kvs[0]?.modRevision).toBe(2n);
    expect(c.call(0, KVService.Range, { key: utf8('a'), revision: 4n }).message).toBe(
      'etcdserver: mvcc: required revision has been compacted',
    );
    expect(put(c, 'e', '5').response?.header?.revision).toBe(1_000_005n);
    c.kill(0);
    c.start(0);
    c.until(() => c.leader === 0);
    c.run(1_000_000);
    expect(c.call(0, KVService.Range, { key: utf8('a') }).response?.header?.revision).toBe(
      1_000_005n,
    );
  });

  it.each([
    [
      'a file without its hash',
      (f: Bytes) => f.subarray(0, f.length - 32),
      'snapshot missing hash but --skip-hash-check=false',
    ],
    [
      'a file cut off',
      (f: Bytes) => f.subarray(0, 1000),
      'snapshot missing hash but --skip-hash-check=false',
    ],
    [
      'a changed byte',
      (f: Bytes) => {
        const bad = f.slice();
        bad[100] = (bad[100] ?? 0) ^ 1;
        return bad;
      },
      /^expected sha256 \[.*\], got \[.*\]$/,
    ],
  ] as const)('rejects %s', (_, damage, message) => {
    const [slot] = new TestCluster({ nodes: 1 }).slots;
    if (slot === undefined) throw new Error('a slot');
    const restored = restoreSnapshot(damage(file), slot.config, PLAIN);
    expect(restored).toMatchObject({
      type: 'error',
      message: typeof message === 'string' ? message : (expect.stringMatching(message) as string),
    });
  });

  it('rejects a member that is not in the initial cluster', () => {
    const [slot] = new TestCluster({ nodes: 1 }).slots;
    if (slot === undefined) throw new Error('a slot');
    expect(restoreSnapshot(file, { ...slot.config, name: 'zz' }, PLAIN)).toEqual({
      type: 'error',
      message: 'couldn\'t find local name "zz" in the initial cluster configuration',
    });
    expect(
      restoreSnapshot(file.subarray(0, file.length - 32), slot.config, {
        ...PLAIN,
        skipHashCheck: true,
      }).type,
    ).toBe('restored');
  });
});
