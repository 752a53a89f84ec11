import { connect } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';

import { KVService, MaintenanceService, WatchService } from '#etcd/api/rpc.ts';
import {
  PutRequest,
  RangeRequest,
  WatchCreateRequest,
  type WatchRequest,
} from '#etcd/api/gen/rpc.ts';
import { EMPTY_BYTES, fromUtf8, utf8 } from '#base/bytes.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';
import { testCluster, type TestCluster } from '#node/server/testing/test-cluster.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';

const put = (key: string, value: string | Uint8Array): PutRequest => ({
  ...PutRequest.decode(EMPTY_BYTES),
  key: utf8(key),
  value: typeof value === 'string' ? utf8(value) : value,
});
const get = (key: string): RangeRequest => ({
  ...RangeRequest.decode(EMPTY_BYTES),
  key: utf8(key),
});
const watch = (key: string): WatchRequest => ({
  requestUnion: {
    type: 'createRequest',
    value: { ...WatchCreateRequest.decode(EMPTY_BYTES), key: utf8(key) },
  },
});

const open: { readonly clusters: TestCluster[]; readonly clients: GrpcClient[] } = {
  clusters: [],
  clients: [],
};

async function begin(...given: Parameters<typeof testCluster>): Promise<TestCluster> {
  const cluster = await testCluster(...given);
  open.clusters.push(cluster);
  return cluster;
}

function dial(endpoint = ''): GrpcClient {
  const client = new GrpcClient(endpoint);
  open.clients.push(client);
  return client;
}

afterEach(async () => {
  for (const client of open.clients.splice(0)) client.close();
  for (const cluster of open.clusters.splice(0)) await cluster.stop();
});

