import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Etcd3 } from 'etcd3';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';

import type { ClusterOptions, StartCluster } from '#node/api/public-types.ts';
import { elementAt } from '#base/assert.ts';
import { PROFILES, releaseOf, VERSION_NAMES } from '#base/etcd-version.ts';
import { RangeRequest } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { putKeys } from '#node/server/testing/fill-etcd.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';

// The worker cannot load TypeScript, so this tests the bundle.
const folder = mkdtempSync(join(tmpdir(), 'start cluster-'));
afterAll(() => cleanUp(folder));
execFileSync(process.execPath, ['tools/package/bundle-package.mjs', folder]);
const { startCluster } = createRequire(import.meta.url)(join(folder, 'start-cluster.cjs')) as {
  startCluster: StartCluster;
};

async function start(options?: ClusterOptions) {
  const cluster = await startCluster(options);
  onTestFinished(() => cluster.stop().catch(() => undefined));
  return cluster;
}

async function kv(endpoint: string | undefined, method: string): Promise<unknown> {
  const body = JSON.stringify({ key: btoa('a') });
  return await (await fetch(`${endpoint}/v3/kv/${method}`, { method: 'POST', body })).json();
}

describe('startCluster', () => {
  it('is built with a code cache that a new process accepts', () => {
    const script = "String(require('./code-cache.cjs').preload(require.resolve('./core.cjs')))";
    const env = { ...process.env, NODE_OPTIONS: '' };
    const printed = execFileSync(process.execPath, ['-p', script], { cwd: folder, env });
    expect(String(printed).trim()).toBe('true');
  });

  it("applies etcd's flags, and warns about those without effect", async () => {
    const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    onTestFinished(() => write.mockRestore());
    const cluster = await start({ nodes: 1, flags: ['--max-request-bytes', '1', '-cors=a'] });
    expect(await kv(cluster.endpoints[0], 'put')).toMatchObject({
      message: 'etcdserver: request is too large',
    });
    await cluster.stop();
    expect(write.mock.calls.join()).toContain('--cors has no effect');
  });

  it('injects faults, resets and saves while the timers are fake', async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const cluster = await start({ nodes: 3, seed: 7 });
    expect(cluster.members).toEqual(['etcd-1', 'etcd-2', 'etcd-3']);

    const first = await cluster.leader();
    expect((await cluster.kill('leader')).members).toEqual([first]);
    const second = await cluster.leader();
    expect(second).not.toBe(first);
    await cluster.restart(first);
    await cluster.partition(
      second,
      cluster.members.filter((name) => name !== second),
    );
    expect(await cluster.leader()).not.toBe(second);
    await cluster.partition(...cluster.members);
    await expect(cluster.leader()).rejects.toThrow('quorum');
    await cluster.heal();
    await cluster.advance(10_000.5);
    expect((await cluster.status()).timeMillis).toBeGreaterThan(10_000);

    await cluster.save(join(folder, 'run.play'));
    expect(readFileSync(join(folder, 'run.play'), 'utf8')).toContain(`play restart ${first}`);
    await cluster.reset();
    expect(await cluster.leader()).toBe(first);
    await cluster.stop();
  });

  it('loads fixtures, serves while the calling thread is blocked, and stops once', async () => {
    const scenario = join(folder, 'fixtures.play');
    writeFileSync(scenario, 'etcdctl put a b\nplay ready\n');
    const cluster = await start({ nodes: 1, scenario });
    const [endpoint] = cluster.endpoints;
    expect(await kv(endpoint, 'range')).toMatchObject({ kvs: [{ value: btoa('b') }] });

    const client = 'fetch(process.argv[1]).then((r) => r.text()).then(console.log)';
    const said = execFileSync(process.execPath, ['-e', client, `${cluster.control}/leader`]);
    expect(JSON.parse(String(said))).toEqual({ ok: true, leader: cluster.members[0] });

    await expect(cluster.advance(-1)).rejects.toThrow('got -1');
    await expect(cluster.partition([])).rejects.toThrow('a name or a list of names');
    await expect(cluster.play('explode')).rejects.toThrow('explode');
    await Promise.all([cluster.stop(), cluster[Symbol.asyncDispose]()]);
    await expect(cluster.leader()).rejects.toThrow('the cluster has stopped');
  });

  it('kills and restarts several members, and reads a scenario from a URL', async () => {
    const path = join(folder, 'empty.play');
    writeFileSync(path, 'play ready\n');
    const cluster = await start({ scenario: pathToFileURL(path) });
    const two = ['etcd-1', 'etcd-2'];
    expect((await cluster.kill(...two)).members).toEqual(two);
    await expect(cluster.leader()).rejects.toThrow('quorum');
    expect((await cluster.restart(two)).members).toEqual(two);
  });

  it('has https endpoints with the tls option', async () => {
    const { endpoints } = await start({ nodes: 1, tls: { autoTls: true } });
    expect(endpoints).toEqual([expect.stringMatching(/^https:/)]);
  });

  it("names no flag when another program has taken a stopped member's port", async () => {
    const cluster = await start({ nodes: 1 });
    await cluster.kill('all');
    const { port } = new URL(cluster.endpoints.join());
    const other = createServer().listen(Number(port), '127.0.0.1');
    onTestFinished(() => void other.close());
    await once(other, 'listening');
    await expect(cluster.restart('all')).rejects.toThrow(
      `127.0.0.1:${port}. Stop the program that uses this port`,
    );
  });

  it('rejects if the setup fails', async () => {
    await expect(
      startCluster({ nodes: 1, scenario: 'play kill nobody\nplay ready\n' }),
    ).rejects.toThrow('the cluster did not start: scenario:1: play kill nobody');
  });

  it('reports a later failure of the scenario from calls and from stop', async () => {
    const scenario = `play ready\nplay until 'key "a" exists' --within 1h\nplay kill nobody\n`;
    const cluster = await start({ nodes: 1, scenario });
    // The run may end before the response is sent.
    await kv(cluster.endpoints[0], 'put').catch(() => undefined);
    await expect(cluster.advance('10s')).rejects.toThrow('line 3 of the scenario failed');
    await expect(cluster.stop()).rejects.toThrow('the run failed: scenario:3: play kill nobody');
  });

  it("explains a violation that a client's requests caused, and saves a run that replays it", async () => {
    const cluster = await start({ scenario: 'play new --break read-other-value\nplay ready\n' });
    const client = new Etcd3({ hosts: [...cluster.endpoints] });
    await client.put('color').value('red');
    await client.get('color');
    client.close();
    const message = await cluster.stop().then(() => 'passed', String);
    expect(message).toMatch(/^Error: the run failed: violated: linearizability\n/);
    expect(message).toContain('color');
    expect(message).toContain('not a fault of your application');
    const [, file = ''] = /saved as (.*\.play)/.exec(message) ?? [];
    onTestFinished(() => cleanUp(dirname(file)));
    const check = [join(folder, 'etcd-playground.cjs'), 'scenario', file, '--check'];
    const { stdout } = spawnSync(process.execPath, check, { encoding: 'utf8' });
    expect(stdout).toContain(elementAt(message.split('\n'), 1).trim());
  });

  it('streams a range in chunks on etcd 3.7', async () => {
    const endpoint = elementAt((await start({ nodes: 1, profile: '3.7' })).endpoints, 0);
    await putKeys(endpoint, Array.from('abcdefghijkl'));
    const client = new GrpcClient(endpoint);
    onTestFinished(() => client.close());
    const all = RangeRequest.create({ key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) });
    const { status, messages } = await client.ask(KVService.RangeStream, all);
    expect(status).toBe(0);
    expect(messages.map(({ rangeResponse }) => rangeResponse?.kvs.length)).toEqual([10, 2]);
  });

  it.each(PROFILES.map(releaseOf))('starts etcd $version by both of its names', async (release) => {
    const types = readFileSync(join(folder, 'start-cluster.d.cts'), 'utf8');
    for (const profile of [release.api, release.version]) {
      expect(types).toContain(`'${profile}'`);
      const cluster = await start({
        nodes: 1,
        profile,
        flags: ['--max-txn-ops=9'],
      } as ClusterOptions);
      const answer = await fetch(`${cluster.endpoints[0]}/version`);
      expect(await answer.json()).toMatchObject({ etcdserver: release.version });
      const body = `restart 1 --etcd ${profile}`;
      await cluster.kill('1');
      expect((await fetch(`${cluster.control}/play`, { method: 'POST', body })).status).toBe(200);
    }
  });

  it.each([
    [3, 'the options must be an object, got 3'],
    [{ node: 3 }, "unknown option 'node'"],
    [{ nodes: 10 }, 'nodes must be an integer between 1 and 9, got 10'],
    [{ profile: 3.5 }, `profile must be one of '${VERSION_NAMES.join("', '")}', got 3.5`],
    [{ tls: { cert: 'a.pem' } }, "unknown option 'tls.cert'"],
    [{ tls: { certFile: 'a' } }, 'TLS needs both tls.certFile and tls.keyFile, or tls.autoTls'],
    [{ tls: { certFile: 'a', keyFile: 'b' } }, 'cannot read tls.certFile a'],
    [{ tls: { autoTls: true, cipherSuites: ['a'] } }, 'tls.cipherSuites: "a" is not supported'],
    [{ scenario: 'missing.play' }, 'cannot read the scenario: ENOENT'],
  ])('rejects the options %j', async (options, message) => {
    await expect(startCluster(options as ClusterOptions)).rejects.toThrow(message);
  });
});
