/**
 * Runs the same load alternately against real etcd and the simulator in Chromium. Uses three
 * members and 1, 100 or 1,000 clients, each sending one request at a time to the leader (256-byte
 * puts or linearizable gets). Requires an etcd binary: an installed one, the one unpacked by `npm
 * test -- --all`, or the one named by `ETCD`.
 */

import { PutRequest, RangeRequest, StatusRequest } from '#etcd/api/gen/rpc.ts';
import { KVService, MaintenanceService } from '#etcd/api/rpc.ts';
import { openHarness } from '#node/bench/measure/bench-harness.ts';
import { rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import { utf8 } from '#base/bytes.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';
import { hasEtcd, startEtcd } from '#node/server/testing/real-etcd.ts';

const REPETITIONS = 5;
const MILLIS = 2000;
const CLIENTS = [1, 100, 1000];
const VALUE_BYTES = 256;
/** Clients beyond this number share connections. */
const CONNECTIONS_MAX = 100;
const BOOT_MILLIS_MAX = 30_000;

/** Waits for a leader and returns its endpoint. */
async function leaderOf(endpoints: readonly string[]): Promise<string> {
  const end = performance.now() + BOOT_MILLIS_MAX;
  while (performance.now() < end) {
    for (const endpoint of endpoints) {
      const client = new GrpcClient(endpoint);
      const { messages } = await client.ask(MaintenanceService.Status, StatusRequest.create({}));
      client.close();
      const [status] = messages;
      if (status !== undefined && status.leader !== 0n && status.leader === status.header?.memberId)
        return endpoint;
    }
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
  throw new Error('the real etcd elected no leader within 30 s');
}

/** Measures the requests per second served by a real etcd member. */
async function loadReal(endpoint: string, clients: number, gets: boolean): Promise<number> {
  const connections = Array.from(
    { length: Math.min(clients, CONNECTIONS_MAX) },
    () => new GrpcClient(endpoint),
  );
  let answered = 0;
  let end = Infinity;
  const one = async (_: unknown, number: number): Promise<void> => {
    const client = connections[number % connections.length];
    if (client === undefined) return;
    const key = utf8(`bench/${number}`);
    const put = PutRequest.create({ key, value: new Uint8Array(VALUE_BYTES) });
    const get = RangeRequest.create({ key });
    await client.ask(KVService.Put, put);
    while (performance.now() < end) {
      const { status, text } = gets
        ? await client.ask(KVService.Range, get)
        : await client.ask(KVService.Put, put);
      if (status !== 0) throw new Error(text);
      answered++;
    }
  };
  const all = Promise.all(Array.from({ length: clients }, one));
  await new Promise((resolve) => setTimeout(resolve, MILLIS / 10));
  const [began, before] = [performance.now(), answered];
  end = began + MILLIS;
  await all;
  const perSecond = ((answered - before) * 1000) / (performance.now() - began);
  for (const client of connections) client.close();
  return perSecond;
}

/** Rows for `npm run bench`. */
export async function rows(): Promise<readonly Row[]> {
  if (!hasEtcd) throw new Error('etcd was not found. Install it, or set ETCD to its path.');
  const real = await startEtcd(3);
  const harness = await openHarness();
  const all: Row[] = [];
  try {
    const leader = await leaderOf(real.endpoints);
    for (const gets of [false, true]) {
      for (const clients of CLIENTS) {
        const what = `etcd: ${clients === 1 ? 'one client' : `${clients} clients`}, ${gets ? 'gets' : 'puts'}`;
        const [theirs, ours]: [number[], number[]] = [[], []];
        for (let i = 0; i < REPETITIONS; i++) {
          theirs.push(await loadReal(leader, clients, gets));
          ours.push(
            await harness.load(false, {
              clients,
              valueBytes: VALUE_BYTES,
              wallMillis: MILLIS,
              gets,
            }),
          );
        }
        const ratios = ours.map((own, at) => own / (theirs[at] ?? NaN));
        all.push(
          rowOf(`${what}, real`, '/s', theirs),
          rowOf(`${what}, ours`, '/s', ours),
          rowOf(`${what}, ours to real`, '×', ratios),
        );
      }
    }
  } finally {
    await harness.close();
    await real.stop();
  }
  return all;
}
