/**
 * The reads of the Kubernetes 1.37 API server (KEP-5966), over real gRPC. It tries RangeStream
 * first, and falls back to pages of Range if the answer is Unimplemented.
 */

import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { assertDefined } from '#base/assert.ts';
import { fromUtf8, utf8 } from '#base/bytes.ts';
import { Code, ERRORS } from '#etcd/api/errors.ts';
import {
  CompactionRequest,
  PutRequest,
  RangeRequest,
  TxnRequest,
  WatchCreateRequest,
  type RangeResponse,
} from '#etcd/api/gen/rpc.ts';
import { KVService, WatchService } from '#etcd/api/rpc.ts';
import { GrpcClient, type Reply } from '#node/server/testing/grpc-client.ts';
import { testCluster, type TestCluster } from '#node/server/testing/test-cluster.ts';

const PODS = { key: utf8('/registry/pods/'), rangeEnd: utf8('/registry/pods0') };
const NAMES = Array.from({ length: 80 }, (_, i) => `/registry/pods/default/pod-${100 + i}`);
/** Large enough for the first two chunks to exceed the flow control windows. */
const POD_BYTES = 15_000;
const PAGE_KEYS = 25n;
const HAS_LEADER = { hasleader: 'true' };

const namesIn = (parts: readonly RangeResponse[]): string[] =>
  parts.flatMap(({ kvs }) => kvs.map(({ key }) => fromUtf8(key)));
const after = (name: string | undefined): Uint8Array => utf8(`${name}\0`);

function only<Response>({ status, text, messages }: Reply<Response>): Response {
  expect({ status, text }).toEqual({ status: Code.OK, text: '' });
  return assertDefined(messages[0], 'a response');
}

describe.each([
  ['3.7', true],
  ['3.5', false],
] as const)('the Kubernetes API server on etcd %s', (profile, streams) => {
  let cluster: TestCluster;
  let client: GrpcClient;

  beforeAll(async () => {
    cluster = await testCluster('', { nodes: 1, profile }, { fast: true });
    client = new GrpcClient(cluster.endpoints[0] ?? '');
    const success = NAMES.map((name) => {
      const value = PutRequest.create({ key: utf8(name), value: new Uint8Array(POD_BYTES) });
      return { request: { type: 'requestPut' as const, value } };
    });
    only(await client.ask(KVService.Txn, TxnRequest.create({ success })));
  });

  afterAll(async () => {
    client.close();
    expect((await cluster.stop()).violations).toEqual([]);
  });

  async function put(name: string): Promise<bigint> {
    const value = new Uint8Array(POD_BYTES).fill(1);
    const reply = await client.ask(KVService.Put, PutRequest.create({ key: utf8(name), value }));
    return only(reply).header?.revision ?? 0n;
  }

  const page = (fields: Partial<RangeRequest>): Promise<Reply<RangeResponse>> =>
    client.ask(KVService.Range, RangeRequest.create({ ...PODS, limit: PAGE_KEYS, ...fields }));

  /** Returns the chunks of a stream, or else the pages that replace them. */
  async function list(fields: Partial<RangeRequest> = {}): Promise<readonly RangeResponse[]> {
    const request = RangeRequest.create({ ...PODS, ...fields });
    const reply = await client.ask(KVService.RangeStream, request, HAS_LEADER);
    expect(reply.status).toBe(streams ? Code.OK : Code.Unimplemented);
    if (streams) return reply.messages.flatMap(({ rangeResponse }) => rangeResponse ?? []);
    expect(reply.text).toBe('unknown method RangeStream for service etcdserverpb.KV');
    const pages = [only(await page(fields))];
    const revision = fields.revision ?? pages[0]?.header?.revision ?? 0n;
    while (fields.limit === undefined && pages.at(-1)?.more === true)
      pages.push(only(await page({ key: after(namesIn(pages).at(-1)), revision })));
    return pages;
  }

  it('fills a watch cache and watches from the revision in the header', async () => {
    const parts = await list();
    expect(namesIn(parts)).toEqual(NAMES);
    const listed = assertDefined(parts.at(-1)?.header, 'a header').revision;
    const changed = await put('/registry/pods/default/pod-100');
    const watch = client.open(WatchService.Watch, HAS_LEADER);
    const value = WatchCreateRequest.create({ ...PODS, startRevision: listed + 1n, prevKv: true });
    watch.send({ requestUnion: { type: 'createRequest', value } });
    await watch.until(2);
    watch.stream.destroy();
    const events = watch.messages.flatMap((message) => message.events);
    expect(events.map(({ kv }) => kv?.modRevision)).toEqual([changed]);
  });

  it('lists with a limit, and continues at the same revision', async () => {
    const first = await list({ limit: 50n });
    expect(first.at(-1)).toMatchObject({ more: true, count: 80n });
    const revision = first.at(-1)?.header?.revision ?? 0n;
    await put('/registry/pods/default/pod-179');
    const rest = await list({ limit: 50n, revision, key: after(namesIn(first).at(-1)) });
    expect(rest.at(-1)).toMatchObject({ more: false, count: 30n });
    expect(namesIn([...first, ...rest])).toEqual(NAMES);
    expect(rest.at(-1)?.kvs.at(-1)?.modRevision).toBe(2n);
  });

  it('lists again after a compaction interrupts the fill', async () => {
    const compact = async (): Promise<void> => {
      const revision = await put('/registry/leases/node');
      only(await client.ask(KVService.Compact, CompactionRequest.create({ revision })));
    };
    let interrupted: Reply<unknown>;
    if (streams) {
      const reader = new GrpcClient(cluster.endpoints[0] ?? '');
      const fill = reader.open(KVService.RangeStream, HAS_LEADER);
      fill.stream.pause();
      fill.send(RangeRequest.create(PODS));
      await new Promise((resolve) => fill.stream.once('response', resolve));
      await compact();
      fill.stream.end().resume();
      interrupted = await fill.ended;
      reader.close();
      expect(interrupted.messages.length).toBeGreaterThan(0);
    } else {
      const first = only(await page({}));
      await compact();
      const revision = first.header?.revision ?? 0n;
      interrupted = await page({ key: after(namesIn([first]).at(-1)), revision });
    }
    expect(interrupted).toMatchObject({ status: Code.OutOfRange, text: ERRORS.Compacted.message });
    expect(namesIn(await list())).toEqual(NAMES);
  });
});
