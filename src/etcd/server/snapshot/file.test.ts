import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { leaseId, simTime } from '#base/brand.ts';
import { concatBytes, EMPTY_BYTES, fromUtf8, utf8, type Bytes } from '#base/bytes.ts';
import { writeBolt } from '#base/files/bolt-writer.ts';
import { finish } from '#base/work.ts';
import { Permission_Type } from '#etcd/api/gen/auth.ts';
import { AlarmType } from '#etcd/api/gen/rpc.ts';
import { KVService, LeaseService, MaintenanceService } from '#etcd/api/rpc.ts';
import { passwordHash } from '#etcd/auth/auth-store.ts';
import { encodeDatabase, encodeSnapshotFile } from '#etcd/server/snapshot/file.ts';
import { decodeSnapshotFile } from '#etcd/server/snapshot/read-file.ts';
import { snapshotStatus } from '#etcd/server/snapshot/status.ts';
import { restoreSnapshot } from '#etcd/server/start/restore.ts';
import type { StateMachine } from '#etcd/server/state/server-state.ts';
import { MS, TestCluster } from '#etcd/server/testing/cluster.ts';

const c = new TestCluster({ nodes: 1 }).boot();
const config = c.slots[0]?.config ?? expect.fail('no slot');
c.call(0, LeaseService.LeaseGrant, { TTL: 100n, ID: 7n });
for (const value of ['1', '2']) c.call(0, KVService.Put, { key: utf8('a'), value: utf8(value) });
c.call(0, KVService.Put, { key: utf8('b'), value: utf8('3'), lease: 7n });
c.call(0, KVService.DeleteRange, { key: utf8('a') });
c.run(200 * MS);
const call = c.open(0, MaintenanceService.Snapshot, {});
c.until(() => c.record(call).end !== undefined);
const file = concatBytes(
  c.record(call).messages.map((body) => MaintenanceService.Snapshot.response.decode(body).blob),
);

function machineOf(bytes: Bytes): StateMachine {
  const read = decodeSnapshotFile(bytes, config, true);
  return read.type === 'error' ? expect.fail(read.message) : read.machine;
}

const rewritten = (machine: StateMachine): StateMachine =>
  machineOf(finish(encodeDatabase(machine, config)));

const history = ({ kv }: StateMachine): readonly string[] =>
  kv
    .changesBetween(0, kv.currentRevision)
    .map(
      (one) =>
        `${one.modRevision} ${fromUtf8(one.key)} ${one.tombstone ? 'deleted' : fromUtf8(one.value)}`,
    );

const fixture = (path: string): Bytes =>
  new Uint8Array(gunzipSync(readFileSync(new URL(path, import.meta.url))));

