/**
 * Tests the remote cluster reader against every simulated release. Their ports behave like real
 * etcd's, so these tests run without any etcd installed.
 */

import { afterEach, describe, expect, it } from 'vitest';

import { fromUtf8 } from '#base/bytes.ts';
import { PROFILES } from '#base/etcd-version.ts';
import { readData } from '#runtime/remote/read-data.ts';
import { runLine } from '#runtime/remote/run-line.ts';
import { createRemoteReader } from '#node/server/attach/gateway.ts';
import { testCluster } from '#node/server/testing/test-cluster.ts';

const ALL = Uint8Array.of(0);
const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).toReversed()) await end();
});

describe.each(PROFILES)('simulated etcd %s as a remote cluster', (profile) => {
  it('can be read and modified', async () => {
    const cluster = await testCluster('', { nodes: 1, profile });
    ends.push(() => cluster.stop());
    const [url = ''] = cluster.endpoints;
    const reader = createRemoteReader([url], {}, undefined, true);
    let member = '';
    while (member === '')
      member =
        (await reader.look()).members.find(({ status }) => (status?.leader ?? '') !== '')?.id ?? '';
    const run = async (words: string): Promise<string> => {
      const line = `etcdctl --endpoints=${url.replace('http://', '')} ${words}`;
      return (await runLine(reader, { type: 'line', line, agreed: true })).printed
        .map(({ text }) => text)
        .join('');
    };
    expect(await run('put a 1')).toBe('OK\n');
    expect(await run('del a')).toBe('1\n');
    const lease = /lease (\w+) granted/.exec(await run('lease grant 60'))?.[1] ?? '';
    expect(await run(`put --lease=${lease} b 2`)).toBe('OK\n');
    expect(await run('lease revoke 1234')).toContain('requested lease not found');
    expect((await reader.look()).members[0]).toMatchObject({
      name: 'default',
      status: { revision: 4, leader: member },
    });

    const range = await readData(reader, {
      type: 'range',
      member,
      key: ALL,
      rangeEnd: ALL,
      revision: 0,
      limit: 10,
    });
    expect(range).toMatchObject({ error: undefined, count: 1, keys: [{ lease, modRevision: 4 }] });
    const leases = await readData(reader, { type: 'leases', member });
    expect(leases).toMatchObject({ error: undefined, leases: [{ id: lease, ttl: 60 }] });
    const changes = await readData(reader, {
      type: 'changes',
      member,
      key: ALL,
      rangeEnd: ALL,
      before: 0,
      limit: 10,
    });
    if (changes.type !== 'changes') throw new Error(changes.type);
    expect(
      changes.changes.map(({ key, modRevision, tombstone }) => [
        fromUtf8(key),
        modRevision,
        tombstone,
      ]),
    ).toEqual([
      ['b', 4, false],
      ['a', 3, true],
      ['a', 2, false],
    ]);
    expect(await readData(reader, { type: 'auth', member })).toMatchObject({
      error: undefined,
      enabled: false,
      users: [],
    });
    expect(await readData(reader, { type: 'watchers' })).toMatchObject({
      counts: [{ member, watchers: 0 }],
    });
  });
});
