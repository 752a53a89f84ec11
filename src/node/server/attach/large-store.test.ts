import { readFileSync } from 'node:fs';

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';

import { fromUtf8, toHex, utf8, type Bytes } from '#base/bytes.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { copyKeys } from '#runtime/remote/copy.ts';
import { readData, type RemoteDataQuery } from '#runtime/remote/read-data.ts';
import { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';
import { runLine } from '#runtime/remote/run-line.ts';
import type { User } from '#runtime/remote/session.ts';
import { createRemoteReader } from '#node/server/attach/gateway.ts';
import { askOverHttp } from '#node/server/attach/http.ts';
import { makeCertificates, OPENSSL } from '#node/server/testing/certificates.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { addRestrictedUser, post, putKeys } from '#node/server/testing/fill-etcd.ts';
import { startEtcd } from '#node/server/testing/real-etcd.ts';
import type { ResponseFor, RangeQuery } from '#protocol/data/data.ts';
import { newScan, readPage, scanBatch } from '#protocol/data/key-pages.ts';

const ALL = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };
const numbered = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => prefix + String(i).padStart(5, '0'));
const names = (keys: readonly { readonly key: Bytes }[]): string[] =>
  keys.map(({ key }) => fromUtf8(key));

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).toReversed()) await end();
});

async function memberOf(reader: RemoteClusterReader): Promise<string> {
  for (;;) {
    const member = (await reader.look()).members.find(
      ({ status }) => (status?.leader ?? '') !== '',
    );
    if (member !== undefined) return member.id;
  }
}

/** Attaches to a member and records the requests, with the size of each response. */
async function attach(url: string, user?: User) {
  const reader = createRemoteReader([url], {}, user);
  const member = await memberOf(reader);
  const sent: { readonly path: string; readonly body: unknown; readonly text: string }[] = [];
  const send = reader.ask.bind(reader);
  reader.ask = async (id, path, body) => {
    const answer = await send(id, path, body);
    sent.push({ path, body, text: answer.type === 'ok' ? answer.text : '' });
    return answer;
  };
  const ask = <Q extends RemoteDataQuery>(query: Q) =>
    readData(reader, query) as Promise<ResponseFor<Q>>;
  const range: RangeQuery = { type: 'range', member, ...ALL, revision: 0, limit: 500 };
  const takeBytes = (): number => sent.splice(0).reduce((sum, { text }) => sum + text.length, 0);
  return { reader, member, sent, ask, range, takeBytes };
}