describe('a snapshot file', () => {
  it('consists of the database and a 32-byte hash, as in etcd', () => {
    expect(file.length).toBe(20_480 + 32);
    expect(decodeSnapshotFile(file, config)).toMatchObject({
      type: 'snapshot',
      databaseBytes: 20_480,
    });
  });

  it('holds the history, and the leases with their keys', () => {
    const machine = machineOf(file);
    expect(history(machine)).toEqual(['2 a 1', '3 a 2', '4 b 3', '5 a deleted']);
    expect(machine.lessor.list()).toMatchObject([{ id: 7n, ttl: 100n, keys: [utf8('b')] }]);
  });

  it('holds users, roles and alarms', () => {
    const machine = machineOf(file);
    const { auth, alarms } = machine;
    auth.addUser('root', passwordHash('root', 'secret'), false);
    auth.addUser('certified', '', true);
    auth.addRole('reader');
    const permission = { permType: Permission_Type.WRITE, key: utf8('a'), rangeEnd: EMPTY_BYTES };
    auth.grantPermission('reader', permission);
    auth.grantRole('root', 'root');
    auth.enable();
    alarms.raise({ memberId: 2n ** 64n - 1n, type: AlarmType.NOSPACE });
    const read = rewritten(machine);
    const { users, ...rest } = auth.contents();
    expect(read.auth.contents()).toEqual({ ...rest, users: users.toReversed() });
    expect(read.auth.checkPassword('root', 'secret')).toBeUndefined();
    expect(read.alarms.list()).toEqual(alarms.list());
  });

  it('resumes an unfinished compaction, and keeps a revision that has no change', () => {
    const machine = machineOf(file);
    machine.kv.state().currentRevision = 9;
    machine.kv.compact(9);
    const read = rewritten(machine);
    expect(history(read)).toHaveLength(4);
    read.kv.finishCompaction();
    const compacted = rewritten(read);
    expect(history(compacted)).toEqual(['4 b 3']);
    expect(compacted.kv).toMatchObject({
      currentRevision: 9,
      compactRevision: 9,
      finishedCompactRevision: 9,
    });
  });

  it('grows to fit its leases, and gives its size to the restored database', () => {
    const machine = machineOf(file);
    for (let id = 10n; id < 1010n; id++) machine.lessor.grant(leaseId(id), 60n, simTime(0));
    const database = finish(encodeDatabase(machine, config));
    expect(database.length).toBeGreaterThan(20_480);
    expect(machineOf(database).lessor.list()).toHaveLength(1001);
    expect(machineOf(database).kv.size.bytes).toBe(database.length);
  });

  it('is rejected if corrupted, unless the hash check is skipped', () => {
    const broken = file.slice();
    broken[5000] = 1;
    expect(decodeSnapshotFile(broken, config)).toMatchObject({
      type: 'error',
      message: expect.stringMatching(/^expected sha256 \[.*\], got \[/),
    });
    expect(decodeSnapshotFile(broken, config, true).type).toBe('snapshot');
  });

  it('is rejected without a hash, unless the hash check is skipped', () => {
    const bare = file.subarray(0, 20_480);
    expect(decodeSnapshotFile(bare, config)).toEqual({
      type: 'error',
      message: 'snapshot missing hash but --skip-hash-check=false',
    });
    expect(decodeSnapshotFile(bare, config, true).type).toBe('snapshot');
  });

  it.each([
    ['nothing', new Uint8Array(0)],
    ['a few bytes', utf8('abc')],
    ['zeros', new Uint8Array(4096)],
    ['a cut-off file', file.subarray(0, 12_288)],
    ['a bbolt file of another program', finish(encodeSnapshotFile(finish(writeBolt([]))))],
  ])('reports an invalid database for %s', (_, bytes) => {
    expect(decodeSnapshotFile(bytes, config, true)).toEqual({
      type: 'error',
      message: 'invalid database',
    });
  });

  it(
    'is restored or rejected, whichever byte of its buckets is damaged',
    FULL_RUN_ONLY,
    async () => {
      const options = { skipHashCheck: true, bumpRevision: 0, markCompacted: false };
      await fc.assert(
        fc.property(fc.integer({ min: 8192, max: 9700 }), fc.nat(255), (at, byte) => {
          const restored = restoreSnapshot(file.with(at, byte), config, options);
          expect(restored.type === 'restored' || restored.message === 'invalid database').toBe(
            true,
          );
        }),
        { numRuns: 300 },
      );
    },
  );
});

describe('a file in the image format of engine version 15', () => {
  const old = fixture('testdata/image-format.db.gz');

  it('has the status that it had when it was written', () => {
    expect(snapshotStatus(old, config)).toEqual({
      type: 'status',
      hash: 2_770_256_311,
      revision: 4,
      totalKeys: 12,
      totalSize: 20_480,
    });
  });

  it('is restored', () => {
    const options = { skipHashCheck: false, bumpRevision: 0, markCompacted: false };
    const restored = restoreSnapshot(old, config, options);
    if (restored.type === 'error') expect.fail(restored.message);
    const machine = machineOf(restored.database);
    expect(history(machine)).toEqual(['2 a 1', '3 b 2', '4 c 3']);
    expect(machine.lessor.list()).toMatchObject([{ id: 7n, keys: [utf8('c')] }]);
  });
});

it.each(['3.4', '3.5'])('reads a snapshot of real etcd %s', (release) => {
  const { kv } = machineOf(fixture(`../../../runtime/share/testdata/etcd-${release}.db.gz`));
  const all = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), countOnly: true };
  expect(kv.currentRevision).toBe(127);
  expect(kv.range(all)).toMatchObject({ count: 121 });
});
