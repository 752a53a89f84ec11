import { Etcd3 } from 'etcd3';
import { once } from 'node:events';
import { describe, expect, it, onTestFinished } from 'vitest';

import { runCheckedScenario } from '#analysis/chaos/checked-scenario.ts';
import { assertDefined } from '#base/assert.ts';
import { Code } from '#etcd/api/errors.ts';
import { PutRequest, RangeRequest, WatchCreateRequest } from '#etcd/api/gen/rpc.ts';
import { KVService, WatchService } from '#etcd/api/rpc.ts';
import { EMPTY_BYTES, fromUtf8, utf8 } from '#base/bytes.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { ControlError } from '#node/server/control/cluster-control.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';
import { testCluster, type TestCluster } from '#node/server/testing/test-cluster.ts';

const SECOND = 1_000_000;
const NAMES = ['etcd-1', 'etcd-2', 'etcd-3'];

async function start(text = 'play ready'): Promise<TestCluster> {
  const cluster = await testCluster(text);
  onTestFinished(async () => {
    await cluster.stop();
  });
  return cluster;
}

const endpointOf = ({ endpoints }: TestCluster, name: string): string =>
  endpoints[NAMES.indexOf(name)] ?? '';

function dial(cluster: TestCluster, name = 'etcd-1'): GrpcClient {
  const client = new GrpcClient(endpointOf(cluster, name));
  onTestFinished(() => client.close());
  return client;
}

function dialEtcd3({ endpoints }: TestCluster): Etcd3 {
  const client = new Etcd3({ hosts: [...endpoints] });
  onTestFinished(() => client.close());
  return client;
}

/** Returns the gRPC status. */
async function put(client: GrpcClient, key: string): Promise<number> {
  const request = { ...PutRequest.decode(EMPTY_BYTES), key: utf8(key) };
  return (await client.ask(KVService.Put, request)).status;
}

/** Returns the keys that the member itself has. */
async function keysOf(client: GrpcClient): Promise<readonly string[] | undefined> {
  const all = { key: utf8('\0'), rangeEnd: utf8('\0'), serializable: true };
  const reply = await client.ask(KVService.Range, { ...RangeRequest.decode(EMPTY_BYTES), ...all });
  return reply.messages[0]?.kvs.map(({ key }) => fromUtf8(key));
}

const refused = (cluster: TestCluster, name: string): Promise<void> =>
  expect(once(dial(cluster, name).session, 'connect')).rejects.toMatchObject({
    code: 'ECONNREFUSED',
  });

describe('faults', () => {
  it('kills the leader, and restarts it with the writes that it missed', async () => {
    const cluster = await start();
    const { control } = cluster;
    const old = await control.leader();
    expect(await control.play('kill leader')).toEqual({ output: '', members: [old] });
    await refused(cluster, old);
    expect((await control.status()).members).toContainEqual({
      name: old,
      endpoint: endpointOf(cluster, old),
      state: 'stopped',
    });
    const next = await control.leader();
    expect(next).not.toBe(old);
    expect(await put(dial(cluster, next), 'missed')).toBe(Code.OK);
    await control.play(`play restart ${old}`);
    expect(await keysOf(dial(cluster, old))).toEqual(['missed']);
  });

  it('never names a leader in the minority, and serves everywhere after a heal', async () => {
    const cluster = await start();
    const { control } = cluster;
    const old = await control.leader();
    await control.play('partition leader / followers');
    expect((await control.status()).leader).not.toBe(old);
    const next = await control.leader();
    expect(next).not.toBe(old);
    expect(await put(dial(cluster, next), 'a')).toBe(Code.OK);
    const minority = dial(cluster, old);
    expect(await keysOf(minority)).toEqual([]);
    await control.play('heal');
    expect(await keysOf(minority)).toEqual(['a']);
    expect(await put(minority, 'b')).toBe(Code.OK);
  });

  it('restarts a member without a quorum, and recovers with the next one', async () => {
    const cluster = await start();
    const { control } = cluster;
    expect((await control.play('kill all')).members).toEqual(NAMES);
    await control.play('restart etcd-1');
    const client = dial(cluster);
    await once(client.session, 'connect');
    await expect(control.leader()).rejects.toThrow(
      'no leader was elected within 20 s of simulated time: no member can reach a quorum',
    );
    await expect(control.play('kill leader')).rejects.toThrow('there is no leader now');
    await control.play('restart etcd-2');
    expect((await control.status()).leader).toMatch(/^etcd-[12]$/);
    expect(await put(client, 'a')).toBe(Code.OK);
  });

  it('waits for a graceful shutdown, and for an election before it resolves a role', async () => {
    const cluster = await start();
    const [first = ''] = (await cluster.control.play('kill leader --term')).members;
    await refused(cluster, first);
    await cluster.control.play(`restart ${first}`);
    const [second] = (await cluster.control.play('kill leader')).members;
    const [third] = (await cluster.control.play('freeze leader')).members;
    const { members } = await cluster.control.status();
    expect(members.find(({ state }) => state === 'stopped')?.name).toBe(second);
    expect(members.find(({ state }) => state === 'frozen')?.name).toBe(third);
  });
});

