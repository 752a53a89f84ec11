import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import {
  BinaryReader as ReferenceReader,
  BinaryWriter as ReferenceWriter,
} from '@bufbuild/protobuf/wire';
import { KeyValue } from '#etcd/api/gen/kv.ts';
import {
  PutRequest,
  TxnRequest,
  WatchCreateRequest,
  RangeRequest,
  Compare,
} from '#etcd/api/gen/rpc.ts';
import { METHODS } from '#etcd/api/rpc.ts';
import { BinaryReader, BinaryWriter, WireError } from '#etcd/api/wire.ts';
import { compareBytes, toHex, utf8 } from '#base/bytes.ts';

describe('wire format', () => {
  test('matches the protobuf library for long fields at any depth', async () => {
    const source = Uint8Array.from({ length: 71_000 }, (_, i) => i % 251);
    const step = fc.oneof(
      fc.constantFrom('fork' as const, 'join' as const),
      fc.constantFrom(0, 1, 127, 1023, 1024, 16_380, 64_000, 70_000),
    );
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 30, size: 'max' }), fc.boolean(), (steps, lends) => {
        const [ours, theirs] = [new BinaryWriter(), new ReferenceWriter()];
        for (const w of [ours, theirs]) {
          let depth = 0;
          for (const [i, one] of steps.entries())
            if (typeof one === 'number') w.bytes(source.subarray(i, i + one));
            else if (one === 'fork' || depth > 0) {
              w[one]();
              depth += one === 'fork' ? 1 : -1;
            }
          for (; depth > 0; depth--) w.join();
        }
        const bytes = lends ? ours.finishWith((view) => view.slice()) : ours.finish();
        expect(compareBytes(bytes, theirs.finish())).toBe(0);
      }),
    );
  });

  test('does not copy a long message again after assembling it', () => {
    const copy = vi.fn<(view: Uint8Array) => Uint8Array>();
    expect(new BinaryWriter().bytes(new Uint8Array(100_000)).finishWith(copy).length).toBe(100_003);
    expect(copy).not.toHaveBeenCalled();
  });

  test("matches the protobuf library's output and round-trips it", async () => {
    await fc.assert(
      fc.property(
        fc.nat({ max: 2 ** 31 - 1 }),
        fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n),
        fc.uint8Array({ maxLength: 300 }),
        fc.boolean(),
        (n, b, bytes, flag) => {
          const u = BigInt.asUintN(64, b);
          const ours = new BinaryWriter()
            .uint32(n)
            .int64(b)
            .uint64(u)
            .fork()
            .bytes(bytes)
            .bool(flag)
            .join()
            .int32(-n)
            .string('é')
            .finish();
          const theirs = new ReferenceWriter()
            .uint32(n)
            .int64(b)
            .uint64(u)
            .fork()
            .bytes(bytes)
            .bool(flag)
            .join()
            .int32(-n)
            .string('é')
            .finish();
          expect(toHex(ours)).toBe(toHex(theirs));
          const r = new BinaryReader(ours);
          expect([
            r.uint32(),
            r.int64(),
            r.uint64(),
            r.uint32() > 0,
            [...r.bytes()],
            r.bool(),
            r.int32(),
            r.string(),
            r.pos,
          ]).toEqual([n, b, u, true, [...bytes], flag, n === 0 ? 0 : -n, 'é', r.len]);
        },
      ),
    );
  });
  test('skips unknown fields of every wire type', () => {
    const bytes = new ReferenceWriter()
      .tag(90, 0)
      .uint64(1n << 63n)
      .tag(91, 1)
      .fixed64(7n)
      .tag(92, 2)
      .string('new')
      .tag(93, 5)
      .fixed32(9)
      .tag(1, 2)
      .string('k')
      .finish();
    expect(KeyValue.decode(bytes)).toEqual(KeyValue.create({ key: utf8('k') }));
  });
  test('rejects truncated input', () => {
    const bytes = KeyValue.encode(
      KeyValue.create({ key: utf8('k'), value: utf8('some value') }),
    ).finish();
    expect(() => KeyValue.decode(bytes.subarray(0, bytes.length - 1))).toThrow(WireError);
  });
  test('round-trips nested messages and oneofs', () => {
    const put = PutRequest.create({ key: utf8('a'), value: new Uint8Array(500), lease: -1n });
    const txn = TxnRequest.create({
      compare: [Compare.create({ key: utf8('a'), targetUnion: { type: 'version', value: 0n } })],
      success: [
        { request: { type: 'requestPut', value: put } },
        { request: { type: 'requestRange', value: RangeRequest.create() } },
      ],
      failure: [{ request: { type: 'requestTxn', value: TxnRequest.create() } }],
    });
    expect(TxnRequest.decode(TxnRequest.encode(txn).finish())).toEqual(txn);
    const bytes = TxnRequest.encode(txn).finish();
    expect(new ReferenceReader(bytes).uint32()).toBe(10);
    const watch = WatchCreateRequest.create({ filters: [1, 0], startRevision: 5n });
    expect(WatchCreateRequest.decode(WatchCreateRequest.encode(watch).finish())).toEqual(watch);
  });
  test('encodes a zero-valued oneof field, such as the comparison version = 0', () => {
    expect(
      toHex(
        Compare.encode(Compare.create({ targetUnion: { type: 'version', value: 0n } })).finish(),
      ),
    ).toBe('2000');
  });
  test('encodes a KeyValue exactly as etcd stores it', () => {
    const kv = KeyValue.create({
      key: utf8('foo'),
      createRevision: 2n,
      modRevision: 3n,
      version: 2n,
      value: utf8('bar'),
      lease: 300n,
    });
    expect(toHex(KeyValue.encode(kv).finish())).toBe('0a03666f6f1002180320022a0362617230ac02');
  });
});

test('lists every etcd method with its streaming kind', () => {
  expect(METHODS.size).toBe(6 + 1 + 5 + 5 + 8 + 17 + 2 + 5);
  expect(
    [...METHODS.values()].filter((m) => m.kind !== 'unary').map((m) => `${m.path} ${m.kind}`),
  ).toEqual([
    '/etcdserverpb.KV/RangeStream server-stream',
    '/etcdserverpb.Watch/Watch bidi',
    '/etcdserverpb.Lease/LeaseKeepAlive bidi',
    '/etcdserverpb.Maintenance/Snapshot server-stream',
    '/v3electionpb.Election/Observe server-stream',
  ]);
  for (const m of METHODS.values())
    expect(m.request.decode(m.request.encode(m.request.create()).finish())).toEqual(
      m.request.create(),
    );
});