/** Tries to connect and returns `accepted` or the error code. */
const dialled = (endpoint: string): Promise<string> =>
  new Promise((resolve) => {
    const socket = connect(Number(new URL(endpoint).port), '127.0.0.1');
    socket.on('connect', () => {
      socket.destroy();
      resolve('accepted');
    });
    socket.on('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? ''));
  });

const until = async (holds: () => boolean | Promise<boolean>): Promise<void> => {
  while (!(await holds())) await new Promise((resolve) => setTimeout(resolve, 20));
};

describe('client ports of a headless cluster', () => {
  it('serve both gRPC and HTTP', async () => {
    const { endpoints } = await begin();
    const [first = '', second = ''] = endpoints;
    expect((await dial(first).ask(KVService.Put, put('a', 'b'))).status).toBe(0);
    const read = await dial(second).ask(KVService.Range, get('a'));
    expect(read.messages.map(({ kvs }) => kvs.map(({ value }) => fromUtf8(value)))).toEqual([
      ['b'],
    ]);
    const health = await fetch(`${second}/health`);
    expect([health.status, await health.text()]).toEqual([200, '{"health":"true","reason":""}']);
    const gateway = await fetch(`${first}/v3/kv/range`, { method: 'POST', body: '{"key":"YQ=="}' });
    expect(await gateway.json()).toMatchObject({ kvs: [{ key: 'YQ==', value: 'Yg==' }] });
    const metrics = await (await fetch(`${first}/metrics`)).text();
    expect(metrics).toContain('etcd_server_has_leader 1');
    const ofProcess = (name: string): number =>
      Number(new RegExp(`^process_${name} (\\S+)$`, 'm').exec(metrics)?.[1]);
    expect(ofProcess('cpu_seconds_total')).toBeGreaterThan(0);
    expect(ofProcess('open_fds') < ofProcess('max_fds')).toBe(process.platform === 'linux');
  });

  it("reject invalid requests with etcd's error messages", async () => {
    const { endpoints } = await begin('', { nodes: 1 });
    const client = dial(endpoints[0]);
    const empty = await client.ask(KVService.Put, put('', 'b'));
    expect([empty.status, empty.text]).toEqual([3, 'etcdserver: key is not provided']);
    const unknown = await client.ask(
      { ...KVService.Put, path: '/etcdserverpb.KV/Nothing' },
      put('a', 'b'),
    );
    expect([unknown.status, unknown.text]).toEqual([
      12,
      'unknown method Nothing for service etcdserverpb.KV',
    ]);
    const large = await client.ask(KVService.Put, put('a', new Uint8Array(2 ** 21)));
    expect([large.status, large.text]).toEqual([
      8,
      'grpc: received message larger than max (2097160 vs. 2097152)',
    ]);
    const late = await client.ask(KVService.Put, put('a', 'b'), { 'grpc-timeout': '1n' });
    expect([late.status, late.text]).toEqual([4, 'context deadline exceeded']);
  });

  it('stream watch events until canceled and deliver large responses in full', async () => {
    const { endpoints } = await begin('', { nodes: 1 });
    const client = dial(endpoints[0]);
    const stream = client.open(WatchService.Watch);
    stream.send(watch('big'));
    await stream.until(1);
    stream.stream.pause();
    const value = new Uint8Array(400_000).fill(120);
    for (let i = 0; i < 5; i++)
      expect((await client.ask(KVService.Put, put('big', value))).status).toBe(0);
    stream.stream.resume();
    await until(() => stream.messages.flatMap(({ events }) => events).length === 5);
    expect(
      stream.messages.flatMap(({ events }) => events).map(({ kv }) => kv?.value.length),
    ).toEqual(Array(5).fill(400_000));
    stream.stream.close();
    await stream.ended;
    const snapshot = await client.ask(MaintenanceService.Snapshot, {});
    expect([snapshot.status, snapshot.messages.at(-1)?.remainingBytes]).toEqual([0, 0n]);
  });

  it('refuse connections while the member is down and reopen after a restart', async () => {
    const { endpoints } = await begin(
      `play until 'key "cue" = "kill"'\nplay kill 1\nplay until 'key "cue" = "back"'\nplay restart 1\nplay run 1h`,
    );
    const [first = '', second = ''] = endpoints;
    const doomed = dial(first).open(WatchService.Watch);
    doomed.send(watch('a'));
    await doomed.until(1);
    const other = dial(second);
    await other.ask(KVService.Put, put('cue', 'kill'));
    expect((await doomed.ended).status).toBe(-1); // The connection broke.
    expect(await dialled(first)).toBe('ECONNREFUSED');
    // The killed member may have been the leader, so retry until a new one is elected.
    await until(async () => (await other.ask(KVService.Put, put('cue', 'back'))).status === 0);
    await until(async () => (await dialled(first)) === 'accepted');
    expect((await dial(first).ask(KVService.Range, get('cue'))).status).toBe(0);
  });

  it('withhold responses while the member is frozen', async () => {
    const { endpoints } = await begin(
      `play until 'key "cue" = "freeze"'\nplay freeze 1\nplay until 'key "cue" = "thaw"'\nplay thaw 1\nplay run 1h`,
    );
    const [first = '', second = ''] = endpoints;
    const asked = dial(first);
    await asked.ask(KVService.Range, get('a'));
    const other = dial(second);
    const cue = (value: string) =>
      until(async () => (await other.ask(KVService.Put, put('cue', value))).status === 0);
    await cue('freeze');
    const silent = asked.ask(KVService.Range, { ...get('cue'), serializable: true });
    // A running member would answer this local read before the others commit two writes.
    await cue('wait');
    await cue('wait');
    expect(await Promise.race([silent, Promise.resolve('withheld')])).toBe('withheld');
    await cue('thaw');
    expect((await silent).status).toBe(0);
  });

  it('record a run that replays without its clients', async () => {
    const cluster = await begin('play run 100ms');
    const client = dial(cluster.endpoints[0]);
    const stream = client.open(WatchService.Watch);
    stream.send(watch('a'));
    for (const value of ['1', '2', '3']) await client.ask(KVService.Put, put('a', value));
    await fetch(`${cluster.endpoints[1] ?? ''}/version`);
    await stream.until(4);
    const { sim, violations } = await cluster.stop();
    expect(violations).toEqual([]);
    if (sim === undefined) throw new Error('there was a world');
    expect([...sim.core.clients.values()].map(({ name }) => name)).toContain('tester-1');
    const again = playScenarioSync(
      {
        text: formatRunAsScenario(sim),
        programs: PROGRAMS,
        print: () => undefined,
        output: () => undefined,
      },
      createEtcdHost(),
    );
    expect(again.failure).toBeUndefined();
    expect(again.sim.traceHash()).toEqual(sim.traceHash());
  });
});