for (const release of ETCD_RELEASES)
  describe(`a large or restricted store: ${release.title}`, () => {
    let url = '';
    beforeEach(async (context) => {
      skipIfMissing(context, release);
      const etcd = await startEtcd(1, ['--bcrypt-cost=4'], release.program);
      ends.push(etcd.stop);
      [url = ''] = etcd.endpoints;
      await memberOf(createRemoteReader([url]));
    });

    it('lists keys without their values, and copies little more than fits', async () => {
      await putKeys(url, numbered('k', 300), { value: 'x'.repeat(10_000) });
      const { reader, member, ask, range, takeBytes } = await attach(url);
      expect((await ask(range)).keys).toHaveLength(300);
      expect(takeBytes()).toBeLessThan(40_000);
      expect(
        await copyKeys(reader, { type: 'copy', member, prefix: new Uint8Array(0) }),
      ).toMatchObject({ copied: 104, count: 300 });
      expect(takeBytes()).toBeLessThan(1_700_000);
    });

    it('reaches every key by paging or scanning, including binary ones', async () => {
      const keys = [
        ...numbered('k/', 5200).map(utf8),
        utf8('zebra'),
        Uint8Array.of(255),
        Uint8Array.of(255, 0),
        Uint8Array.of(255, 255),
      ];
      await putKeys(url, keys);
      const { ask, range } = await attach(url);
      const seen: string[] = [];
      for (let key: Bytes | undefined = ALL.key; key !== undefined;) {
        // The second page ends between two of the binary keys.
        const page = await readPage(ask, { ...range, key, limit: 2601 });
        seen.push(...page.keys.map((kv) => toHex(kv.key)));
        key = page.next;
      }
      expect(seen).toEqual(keys.map(toHex));

      const paused = await scanBatch(ask, range, utf8('ebr'), newScan(ALL.key));
      expect(paused).toMatchObject({ scanned: 5000, remaining: 204, matches: [] });
      const done = await scanBatch(ask, range, utf8('ebr'), paused);
      expect(done).toMatchObject({
        scanned: 5204,
        remaining: 0,
        next: undefined,
        matches: [{ key: utf8('zebra') }],
      });
    });

    it('refreshes a page of a large range within its own bounds', async () => {
      await putKeys(url, numbered('k/', 2100));
      const { ask, range, sent } = await attach(url);
      const first = await readPage(ask, range);
      await putKeys(url, ['a']);
      sent.length = 0;
      const again = await readPage(ask, range, first);
      expect(sent).toMatchObject([
        { body: { range_end: btoa('k/00500'), keys_only: true, limit: '501' } },
      ]);
      expect(names(again.keys)).toEqual(['a', ...numbered('k/', 499)]);
      expect(again).toMatchObject({
        next: utf8('k/00499'),
        count: 2100,
        countedAt: first.revision,
        readAt: first.revision + 1,
      });
    });

    it('shows a restricted user the keys, changes and leases that they may read', async () => {
      await post(url, 'lease/grant', { ID: '1', TTL: '600' });
      await putKeys(url, ['secret'], { lease: '1' });
      await putKeys(url, ['app/1', 'app/2', 'one', 'one-more', 'written/1', 'zone/1', 'zone/2']);
      const user = await addRestrictedUser(url, [
        ['READ', 'zone/', '\0'],
        ['READWRITE', 'app/', 'app0'],
        ['READ', 'app/2', 'b'],
        ['READ', 'one', ''],
        ['WRITE', 'written/', 'written0'],
      ]);
      const { reader, member, ask, range, sent } = await attach(url, user);
      const readable = ['app/1', 'app/2', 'one', 'zone/1', 'zone/2'];
      expect(names((await ask(range)).keys)).toEqual(readable);
      sent.length = 0;
      const page = await readPage(ask, { ...range, limit: 2 });
      expect(page).toMatchObject({ count: 5, next: utf8('one') });
      expect(page.readable).toHaveLength(4);
      expect(sent.filter(({ path }) => path.includes('auth'))).toEqual([]);
      expect((await ask({ ...range, key: utf8('s'), rangeEnd: utf8('t') })).error).toBe(
        'etcdserver: permission denied',
      );

      expect(
        await copyKeys(reader, { type: 'copy', member, prefix: new Uint8Array(0) }),
      ).toMatchObject({ copied: 5, count: 5 });
      const { changes, error } = await ask({
        type: 'changes',
        member,
        ...ALL,
        before: 0,
        limit: 100,
      });
      expect(error).toBeUndefined();
      expect(names(changes).toSorted()).toEqual(readable);
      expect((await ask({ type: 'leases', member })).leases).toMatchObject([{ id: '1', ttl: 600 }]);
    });

    it('finds the ranges of a user who is identified by a certificate', async (context) => {
      skipIfMissing(context, OPENSSL);
      const { folder, ca, cert, key } = makeCertificates('app');
      ends.push(() => cleanUp(folder));
      const flags = [
        `--cert-file=${cert}`,
        `--key-file=${key}`,
        '--client-cert-auth',
        `--trusted-ca-file=${ca}`,
        '--bcrypt-cost=4',
      ];
      const etcd = await startEtcd(1, flags, release.program);
      ends.push(etcd.stop);
      const access = { ca: readFileSync(ca), cert: readFileSync(cert), key: readFileSync(key) };
      const reader = createRemoteReader(etcd.endpoints, access, undefined, true);
      const member = await memberOf(reader);
      const users = ['root', 'app'].flatMap((name) => [
        `user add ${name}:p`,
        `role add ${name}`,
        `user grant-role ${name} ${name}`,
      ]);
      for (const words of [
        'put a 1',
        'put b 2',
        ...users,
        'role grant-permission app read b',
        'auth enable',
      ])
        await runLine(reader, {
          type: 'line',
          line: `etcdctl --endpoints=${new URL(etcd.endpoints[0] ?? '').host} ${words}`,
          agreed: true,
        });
      const found = await readData(reader, {
        type: 'range',
        member,
        ...ALL,
        revision: 0,
        limit: 10,
      });
      expect(found).toMatchObject({ error: undefined, keys: [{ key: utf8('b') }] });
    });

    it('reports no changes for a quiet range over the JSON gateway', async () => {
      await putKeys(url, ['a']);
      const reader = new RemoteClusterReader([url], (question) => askOverHttp(question, {}));
      const query = {
        type: 'changes',
        member: await memberOf(reader),
        key: utf8('x'),
        rangeEnd: utf8('y'),
        before: 0,
        limit: 9,
      } as const;
      expect(await readData(reader, query)).toMatchObject({ error: undefined, changes: [] });
    });

    it('reports no changes for a quiet range if etcd notices the deadline first', async () => {
      await putKeys(url, ['a']);
      const { member, ask } = await attach(url);
      // The client's own deadline timer never fires, so the status comes from etcd.
      vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
      ends.push(() => vi.useRealTimers());
      const quiet = { key: utf8('x'), rangeEnd: utf8('y') };
      expect(await ask({ type: 'changes', member, ...quiet, before: 0, limit: 9 })).toMatchObject({
        error: undefined,
        changes: [],
      });
    });

    it('narrows the list when a permission is revoked', async () => {
      await putKeys(url, ['a', 'b']);
      const user = await addRestrictedUser(url, [
        ['READ', 'a', ''],
        ['READ', 'b', ''],
      ]);
      const { ask, range } = await attach(url, user);
      expect(names((await ask(range)).keys)).toEqual(['a', 'b']);
      const { token } = await post(url, 'auth/authenticate', {
        name: 'root',
        password: user.password,
      });
      await post(url, 'auth/role/revoke', { role: user.name, key: btoa('a') }, token);
      expect(names((await ask(range)).keys)).toEqual(['b']);
    });

    it('reads only the requested revisions, and reports that their changes were cut', async () => {
      await putKeys(url, numbered('k', 256));
      const { member, ask } = await attach(url);
      const query = { type: 'changes', member, ...ALL, before: 0, from: 3 } as const;
      expect((await ask({ ...query, limit: 1000 })).changes).toHaveLength(128);
      expect(await ask({ ...query, limit: 10 })).toMatchObject({
        more: true,
        changes: { length: 10 },
      });
    });

    it('pages through roles', async () => {
      await Promise.all(numbered('r', 101).map((name) => post(url, 'auth/role/add', { name })));
      const { member, ask } = await attach(url);
      expect(await ask({ type: 'auth', member })).toMatchObject({
        next: 100,
        roles: { length: 100 },
      });
      expect(await ask({ type: 'auth', member, offset: 100 })).toMatchObject({
        next: undefined,
        roles: [{ name: 'r00100' }],
      });
    });

    it('pages through leases, and reads a long list of keys only on request', async () => {
      await Promise.all(
        Array.from({ length: 60 }, (_, i) =>
          post(url, 'lease/grant', { ID: String(i + 1), TTL: String(600 - i) }),
        ),
      );
      await putKeys(url, numbered('k', 2000), { lease: '1' });
      const { member, ask, takeBytes } = await attach(url);
      const query = { type: 'leases', member, asked: 1 } as const;
      const first = await ask(query);
      expect(first).toMatchObject({ count: 60, next: 50, isCached: true });
      expect(first.leases[0]).toMatchObject({ id: '1', keyCount: 2000, keys: { length: 50 } });
      const bytes = takeBytes();
      await putKeys(url, ['another'], { lease: '1' });
      expect((await ask(query)).leases[0]?.keyCount).toBe(2000);
      expect(takeBytes()).toBeLessThan(bytes - 20_000);
      expect((await ask({ ...query, asked: 2 })).leases[0]?.keyCount).toBe(2001);
      const second = await ask({ ...query, offset: 50 });
      expect(second.next).toBeUndefined();
      expect(new Set([...first.leases, ...second.leases].map(({ id }) => id)).size).toBe(60);
    });
  });
