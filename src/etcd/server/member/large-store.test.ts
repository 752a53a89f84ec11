import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';

import { NO_EVENT } from '#base/brand.ts';
import { concatBytes, utf8 } from '#base/bytes.ts';
import { crc32c } from '#base/crc32c.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { fromBase64 } from '#base/text/base64.ts';
import { assertDefined, elementAt } from '#base/assert.ts';
import { fromSerializable } from '#base/serializable.ts';
import { PutRequest, RequestOp, TxnRequest } from '#etcd/api/gen/rpc.ts';
import { KVService, MaintenanceService } from '#etcd/api/rpc.ts';
import { LogChunk } from '#etcd/mvcc/keys/log-chunk.ts';
import { snapshotStatus } from '#etcd/server/snapshot/status.ts';
import { CHECKPOINT_V17 } from '#etcd/server/testing/checkpoint-v17.ts';
import { MS, TestCluster } from '#etcd/server/testing/cluster.ts';
import { decodeTrace } from '#etcd/trace/event.ts';
import { MemoryDisk } from '#etcd/wal/memory-disk.ts';
import type { InspectResult } from '#etcd/server/contract/inspection.ts';
import type { InspectQuery } from '#etcd/server/contract/step.ts';

const { HashKV, Hash, Snapshot } = MaintenanceService;
const PUTS = 100;
const CHANGES = 60_000;
const TXN = TxnRequest.create({
  success: Array.from({ length: PUTS }, (_, i) =>
    RequestOp.create({
      request: {
        type: 'requestPut',
        value: PutRequest.create({ key: utf8(`k${i}`), value: new Uint8Array(100) }),
      },
    }),
  ),
});
const TRIM = { type: 'trim', cause: NO_EVENT } as const;

function write(c: TestCluster, changes: number) {
  const calls = Array.from({ length: changes / PUTS }, () => c.open(c.leader, KVService.Txn, TXN));
  c.until(() => calls.every((id) => c.record(id).end !== undefined));
  for (const id of calls) expect(c.record(id).end?.message).toBe('');
}

const put = (c: TestCluster) =>
  expect(c.call(c.leader, KVService.Put, { key: utf8('a') }).code).toBe(0);
const inspect = <Query extends InspectQuery>(c: TestCluster, i: number, query: Query) =>
  assertDefined(fromSerializable<InspectResult<Query>>(c.member(i).inspect(query)), query.type);
const hashOf = (c: TestCluster, i: number) => inspect(c, i, { type: 'hash', revision: 0 });
const logLines = (c: TestCluster) =>
  c.trace.flatMap((block) =>
    [...decodeTrace(block)].flatMap((event) => (event.type === 'log' ? event.message : [])),
  );
const isIdle = (c: TestCluster) =>
  c.slots.every(({ member, busy }) => member === undefined || busy === undefined);

/** Members 0 and 1 have a snapshot with most changes and a log with the rest. Member 2 has none. */
function fill() {
  const c = new TestCluster({ nodes: 3, config: { snapshotCatchUpEntries: 2 } }).boot();
  c.kill(2);
  c.run(3000 * MS);
  write(c, CHANGES - 10_000);
  c.run(1000 * MS);
  for (const i of [0, 1]) c.item(i, TRIM);
  write(c, 10_000);
  c.run(1000 * MS);
  return {
    hash: hashOf(c, 0),
    dbSize: inspect(c, 0, { type: 'disk' }).dbSize,
    slots: c.slots.map(({ disk, backend }) => ({ image: disk.save(), backend })),
  };
}

let stored: ReturnType<typeof fill>;
beforeAll(() => void (stored = fill()));

/** Starts some members on copies of the stored disks. */
function restarted(members: number[], config = {}) {
  const c = new TestCluster({ nodes: 3, config: { snapshotCatchUpEntries: 2, ...config } });
  for (const [i, { image, backend }] of stored.slots.entries()) {
    c.kill(i);
    Object.assign(elementAt(c.slots, i), { disk: MemoryDisk.restore(image), backend });
  }
  for (const i of members) c.start(i);
  return c;
}

function serving(config = {}) {
  const c = restarted([0, 1], config);
  for (const i of [0, 1]) expect(c.call(i, KVService.Range, { key: utf8('a') }).code).toBe(0);
  return c;
}

/** Runs until a condition holds, and returns the most changes that one step stored or read. */
function largestStep(c: TestCluster, holds: () => boolean) {
  const stores = vi.spyOn(LogChunk.prototype, 'push');
  const reads = vi.spyOn(LogChunk.prototype, 'change');
  let largest = 0;
  c.until(() => {
    largest = Math.max(largest, stores.mock.calls.length + reads.mock.calls.length);
    vi.clearAllMocks();
    return holds();
  });
  vi.restoreAllMocks();
  return largest;
}

afterEach(() => vi.restoreAllMocks());

