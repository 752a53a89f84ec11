import { afterEach, beforeEach, describe, expect, it } from 'vitest';

import { fromUtf8 } from '#base/bytes.ts';
import { readData } from '#runtime/remote/read-data.ts';
import { createRemoteReader } from '#node/server/attach/gateway.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { startEtcd } from '#node/server/testing/real-etcd.ts';
import type { DataQuery } from '#protocol/data/data.ts';
import { skipIfMissing } from '#base/testing/skip.ts';

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).toReversed()) await end();
});

const base64 = (text: string): string => Buffer.from(text).toString('base64');

for (const release of ETCD_RELEASES)
  describe(`data views of a remote cluster: ${release.title}`, () => {
    beforeEach((context) => skipIfMissing(context, release));

    it('show leases, users and watcher counts', async () => {
      const etcd = await startEtcd(1, [], release.program);
      ends.push(etcd.stop);
      const [url = ''] = etcd.endpoints;
      const post = (path: string, body: unknown): Promise<Response> =>
        fetch(`${url}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) });
      const reader = createRemoteReader([url]);
      let member = '';
      while (member === '')
        member =
          (await reader.look()).members.find(({ status }) => (status?.leader ?? '') !== '')?.id ??
          '';
      const index = async (): Promise<number | undefined> =>
        (await reader.look()).members[0]?.status?.index;
      const read = <Type extends DataQuery['type']>(type: Type) =>
        readData(reader, { type, member } as never);

      await post('lease/grant', { ID: '255', TTL: '60' });
      await post('kv/put', { key: base64('held'), value: '', lease: '255' });
      const before = await index();
      const leases = await read('leases');
      if (leases.type !== 'leases') throw new Error(leases.type);
      expect(leases).toMatchObject({ error: undefined, count: 1, leases: [{ id: 'ff', ttl: 60 }] });
      expect(leases.leases[0]?.expiresAt).toBeGreaterThan(55_000_000);
      expect(leases.leases[0]?.keys.map(fromUtf8)).toEqual(['held']);

      const watch = await post('watch', { create_request: { key: base64('held') } });
      expect(await read('watchers')).toMatchObject({
        counts: [{ member, watchers: 1, streams: 1, slow: 0, pending: 0 }],
      });
      await watch.body?.cancel();
      expect(await index()).toBe(before);

      await post('auth/user/add', { name: 'ann', password: 'p' });
      await post('auth/role/add', { name: 'reader' });
      await post('auth/role/grant', {
        name: 'reader',
        perm: { permType: 'WRITE', key: base64('a'), range_end: base64('b') },
      });
      await post('auth/user/grant', { user: 'ann', role: 'reader' });
      expect(await read('auth')).toMatchObject({
        error: undefined,
        enabled: false,
        users: [{ name: 'ann', roles: ['reader'] }],
        roles: [
          {
            name: 'reader',
            permissions: [
              { kind: 'write', key: new Uint8Array([97]), rangeEnd: new Uint8Array([98]) },
            ],
          },
        ],
      });
    });

    it('show recent changes, including after a compaction', async () => {
      const etcd = await startEtcd(1, [], release.program);
      ends.push(etcd.stop);
      const [url = ''] = etcd.endpoints;
      const post = (path: string, body: unknown): Promise<Response> =>
        fetch(`${url}/v3/kv/${path}`, { method: 'POST', body: JSON.stringify(body) });
      const reader = createRemoteReader([url]);
      let member = '';
      while (member === '')
        member =
          (await reader.look()).members.find(({ status }) => (status?.leader ?? '') !== '')?.id ??
          '';
      const ALL = Uint8Array.of(0);
      const changes = async (before = 0, limit = 1000): Promise<unknown> => {
        const found = await readData(reader, {
          type: 'changes',
          member,
          key: ALL,
          rangeEnd: ALL,
          before,
          limit,
        });
        if (found.type !== 'changes' || found.error !== undefined) throw new Error(found.error);
        const rows = found.changes.map((change) => [
          change.modRevision,
          fromUtf8(change.key),
          change.tombstone ? 'deleted' : fromUtf8(change.value),
          change.before === undefined ? '' : fromUtf8(change.before),
        ]);
        return [found.compactRevision, rows];
      };
      expect(await changes()).toEqual([0, []]);
      await post('put', { key: base64('a'), value: base64('1') });
      await post('put', { key: base64('a'), value: base64('2') });
      await post('deleterange', { key: base64('a') });
      await post('put', { key: base64('b'), value: base64('3') });
      const all = [
        [5, 'b', '3', ''],
        [4, 'a', 'deleted', '2'],
        [3, 'a', '2', '1'],
        [2, 'a', '1', ''],
      ];
      expect(await changes()).toEqual([0, all]);
      expect(await changes(5, 2)).toEqual([0, all.slice(1, 3)]);
      await post('compaction', { revision: '3' });
      expect(await changes()).toEqual([3, [...all.slice(0, 2), [3, 'a', '2', '']]]);
    });
  });
