/**
 * Memory of a headless cluster whose data stays constant, under several workloads. `WORKLOAD=NAME`
 * runs one of them, and `REQUESTS=N` changes its length.
 */

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { devNull } from 'node:os';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';

import { PutRequest, RangeRequest, WatchCreateRequest } from '#etcd/api/gen/rpc.ts';
import { KVService, LeaseService, WatchService } from '#etcd/api/rpc.ts';
import { rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import type { MemoryReading } from '#node/bench/measure/memory-probe.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import { GrpcClient, type Reply } from '#node/server/testing/grpc-client.ts';

const SAMPLES = 20;
const MEBIBYTE = 1024 * 1024;
const PROGRAM = new URL('../cli/etcd-playground.ts', import.meta.url);
const PROBE = new URL('./measure/memory-probe.ts', import.meta.url);

interface Workload {
  readonly name: string;
  readonly requests: number;
  readonly concurrency: number;
  /** Requests between two compactions. */
  readonly compactEvery?: number;
  readonly flags?: readonly string[];
  readonly send: (client: GrpcClient) => Promise<unknown>;
}

async function answer<Response>(reply: Promise<Reply<Response>>): Promise<Response> {
  const { status, text, messages } = await reply;
  if (status !== 0 || messages[0] === undefined)
    throw new Error(`a request failed with status ${status}: ${text}`);
  return messages[0];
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

async function firstEndpoint(output: Readable | null): Promise<string> {
  for await (const line of output === null ? [] : createInterface(output)) {
    const endpoint = /--endpoints=([^,]+)/.exec(line)?.[1];
    if (endpoint !== undefined) return endpoint;
  }
  throw new Error('the cluster opened no client ports');
}

async function measure({
  name,
  requests,
  concurrency,
  compactEvery,
  flags = [],
  send,
}: Workload): Promise<readonly Row[]> {
  const cluster = fork(PROGRAM, ['--headless', '--seed', '7', '--client-port', '0', ...flags], {
    execArgv: ['--expose-gc', '--import', 'tsx', '--import', PROBE.href],
    stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
  });
  const exited = once(cluster, 'exit');
  const readings: MemoryReading[] = [];
  try {
    const client = new GrpcClient(await firstEndpoint(cluster.stdout));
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
      cluster.send('read');
      const [reading] = (await once(cluster, 'message')) as [MemoryReading]; // sent by the probe
      readings.push(reading);
      console.error(
        `${name} ${sent}: ${Math.round(reading.resident / MEBIBYTE)} MiB resident, ${Math.round(reading.retained / MEBIBYTE)} MiB retained`,
      );
    }
    client.close();
  } finally {
    cluster.kill();
    await exited;
  }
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
