/**
 * Streams 100,000 and 1,000,000 keys from a headless etcd 3.7 over gRPC, measures the server's
 * memory, and compares the keys with those of paginated Range requests. `KEYS=N` changes the size
 * of the store.
 */

import { createHash } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';

import { concatBytes, utf8, type Bytes } from '#base/bytes.ts';
import { PutRequest, RangeRequest, RangeResponse, TxnRequest } from '#etcd/api/gen/rpc.ts';
import { KeyValue } from '#etcd/api/gen/kv.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import {
  answer,
  MEBIBYTE,
  withProbedCluster,
  type ReadMemory,
} from '#node/bench/measure/probed-cluster.ts';
import type { GrpcClient } from '#node/server/testing/grpc-client.ts';

const VALUE_BYTES = 100;
const TXN_PUTS = 1000;
const PAGE_KEYS = 10_000n;
/** The slow reader stops this many times, evenly spread over the stream. */
const PAUSES = 4;
/** Without flow control, the server would produce many chunks in this time. */
const PAUSE_MILLIS = 1000;
const FLAGS = ['--profile', '3.7', '--nodes', '1', '--max-txn-ops', String(TXN_PUTS)];

const keyOf = (i: number): Bytes => utf8(`/bench/key-${String(i).padStart(8, '0')}`);
const firstKeys = (keys: number): RangeRequest =>
  RangeRequest.create({ key: keyOf(0), rangeEnd: keyOf(keys) });

/** A hash of keys with their values and metadata, however they are divided into responses. */
class Digest {
  readonly #hash = createHash('sha256');
  keys = 0;

  add({ kvs }: RangeResponse): void {
    for (const kv of kvs) this.#hash.update(KeyValue.encode(kv).finish());
    this.keys += kvs.length;
  }

  finish(): string {
    return `${this.keys} keys with hash ${this.#hash.digest('hex')}`;
  }
}

async function fill(client: GrpcClient, keys: number): Promise<void> {
  for (let from = 0; from < keys; from += TXN_PUTS) {
    const success = Array.from({ length: Math.min(TXN_PUTS, keys - from) }, (_, i) => {
      const value = utf8(String(from + i).padEnd(VALUE_BYTES, '.'));
      const put = PutRequest.create({ key: keyOf(from + i), value });
      return { request: { type: 'requestPut' as const, value: put } };
    });
    await answer(client.ask(KVService.Txn, { ...TxnRequest.create(), success }));
  }
}

/**
 * Returns the digest of a streamed range.
 * @param between runs between chunks, while the client does not read
 */
async function streamed(
  client: GrpcClient,
  keys: number,
  between: (received: number) => Promise<void>,
): Promise<string> {
  const call = client.open(KVService.RangeStream);
  call.send(firstKeys(keys));
  call.stream.end();
  const digest = new Digest();
  let last: RangeResponse | undefined;
  while (last?.header === undefined) {
    await call.until(1);
    const chunk = call.messages.shift();
    if (chunk === undefined) break;
    last = chunk.rangeResponse ?? RangeResponse.create();
    digest.add(last);
    call.stream.pause();
    await between(digest.keys);
    call.stream.resume();
  }
  const { status, text } = await call.ended;
  if (status !== 0) throw new Error(`the stream failed with status ${status}: ${text}`);
  if (digest.keys !== keys || last?.count !== BigInt(keys))
    throw new Error(`the stream had ${digest.keys} keys and counted ${last?.count}, not ${keys}`);
  return digest.finish();
}

async function paginated(client: GrpcClient, keys: number): Promise<string> {
  const digest = new Digest();
  let request: RangeRequest = { ...firstKeys(keys), limit: PAGE_KEYS };
  for (;;) {
    const page = await answer(client.ask(KVService.Range, request));
    digest.add(page);
    const last = page.kvs.at(-1);
    if (!page.more || last === undefined) return digest.finish();
    const revision = request.revision || (page.header?.revision ?? 0n);
    request = { ...request, revision, key: concatBytes([last.key, Uint8Array.of(0)]) };
  }
}

const row = (keys: number, name: string, unit: string, value: number): Row =>
  rowOf(`range stream: ${keys} keys, ${name}`, unit, [value]);

/** Streams the keys to a fast reader and then to a slow one. */
async function measure(
  client: GrpcClient,
  readMemory: ReadMemory,
  keys: number,
): Promise<{ readonly digests: readonly string[]; readonly rows: readonly Row[] }> {
  await readMemory('collect');
  const before = await readMemory('collect');
  let { resident, retained } = before;
  const start = performance.now();
  const fast = await streamed(client, keys, async () => {
    resident = Math.max(resident, (await readMemory('peek')).resident);
  });
  const millis = performance.now() - start;
  let pauses = 0;
  const slow = await streamed(client, keys, async (received) => {
    if (pauses === PAUSES || received < ((pauses + 1) * keys) / (PAUSES + 1)) return;
    pauses++;
    await setTimeout(PAUSE_MILLIS);
    retained = Math.max(retained, (await readMemory('collect')).retained);
  });
  const rows = [
    row(keys, 'retained before', 'MiB', before.retained / MEBIBYTE),
    row(keys, 'retained at the peak, slow reader', 'MiB', retained / MEBIBYTE),
    row(keys, 'resident before', 'MiB', before.resident / MEBIBYTE),
    row(keys, 'resident at the peak, fast reader', 'MiB', resident / MEBIBYTE),
    row(keys, 'streamed', 'ms', millis),
  ];
  return { digests: [fast, slow], rows };
}

/** Rows for `npm run bench`. */
export function rows(): Promise<readonly Row[]> {
  const stored = Number(process.env['KEYS'] ?? 1_000_000);
  return withProbedCluster(FLAGS, async (client, readMemory) => {
    await fill(client, stored);
    const results = [];
    for (const keys of [Math.ceil(stored / 10), stored])
      results.push({ keys, ...(await measure(client, readMemory, keys)) });
    // The pages come last, so that they do not affect the memory readings.
    const all: Row[] = [];
    for (const { keys, digests, rows: measured } of results) {
      const start = performance.now();
      const expected = await paginated(client, keys);
      const wrong = digests.find((digest) => digest !== expected);
      if (wrong !== undefined) throw new Error(`the stream had ${wrong}, the pages ${expected}`);
      all.push(...measured, row(keys, 'in pages of 10,000', 'ms', performance.now() - start));
    }
    return all;
  });
}