describe('calls', () => {
  it('rejects bad lines and keeps running', async () => {
    const { control } = await start();
    for (const [line, message] of [
      ['', 'expected a play command'],
      [' play ', 'expected a play command'],
      ['# nothing', 'expected a play command'],
      ['explode', 'unknown command play explode'],
      ['kill etcd-9', 'etcd-9'],
      ['thaw etcd-1', 'etcd-1 is not frozen'],
      ['kill "etcd-1', 'missing closing'],
      ['kill 1; play kill 2', 'shell operators'],
      ['kill $(echo 1)', 'shell operators'],
      ['status > file', 'shell operators'],
      ['kill 1\nkill 2', 'several lines'],
      ['new --nodes 5', 'play new cannot replace'],
      ['load run.play', 'play load cannot replace'],
      ['ready', 'only in a scenario file'],
      ['until "term > 99" --within 1ms', 'the condition was not met'],
    ] as const) {
      const played = control.play(line);
      await expect(played, line).rejects.toThrow(ControlError);
      await expect(played, line).rejects.toThrow(message);
    }
    for (const micros of [-1, NaN, Infinity])
      await expect(control.advance(micros)).rejects.toThrow('the duration must be');
    expect((await control.status()).members.map(({ state }) => state)).toEqual(
      NAMES.map(() => 'running'),
    );
    expect((await control.play('status')).output).toContain('etcd-3');
  });

  it('runs calls side by side, and reports the one that conflicts', async () => {
    const { control } = await start();
    const waiting = control.play(`until 'faults > 0' --within 1h`);
    const [first, second] = await Promise.allSettled([
      control.play('freeze etcd-1'),
      control.play('freeze etcd-1'),
    ]);
    expect([first.status, second.status]).toEqual(['fulfilled', 'rejected']);
    await control.play('clock etcd-2 --rate 2');
    await waiting;
    const before = await control.status();
    await control.play('run 20ms');
    expect((await control.status()).timeMillis).toBeGreaterThanOrEqual(before.timeMillis + 20);
  });

  it('rejects pending calls at a reset, and all calls at the end', async () => {
    const cluster = await start();
    const { control } = cluster;
    await Promise.all([
      expect(control.play('run 1h')).rejects.toThrow('the cluster was reset'),
      control.reset(),
    ]);
    const stopped = (call: Promise<unknown>): Promise<void> =>
      expect(call).rejects.toThrow(new ControlError('the cluster has stopped'));
    const pending = [control.play('run 1h'), control.advance(3600 * SECOND)].map(stopped);
    await control.status();
    await Promise.all([...pending, cluster.stop()]);
    await Promise.all([control.status(), control.leader(), control.reset()].map(stopped));
  });

  it('returns a script that replays the run since the last reset', async () => {
    const cluster = await start('etcdctl put fixture 1\nplay ready');
    const { control } = cluster;
    await put(dial(cluster), 'discarded');
    await control.reset();
    await put(dial(cluster), 'kept');
    const [killed] = (await control.play('kill leader')).members;
    await control.leader();
    let output = '';
    const { sim, failure } = playScenarioSync(
      {
        text: `${await control.script()}at leader: etcdctl get "" --prefix --keys-only`,
        programs: PROGRAMS,
        client: 'reader',
        print: () => undefined,
        output: (_name, _stderr, data) => (output += fromUtf8(data)),
      },
      createEtcdHost(),
    );
    expect(failure).toBeUndefined();
    expect(output).toMatch(/\nfixture\n\nkept\n\n$/);
    expect(sim.core.slots.find(({ life }) => life === 'dead')?.name).toBe(killed);
  });
});

describe('advance', () => {
  it('expires the leases that ran out on every member, and runs timed lines', async () => {
    const cluster = await start('play ready\n@40s etcdctl put timed 1');
    const client = dialEtcd3(cluster);
    await client.lease(3600, { autoKeepAlive: false }).put('long').value('x');
    await client.lease(60, { autoKeepAlive: false }).put('short').value('x');
    await cluster.control.advance(60 * SECOND);
    for (const name of NAMES) expect(await keysOf(dial(cluster, name))).toEqual(['long', 'timed']);
  });

  it('rejects with the cause if the scenario fails in that time', async () => {
    const { control } = await start('play ready\n@1m play thaw 1');
    await expect(control.advance(120 * SECOND)).rejects.toThrow(
      'the cluster has stopped: line 2 of the scenario failed: play: etcd-1 is not frozen',
    );
  });
});