describe('a member with a large store', () => {
  it('starts over many steps, and ends up with the same data', () => {
    const c = restarted([0]);
    expect(elementAt(c.slots, 0).busy).toBe('loading');
    expect(largestStep(c, () => isIdle(c))).toBeLessThan(CHANGES / 10);
    expect(hashOf(c, 0)).toEqual(stored.hash);
    expect(inspect(c, 0, { type: 'disk' }).dbSize).toBe(stored.dbSize);
  });

  it('exits at once on SIGTERM while it is starting', () => {
    const c = restarted([0]);
    c.item(0, { type: 'terminate', cause: NO_EVENT });
    c.run(1);
    expect(elementAt(c.slots, 0).halt?.type).toBe('terminated');
  });

  it('notices damage to a file that it has already read', () => {
    const c = restarted([0]);
    c.run(100 * MS);
    const { disk, busy } = elementAt(c.slots, 0);
    expect(busy).toBe('loading');
    disk.corrupt(disk.list().at(-1) ?? '', 5000);
    c.run(2000 * MS);
    expect(elementAt(c.slots, 0).halt?.message).toContain('crc mismatch');
  });

  it('repeats a finished compaction over many steps', FULL_RUN_ONLY, () => {
    const c = serving();
    c.call(0, KVService.Compact, { revision: BigInt(c.status(0).revision), physical: true });
    c.run(500 * MS);
    c.kill(0);
    c.start(0);
    expect(largestStep(c, () => isIdle(c))).toBeLessThan(CHANGES / 5);
    expect(inspect(c, 0, { type: 'changes', from: 0, to: 1e6 }).changes).toHaveLength(PUTS);
  });

  it(
    'serves writes and compactions while it hashes or saves its earlier state',
    FULL_RUN_ONLY,
    () => {
      const c = serving();
      const at = c.leader;
      const whole = c.call(at, Hash, {}).response;
      const revision = BigInt(c.status(at).revision);
      const ids = [HashKV, Hash, Snapshot].map((method) =>
        c.open(at, method, method.request.create()),
      );
      const calls = ids.map((id) => c.record(id));
      put(c);
      c.call(at, KVService.Compact, { revision });
      expect(calls.map(({ end }) => end)).toEqual([undefined, undefined, undefined]);
      expect(largestStep(c, () => calls.every(({ end }) => end !== undefined))).toBeLessThan(
        CHANGES / 4,
      );

      expect(HashKV.response.decode(concatBytes(elementAt(calls, 0).messages))).toMatchObject({
        header: { revision },
        hash: stored.hash.hash,
        compactRevision: -1n,
      });
      expect(Hash.response.decode(concatBytes(elementAt(calls, 1).messages))).toEqual(whole);
      const file = concatBytes(
        elementAt(calls, 2).messages.map((body) => Snapshot.response.decode(body).blob),
      );
      const status = snapshotStatus(file, elementAt(c.slots, 0).config);
      expect(status).toMatchObject({ revision: Number(revision) });
      expect(status.type === 'status' && status.totalKeys).toBeGreaterThan(CHANGES);
    },
  );

  it('stops working for a call that is canceled', FULL_RUN_ONLY, () => {
    const c = serving();
    const id = c.open(0, Snapshot, {});
    c.run(20 * MS);
    expect(isIdle(c)).toBe(false);
    c.item(0, { type: 'call-cancel', id, cause: NO_EVENT });
    c.run(20 * MS);
    expect(isIdle(c)).toBe(true);
  });

  it.each(['sync', 'async'])(
    'catches up with one snapshot under load (%s)',
    FULL_RUN_ONLY,
    (storage) => {
      const c = serving({ storage, snapshotCount: 5 });
      c.start(2);
      c.until(() => elementAt(c.slots, 2).busy === 'working');
      for (let i = 0; i < 12; i++) put(c);
      expect(c.status(2).revision).toBe(1);
      const { revision } = c.status(c.leader);
      expect(largestStep(c, () => c.status(2).revision === revision)).toBeLessThan(CHANGES / 10);
      expect(hashOf(c, 2)).toEqual(hashOf(c, c.leader));
      expect(logLines(c).filter((line) => line === 'applied snapshot')).toHaveLength(1);
    },
  );

  it('has the same trace if it is restored from checkpoints while it works', FULL_RUN_ONLY, () => {
    const run = (swaps: boolean) => {
      const settings = { initialCorruptCheck: true, corruptCheckMicros: 11_000 * MS };
      const c = restarted([0, 1, 2], { settings });
      const calls = [HashKV, Hash].map((method) => c.open(0, method, method.request.create()));
      const seen = new Set();
      const before: unknown[] = [];
      c.until(() => {
        for (const [i, { busy }] of c.slots.entries()) {
          if (swaps && busy !== undefined && busy !== before[i]) c.swap(i);
          seen.add((before[i] = busy));
        }
        return c.now > 13_000 * MS;
      });
      expect(seen).toEqual(new Set([undefined, 'loading', 'replaying', 'working']));
      expect(logLines(c)).toEqual(
        expect.arrayContaining([
          'initial corruption checking passed; no corruption',
          'finished peer corruption check',
        ]),
      );
      return {
        trace: crc32c(concatBytes(c.trace)),
        calls: calls.map((id) => c.record(id)),
        states: [0, 1, 2].map((i) => c.member(i).digest()),
      };
    };
    expect(run(true)).toEqual(run(false));
  });
});

it('applies a long backlog over several steps', FULL_RUN_ONLY, () => {
  const c = new TestCluster({ nodes: 3 }).boot();
  const behind = (c.leader + 1) % 3;
  c.kill(behind);
  write(c, CHANGES);
  c.start(behind);
  const { revision } = c.status(c.leader);
  expect(largestStep(c, () => c.status(behind).revision === revision)).toBeLessThan(CHANGES);
  expect(hashOf(c, behind)).toEqual(hashOf(c, c.leader));
});

it('restores a checkpoint from before there was background work', () => {
  const c = new TestCluster({ nodes: 1 });
  c.run(2500 * MS);
  const checkpoint = fromBase64(CHECKPOINT_V17);
  if (checkpoint.type === 'ok') c.swap(0, checkpoint.bytes);
  expect(c.call(0, KVService.Range, { key: utf8('a') }).response?.count).toBe(1n);
});
