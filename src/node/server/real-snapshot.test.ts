/** Saves snapshots with the real etcdctl, and checks them with the real etcdutl and etcd. */

import { execFile, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished, vi } from 'vitest';

import { EMPTY_BYTES } from '#base/bytes.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { snapshotStatus } from '#etcd/server/snapshot/status.ts';
import { TestCluster } from '#etcd/server/testing/cluster.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { addRestrictedUser, post, putKeys } from '#node/server/testing/fill-etcd.ts';
import { startEtcd } from '#node/server/testing/real-etcd.ts';
import { testCluster } from '#node/server/testing/test-cluster.ts';
import { readRealSnapshot } from '#runtime/share/real-snapshot.ts';

const ETCD = ETCD_RELEASES.find(({ version }) => version === '3.5.16')?.program ?? '';
const TOOLS = {
  isMissing: ETCD === '' || spawnSync(`${ETCD}utl`, ['version']).status !== 0,
  skipReason: 'etcd 3.5.16 with etcdutl is not installed',
};

async function run(tool: 'ctl' | 'utl', ...args: readonly string[]): Promise<string> {
  const options = { env: { PATH: process.env['PATH'] }, maxBuffer: 2 ** 26 };
  return (await promisify(execFile)(`${ETCD}${tool}`, args, options)).stdout;
}

const etcdctl = (url: string, line: string): Promise<string> =>
  run('ctl', `--endpoints=${url}`, '--dial-timeout=5m', '--command-timeout=5m', ...line.split(' '));

/** Returns a command's JSON output without the header, which identifies the cluster. */
async function bodyOf(url: string, line: string): Promise<unknown> {
  const body: unknown = JSON.parse(await etcdctl(url, `${line} -w json`), (key, value: unknown) =>
    key === 'header' ? undefined : value,
  );
  return body;
}

async function simulated(profile: '3.4.23' | '3.5'): Promise<string> {
  const cluster = await testCluster('', { nodes: 1, profile });
  onTestFinished(async () => {
    await cluster.stop();
  });
  return cluster.endpoints[0] ?? '';
}

/** Saves a snapshot and compares etcdutl's status, which checks every page, with ours. */
async function save(url: string, flags = ''): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'snapshot-'));
  onTestFinished(() => cleanUp(folder));
  const path = join(folder, 'backup.db');
  await etcdctl(url, `${flags}snapshot save ${path}`);
  const config = new TestCluster({ nodes: 1 }).slots[0]?.config ?? expect.fail('no slot');
  const ours = snapshotStatus(new Uint8Array(readFileSync(path)), config);
  if (ours.type === 'error') expect.fail(ours.message);
  const { hash, revision, totalKeys: totalKey, totalSize } = ours;
  const theirs: unknown = JSON.parse(await run('utl', 'snapshot', 'status', path, '-w', 'json'));
  expect(theirs).toEqual({ hash, revision, totalKey, totalSize });
  return path;
}

/** Restores a snapshot and returns the endpoint of a real etcd that runs on it. */
async function restore(path: string): Promise<string> {
  const directory = `--data-dir=${path}.etcd`;
  await run('utl', 'snapshot', 'restore', path, directory);
  const etcd = await startEtcd(1, [directory, '--bcrypt-cost=4'], ETCD);
  onTestFinished(etcd.stop);
  const [url = ''] = etcd.endpoints;
  await vi.waitFor(() => fetch(`${url}/version`), { timeout: 300_000 });
  return url;
}

it.for(['3.4.23', '3.5'] as const)(
  'real etcd serves the keys, history, leases and roles of a %s snapshot',
  async (profile, context) => {
    skipIfMissing(context, TOOLS);
    const url = await simulated(profile);
    await post(url, 'lease/grant', { ID: 7, TTL: 86_400 });
    for (const value of ['old', 'kept', 'new']) await putKeys(url, ['a', 'gone'], { value });
    await etcdctl(url, 'del gone');
    await etcdctl(url, 'compact 3 --physical');
    await putKeys(url, [Uint8Array.of(0, 255, 128)], { value: 'x'.repeat(20_000), lease: '7' });
    // More leaves than one branch page can refer to.
    const many = Array.from({ length: 640 }, (_, i) => `many/${i}`);
    await putKeys(url, many, { value: 'y'.repeat(900) });
    await addRestrictedUser(url, [['READ', 'a', 'b']]);
    await etcdctl(url, '--user=root:example auth disable');

    const path = await save(url);
    expect(readRealSnapshot(new Uint8Array(readFileSync(path)), EMPTY_BYTES)).toMatchObject({
      revision: 11,
      count: 642,
    });
    const real = await restore(path);
    for (const line of ['get --from-key=true ', 'get a z --rev=3', 'user get app', 'role get app'])
      expect(await bodyOf(real, line), line).toEqual(await bodyOf(url, line));
    expect(await bodyOf(real, 'get gone --rev=4')).toMatchObject({ count: 1 });
    await expect(etcdctl(real, 'get a --rev=2')).rejects.toThrow('has been compacted');
    expect(await bodyOf(real, 'lease timetolive 7 --keys')).toMatchObject({
      'granted-ttl': 86_400,
      keys: ['AP+A'],
    });
    expect(await etcdctl(real, 'put next 1 -w fields')).toContain('"Revision" : 12');

    // Passwords do not carry over, so set them again as file-formats.md describes.
    for (const name of ['root', 'app'])
      await post(real, 'auth/user/changepw', { name, password: 'again' });
    await etcdctl(real, 'auth enable');
    expect(await etcdctl(real, '--user=app:again get a')).toBe('a\nnew\n');
    await expect(etcdctl(real, '--user=app:again put a 1')).rejects.toThrow('permission denied');
  },
);

it('real etcd keeps authentication enabled and alarms active', async (context) => {
  skipIfMissing(context, TOOLS);
  const url = await simulated('3.5');
  await post(url, 'maintenance/alarm', { action: 'ACTIVATE', memberID: 5, alarm: 'NOSPACE' });
  await addRestrictedUser(url, [['READ', 'a', 'b']]);
  const real = await restore(await save(url, '--user=root:example '));
  await expect(etcdctl(real, 'get a')).rejects.toThrow('user name is empty');
  expect(await (await fetch(`${real}/health`)).text()).toContain('NOSPACE');
});
