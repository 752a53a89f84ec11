import { expect, it, onTestFinished, vi } from 'vitest';

import { assertDefined, elementAt } from '#base/assert.ts';
import { EMPTY_BYTES, fromUtf8, utf8 } from '#base/bytes.ts';
import { PutRequest, RangeRequest } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { loadSim, saveSim } from '#sim/simulator/save.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { clientNames } from '#sim/state/names.ts';
import { createCore } from '#sim/state/sim-state.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';
import { testCluster } from '#node/server/testing/test-cluster.ts';

const WAIT = { timeout: 60_000, interval: 5 };

const put = (client: GrpcClient, key: string) =>
  client.ask(KVService.Put, { ...PutRequest.decode(EMPTY_BYTES), key: utf8(key) });

function replay(sim: Simulator): Simulator {
  const text = formatRunAsScenario(sim);
  const again = playScenarioSync(
    { text, programs: PROGRAMS, print: () => undefined, output: () => undefined },
    createEtcdHost(),
  );
  expect(again.failure).toBeUndefined();
  return again.sim;
}

/** Starts a cluster with a client that, like jetcd, has one connection for each endpoint. */
async function start(endpoints = [0, 1, 2], scenario = 'play ready') {
  const cluster = await testCluster(scenario, {}, { fast: true });
  onTestFinished(async () => {
    await cluster.stop();
  });
  const { control } = cluster;
  const dial = (index: number): GrpcClient => {
    const client = new GrpcClient(elementAt(cluster.endpoints, index));
    onTestFinished(() => client.close());
    return client;
  };
  const connections = endpoints.map(dial);
  for (const connection of connections) await put(connection, 'a');
  /** Waits until this many connections are open. */
  const connected = (count: number) =>
    vi.waitFor(async () => expect((await control.status()).clients).toHaveLength(count), WAIT);
  /** Returns the keys that a client with a different user agent sees a second later. */
  const keys = async () => {
    await control.advance(1_000_000);
    const all = { ...RangeRequest.decode(EMPTY_BYTES), key: utf8('b'), rangeEnd: utf8('\0') };
    const reply = await dial(0).ask(KVService.Range, all, { 'user-agent': 'tester-two/1' });
    return reply.messages[0]?.kvs.map(({ key }) => fromUtf8(key));
  };
  return { cluster, control, dial, connections, connected, keys };
}

it.each([
  ['isolate tester', 'heal'],
  ['partition tester / all', 'heal'],
  ['link tester <> all --cut', 'link tester <> all --cut=false'],
  ['freeze tester', 'thaw tester'],
  ['freeze tester-1,tester', 'heal --all'],
])('"%s" blocks old and new connections until "%s", and replays', async (fault, repair) => {
  const { cluster, control, dial, connections, connected, keys } = await start();
  await control.play(fault);
  const writes = [...connections, dial(1)].map((client, i) => put(client, `k${i}`));
  await connected(4);
  expect(await keys()).toEqual([]);
  await control.play(repair);
  await Promise.all([...writes, put(dial(2), 'k4')]);
  expect(await keys()).toEqual(['k0', 'k1', 'k2', 'k3', 'k4']);

  const sim = assertDefined((await cluster.stop()).sim, 'the simulator');
  expect(replay(sim).traceHash()).toEqual(sim.traceHash());
});

it('blocks only one connection for a numbered name', async () => {
  const { control, dial, connections, keys } = await start([0]);
  await control.play('isolate tester-1');
  void put(elementAt(connections, 0), 'old');
  await put(dial(0), 'new');
  expect(await keys()).toEqual(['new']);
});

it('blocks the first connection of a declared group', async () => {
  const { control, dial, connected, keys } = await start([]);
  await expect(control.play('isolate tester')).rejects.toThrow('no member "tester"');
  await control.play('client tester --retry none');
  await control.play('isolate tester');
  void put(dial(0), 'k');
  await connected(1);
  expect(await keys()).toEqual([]);
});

it('keeps a declared client apart from its namesakes in a released run', async () => {
  const { control, dial, connected, keys } = await start(
    [],
    'play new --compatibility-level=0\nplay ready',
  );
  await control.play('client tester --retry none');
  await control.play('isolate tester');
  void put(dial(0), 'k');
  await connected(1);
  expect(await keys()).toEqual(['k']);
});

it('applies the clock and the retry policy to old and new connections', async () => {
  const { control, dial } = await start([0]);
  await control.play('clock tester --rate 2');
  await control.play('client tester --retry blind');
  await put(dial(1), 'k');
  const { output } = await control.play('status');
  for (const name of ['tester-1', 'tester-2']) {
    expect(output).toContain(`fault ${name} clock rate 2`);
    expect(output).toContain(`client ${name} retry blind`);
  }
});

it('lists connections with their members until their group is killed', async () => {
  const { control } = await start([2, 0]);
  expect((await control.status()).clients).toEqual([
    { name: 'tester-1', group: 'tester', member: 'etcd-3' },
    { name: 'tester-2', group: 'tester', member: 'etcd-1' },
  ]);
  await control.play('kill tester');
  expect((await control.status()).clients).toEqual([]);
});

it('keeps groups in a checkpoint', async () => {
  const { cluster } = await start([0]);
  const { core } = replay(assertDefined((await cluster.stop()).sim, 'the simulator'));
  const restored = createCore(core.seed, core.options, PROGRAMS);
  loadSim(restored, saveSim(core, { applied: 0, playedAt: core.now }));
  expect(clientNames(restored)).toEqual(['tester-1', 'tester']);
});
