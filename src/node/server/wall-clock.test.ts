/** Stalls are simulated with a clock that only moves when it is read, or when a test moves it. */

import { request as httpRequest } from 'node:http';
import { describe, expect, it, onTestFinished } from 'vitest';

import { assertDefined } from '#base/assert.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { testCluster } from '#node/server/testing/test-cluster.ts';

const SECOND = 1_000_000;

async function start(text = 'play ready', nodes = 3) {
  const clock = { millis: 0, millisPerRead: 0.001 };
  const warnings: string[] = [];
  const cluster = await testCluster(
    text,
    { nodes },
    {
      fast: true,
      realMillis: () => (clock.millis += clock.millisPerRead),
      warn: (message) => warnings.push(message),
    },
  );
  onTestFinished(async () => {
    await cluster.stop();
  });
  const post = async (path: string, body: object, headers = {}) => {
    const request = { method: 'POST', body: JSON.stringify(body), headers };
    const response = await fetch(`${cluster.endpoints[0]}/v3/${path}`, request);
    return (await response.json()) as Record<string, string | undefined>;
  };
  const ttl = async (ID = 7) => Number((await post('lease/timetolive', { ID }))['TTL']);
  return { ...cluster, clock, warnings, post, ttl };
}

describe('after a stall', () => {
  it('leases have aged, the term is the same, and the run replays', async () => {
    const { clock, post, ttl, warnings, ...cluster } = await start();
    await post('lease/grant', { ID: 7, TTL: 60 });
    await post('lease/grant', { ID: 8, TTL: 5 });
    const { raftTerm } = await post('maintenance/status', {});
    clock.millis += 10_500;
    expect([await ttl(7), await ttl(8)]).toEqual([49, -1]);
    expect(await post('maintenance/status', {})).toMatchObject({ raftTerm });
    expect(warnings).toEqual([]);

    const sim = assertDefined((await cluster.stop()).sim, 'simulator');
    const ignore = (): void => undefined;
    const again = playScenarioSync(
      { text: formatRunAsScenario(sim), programs: PROGRAMS, print: ignore, output: ignore },
      createEtcdHost(),
    );
    expect(again.failure).toBeUndefined();
    expect(again.sim.traceHash()).toEqual(sim.traceHash());
  });

  it('a new lease gets its full TTL', async () => {
    const { clock, post, ttl } = await start();
    clock.millis += 10_000;
    await post('lease/grant', { ID: 7, TTL: 5 });
    clock.millis += 1500;
    expect(await ttl()).toBe(3);
  });

  it('a token has expired', async () => {
    const setUp = 'etcdctl user add root:pw\netcdctl auth enable\nplay ready';
    const { clock, post } = await start(setUp, 1);
    const { token } = await post('auth/authenticate', { name: 'root', password: 'pw' });
    const put = () => post('kv/put', { key: 'YQ==' }, { authorization: token });
    expect(await put()).toHaveProperty('header');
    clock.millis += 301_000;
    expect(await put()).toMatchObject({ message: 'etcdserver: invalid auth token' });
  });

  it('control calls start in the present, and advance adds to the stall', async () => {
    const { clock, control } = await start();
    const before = (await control.status()).timeMillis;
    clock.millis += 10_000;
    await control.advance(5 * SECOND);
    expect(((await control.status()).timeMillis - before) / 1000).toBeCloseTo(15, 0);
  });
});

it.each([30, 150, 700])('repeated stalls of %i ms add up under load', async (millis) => {
  const { clock, post, ttl } = await start();
  await post('lease/grant', { ID: 7, TTL: 60 });
  for (let stalled = 0; stalled < 2100; stalled += millis) {
    const puts = Promise.all(['YQ==', 'Yg=='].map((key) => post('kv/put', { key })));
    clock.millis += millis;
    await puts;
  }
  expect(await ttl()).toBe(57);
});

it('submits the requests of clients that connect together in few batches', async () => {
  const cluster = await start('play ready', 1);
  const put = (): Promise<unknown> =>
    new Promise((resolve, reject) => {
      httpRequest(`${cluster.endpoints[0]}/v3/kv/put`, { method: 'POST', agent: false })
        .on('response', (response) => resolve(response.resume().statusCode))
        .on('error', reject)
        .end('{"key":"YQ=="}');
    });
  expect(new Set(await Promise.all(Array.from({ length: 30 }, put)))).toEqual(new Set([200]));
  const { commands } = assertDefined((await cluster.stop()).sim, 'simulator').spec();
  const times = commands.flatMap(({ at, command }) => (command.type === 'start' ? [at] : []));
  expect(times).toHaveLength(30);
  expect(new Set(times).size).toBeLessThan(15);
});

it('serves clients and warns when the simulation is slower than real time', async () => {
  const { clock, post, warnings } = await start();
  clock.millisPerRead = 200;
  expect(await post('kv/put', { key: 'YQ==' })).toHaveProperty('header');
  expect(warnings).toContainEqual(expect.stringContaining('cannot keep up with real time'));
});