describe('reset', () => {
  it('keeps connections, ends open calls, and undoes writes and faults', async () => {
    const cluster = await start('play new --seed 3\netcdctl put fixture 1\nplay ready');
    const { control } = cluster;
    const leader = await control.leader();
    const printed = cluster.printed();
    const client = dial(cluster);
    await put(client, 'a');
    const watch = client.open(WatchService.Watch);
    const value = { ...WatchCreateRequest.decode(EMPTY_BYTES), key: utf8('a') };
    watch.send({ requestUnion: { type: 'createRequest', value } });
    await watch.until(1);
    const httpWatch = await fetch(`${endpointOf(cluster, 'etcd-1')}/v3/watch`, {
      method: 'POST',
      body: JSON.stringify({ create_request: { key: 'YQ==' } }),
    });
    const httpEnded = httpWatch.text().catch(String);
    await control.play('kill etcd-2');
    await control.play('freeze etcd-3');
    await Promise.all([control.reset(), control.reset()]);
    expect(await watch.ended).toMatchObject({ status: Code.Unavailable });
    expect(await httpEnded).toContain('terminated');
    expect(await keysOf(client)).toEqual(['fixture']);
    for (const name of NAMES) expect(await put(dial(cluster, name), name)).toBe(Code.OK);
    expect(await control.leader()).toBe(leader);
    expect(cluster.printed()).toBe(printed);
    expect((await cluster.stop()).violations).toEqual([]);
  });

  it('works for an etcd3 client with a watch and a lease, without a marker', async () => {
    const cluster = await start('');
    const client = dialEtcd3(cluster);
    const lease = client.lease(60, { autoKeepAlive: false });
    await lease.put('a').value('x');
    const watcher = await client.watch().key('a').create();
    const reconnected = once(watcher, 'connected');
    const disconnected = once(watcher, 'disconnected');
    await cluster.control.reset();
    await disconnected;
    expect(await client.getAll().keys()).toEqual([]);
    await expect(lease.keepaliveOnce()).rejects.toThrow(/expired or revoked/);
    await reconnected;
    await client.put('b').value('y');
    expect(await client.get('b')).toBe('y');
    await watcher.cancel();
  });

  it('reports a violation that happened between two resets', async () => {
    // The long timeout keeps the isolated leader in office until the put arrives.
    const flags = '--break commit-without-majority --election-timeout 30s';
    const cluster = await start(`play new ${flags}\nplay ready`);
    const { control } = cluster;
    await control.reset();
    const [old] = (await control.play('isolate leader')).members;
    expect(await put(dial(cluster, old), 'lost')).toBe(Code.OK);
    await control.leader();
    await control.reset();
    const { violations } = await cluster.stop();
    const logged = violations.find(({ violation }) => violation.property === 'leader-completeness');
    const { replay, violation } = assertDefined(logged, 'the violation');
    const text = assertDefined(replay, 'its run').script;
    const quiet = { print: () => undefined, output: () => undefined };
    const replayed = runCheckedScenario(
      { text, ...quiet, broken: [], disruption: false, atEnd: 'if-level' },
      createEtcdHost(),
    );
    expect(replayed.violations).toContainEqual(violation);
  });

  it('runs the rest of the scenario again', async () => {
    const cluster = await start('play ready\n@1m etcdctl put timed 1');
    const client = dial(cluster);
    for (let round = 0; round < 2; round++) {
      expect(await keysOf(client)).toEqual([]);
      await cluster.control.advance(61 * SECOND);
      expect(await keysOf(client)).toEqual(['timed']);
      await cluster.control.reset();
    }
  });
});

describe('the set-up', () => {
  it('skips time, and lists members that it left stopped', async () => {
    const cluster = await start('play run 1m\nplay kill 2 3\nplay ready');
    expect(cluster.endpoints).toHaveLength(3);
    const status = await cluster.control.status();
    expect(status.leader).toBeNull();
    expect(status.timeMillis).toBeGreaterThanOrEqual(60_000);
    await refused(cluster, 'etcd-2');
  });

  it.each([
    ['etcdctl get a\nexpect b\nplay ready', 2, 'expected "b"'],
    ['play until "term > 9" --within 1s\nplay ready', 1, 'the condition was not met'],
    ['play ready now', 1, 'does not accept the argument "now"'],
    ['play ready\nplay ready', 2, 'the set-up already ended on line 1'],
    ['etcdctl put a 1 && play ready', 1, 'must be on a line of its own'],
    ['if true; then\n  play ready\nfi', 1, 'must be on a line of its own'],
  ])('fails for %j', async (text, line, message) => {
    const cluster = await start(text);
    await expect(cluster.control.status()).rejects.toThrow(message);
    expect((await cluster.stop()).failure?.line).toBe(line);
  });
});
