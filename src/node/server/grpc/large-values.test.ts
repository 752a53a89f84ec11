import { expect, it, onTestFinished } from 'vitest';

import { equalBytes, utf8 } from '#base/bytes.ts';
import { PutRequest, RangeRequest, TxnRequest, WatchCreateRequest } from '#etcd/api/gen/rpc.ts';
import { KVService, WatchService } from '#etcd/api/rpc.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';
import { testCluster } from '#node/server/testing/test-cluster.ts';

it('returns large values intact to ranges and watches, without a false violation', async () => {
  const cluster = await testCluster('', { nodes: 1 }, { fast: true });
  const client = new GrpcClient(cluster.endpoints[0] ?? '');
  onTestFinished(async () => {
    client.close();
    await cluster.stop();
  });
  const range = { key: utf8('k'), rangeEnd: utf8('l') };
  const watch = client.open(WatchService.Watch);
  watch.send({ requestUnion: { type: 'createRequest', value: WatchCreateRequest.create(range) } });
  await watch.until(1);

  const values = [2 ** 20, 300_001, 40].map((size) => new Uint8Array(size).map((_, i) => i % 251));
  for (const [i, value] of values.entries()) {
    await client.ask(KVService.Put, PutRequest.create({ key: utf8(`k${i}`), value }));
    await watch.until(i + 2);
  }
  const { messages } = await client.ask(KVService.Range, RangeRequest.create(range));
  // The checks see a transaction's values as text, and all others as bytes.
  const success = [
    { request: { type: 'requestRange', value: RangeRequest.create(range) } },
  ] as const;
  expect((await client.ask(KVService.Txn, TxnRequest.create({ success }))).status).toBe(0);

  const read = messages.flatMap(({ kvs }) => kvs);
  const watched = watch.messages.flatMap(({ events }) => events.flatMap(({ kv }) => kv ?? []));
  for (const kvs of [read, watched])
    expect(kvs.map((kv) => values.findIndex((put) => equalBytes(put, kv.value)))).toEqual([
      0, 1, 2,
    ]);
  expect((await cluster.stop()).violations).toEqual([]);
});
