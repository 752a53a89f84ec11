/**
 * Memory of a headless cluster whose data stays constant, under several workloads. `WORKLOAD=NAME`
 * runs one of them, and `REQUESTS=N` changes its length.
 */

import { devNull } from 'node:os';

import { PutRequest, RangeRequest, WatchCreateRequest } from '#etcd/api/gen/rpc.ts';
import { KVService, LeaseService, WatchService } from '#etcd/api/rpc.ts';
import { rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import type { MemoryReading } from '#node/bench/measure/memory-probe.ts';
import { answer, MEBIBYTE, withProbedCluster } from '#node/bench/measure/probed-cluster.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import type { GrpcClient } from '#node/server/testing/grpc-client.ts';

const SAMPLES = 20;

interface Workload {
  readonly name: string;
  readonly requests: number;
  readonly concurrency: number;
  /** Requests between two compactions. */
  readonly compactEvery?: number;
  readonly flags?: readonly string[];
  readonly send: (client: GrpcClient) => Promise<unknown>;
}

const key = utf8('a');
const get = (client: GrpcClient) =>
  answer(client.ask(KVService.Range, { ...RangeRequest.decode(EMPTY_BYTES), key }));
const put = (bytes: number) => (client: GrpcClient) =>
  answer(
    client.ask(KVService.Put, {
      ...PutRequest.decode(EMPTY_BYTES),
      key,
      value: new Uint8Array(bytes).fill(120),
    }),
  );

async function grantAndRevoke(client: GrpcClient): Promise<void> {
  const { ID } = await answer(client.ask(LeaseService.LeaseGrant, { TTL: 600n, ID: 0n }));
  await answer(client.ask(LeaseService.LeaseRevoke, { ID }));
}

async function watchAndCancel(client: GrpcClient): Promise<void> {
  const watch = client.open(WatchService.Watch);
  watch.send({
    requestUnion: {
      type: 'createRequest',
      value: { ...WatchCreateRequest.decode(EMPTY_BYTES), key },
    },
  });
  await watch.until(1);
  if (watch.messages.length === 0) throw new Error('a watch was not created');
  watch.stream.destroy();
}

const WORKLOADS: readonly Workload[] = [
  { name: 'puts', requests: 1_000_000, concurrency: 100, compactEvery: 10_000, send: put(10) },
  { name: 'large-puts', requests: 400, concurrency: 5, compactEvery: 10, send: put(1_000_000) },
  { name: 'reads', requests: 100_000, concurrency: 100, send: get },
  { name: 'leases', requests: 200_000, concurrency: 100, send: grantAndRevoke },
  { name: 'watches', requests: 40_000, concurrency: 100, send: watchAndCancel },
  {
    name: 'traced-reads',
    requests: 100_000,
    concurrency: 100,
    flags: ['--trace', devNull],
    send: get,
  },
];

async function measure({
  name,
  requests,
  concurrency,
  compactEvery,
  flags = [],
  send,
}: Workload): Promise<readonly Row[]> {
  const readings: MemoryReading[] = [];
  await withProbedCluster(flags, async (client, readMemory) => {
    await put(10)(client);
    for (let sent = concurrency; readings.length < SAMPLES; sent += concurrency) {
      await Promise.all(Array.from({ length: concurrency }, () => send(client)));
      if (compactEvery !== undefined && sent % compactEvery === 0)
        await answer(
          client.ask(KVService.Compact, {
            revision: (await get(client)).header?.revision ?? 0n,
            physical: true,
          }),
        );
      if (sent < ((readings.length + 1) * requests) / SAMPLES) continue;
      const reading = await readMemory('collect');
      readings.push(reading);
      console.error(
        `${name} ${sent}: ${Math.round(reading.resident / MEBIBYTE)} MiB resident, ${Math.round(reading.retained / MEBIBYTE)} MiB retained`,
      );
    }
  });
  const halves = { first: readings.slice(0, SAMPLES / 2), second: readings.slice(SAMPLES / 2) };
  return (['resident', 'retained'] as const).flatMap((kind) =>
    Object.entries(halves).map(([half, part]) =>
      rowOf(
        `headless: ${requests} ${name}, ${kind}, ${half} half`,
        'MiB',
        part.map((reading) => reading[kind] / MEBIBYTE),
      ),
    ),
  );
}

/** Rows for `npm run bench`. */
export async function rows(): Promise<readonly Row[]> {
  const { WORKLOAD, REQUESTS } = process.env;
  const chosen = WORKLOADS.filter(({ name }) => WORKLOAD === undefined || name === WORKLOAD);
  if (chosen.length === 0)
    throw new Error(`WORKLOAD must be one of ${WORKLOADS.map(({ name }) => name).join(', ')}`);
  const all: Row[] = [];
  for (const workload of chosen)
    all.push(...(await measure({ ...workload, requests: Number(REQUESTS ?? workload.requests) })));
  return all;
}
