import { readFileSync, rmSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

import { readArguments } from '#server/arguments.ts';
import { readData } from '#real/read-data.ts';
import type { RealClusterReader } from '#real/real-cluster.ts';
import { runLine } from '#real/run-line.ts';
import { readerFrom } from '#server/attach/gateway.ts';
import { makeCertificates, OPENSSL } from '#server/testing/certificates.ts';
import { ETCD_RELEASES } from '#server/testing/etcd-releases.ts';
import { startEtcd } from '#server/testing/real-etcd.ts';
import { skipIfMissing } from '#kernel/testing/skip.ts';

const ALL = Uint8Array.of(0);
const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).toReversed()) await end();
});

/** The member's id, as soon as it leads. */
async function leader(reader: RealClusterReader): Promise<string> {
  for (;;) {
    const { members } = await reader.look();
    if ((members[0]?.status?.leader ?? '') !== '') return members[0]?.id ?? '';
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

describe('the command line', () => {
  it('names certificates and the user as etcdctl does', () => {
    expect(readArguments(['--attach', 'a:1', '--cacert', 'x', '--cert=y', '--key=z', '--user', 'root:p:q'])).toMatchObject({
      access: { cacert: 'x', cert: 'y', key: 'z', user: 'root:p:q' },
    });
  });

  it.each([[['--cacert', 'x']], [['--cert', 'y', '--key', 'z']]])('never connects without TLS when given %j', (flags) => {
    expect(readArguments(['--attach', 'a:1,https://b:2', ...flags])).toMatchObject({ attach: ['https://a:1', 'https://b:2'] });
    expect(readArguments(['--attach', 'a:1,HTTP://b:2', ...flags])).toMatchObject({
      type: 'error',
      message: expect.stringContaining('"HTTP://b:2" is unencrypted'),
    });
  });

  it.each([
    [['--user', 'root'], '--user needs --attach'],
    [['--attach', 'a:1', '--cert', 'x'], '--cert and --key need each other'],
    [['--headless', '--cacert', 'x'], '--cacert is nothing for --headless'],
  ])('says what is wrong: %j', (args, message) => {
    expect(readArguments(args)).toMatchObject({ type: 'error', message });
  });
});

for (const release of ETCD_RELEASES)
  describe(`a cluster with users: ${release.title}`, () => {
    beforeEach((context) => skipIfMissing(context, release));

    it('is read by who signs in, also when they came later', async () => {
      const etcd = await startEtcd(1, [], release.program);
      ends.push(etcd.stop);
      const reader = readerFrom(etcd.endpoints, {}, { name: 'root', password: 'p' });
      const member = await leader(reader);
      const keys = (from: RealClusterReader) => readData(from, { type: 'range', member, key: ALL, rangeEnd: ALL, revision: 0, limit: 10 });
      expect((await keys(reader)).error).toBeUndefined();
      for (const [path, body] of [
        ['user/add', { name: 'root', password: 'p' }],
        ['role/add', { name: 'root' }],
        ['user/grant', { user: 'root', role: 'root' }],
        ['enable', {}],
      ] as const)
        await fetch(`${etcd.endpoints[0]}/v3/auth/${path}`, { method: 'POST', body: JSON.stringify(body) });
      expect((await keys(reader)).error).toBeUndefined();
      expect((await reader.look()).members[0]?.name).toBe('real-1');

      const wrong = readerFrom(etcd.endpoints, {}, { name: 'root', password: 'x' });
      expect((await wrong.look()).endpoints[0]?.trouble).toEqual({
        kind: 'said',
        detail: 'etcdserver: authentication failed, invalid user ID or password',
      });
    });
  });

for (const release of ETCD_RELEASES)
  describe(`a cluster with TLS: ${release.title}`, () => {
    beforeEach((context) => skipIfMissing(context, release, OPENSSL));

    it('is read with its authority and a certificate, and says what is missing', async () => {
      const { folder, ...files } = makeCertificates();
      ends.push(() => rmSync(folder, { recursive: true }));
      const etcd = await startEtcd(
        1,
        [`--cert-file=${files.cert}`, `--key-file=${files.key}`, '--client-cert-auth', `--trusted-ca-file=${files.ca}`],
        release.program,
      );
      ends.push(etcd.stop);
      const [ca, cert, key] = [files.ca, files.cert, files.key].map((file) => readFileSync(file));
      const reader = readerFrom(etcd.endpoints, { ca, cert, key });
      const member = await leader(reader);
      const found = await readData(reader, { type: 'range', member, key: ALL, rangeEnd: ALL, revision: 0, limit: 10 });
      expect(found).toMatchObject({ error: undefined, revision: 1 });
      const writer = readerFrom(etcd.endpoints, { ca, cert, key }, undefined, true);
      const line = `etcdctl --endpoints=${etcd.endpoints[0]?.replace('https://', '')} put a b`;
      expect(await runLine(writer, { type: 'line', line, agreed: true })).toMatchObject({ code: 0, printed: [{ text: 'OK\n' }] });
      const trouble = async (urls: readonly string[], access: object) =>
        (await readerFrom(urls, access).look()).endpoints[0]?.trouble?.kind;
      expect(await trouble(etcd.endpoints, {})).toBe('not-trusted');
      expect(await trouble(etcd.endpoints, { ca })).toBe('wants-certificate');
      expect(
        await trouble(
          etcd.endpoints.map((url) => url.replace('https', 'http')),
          {},
        ),
      ).toBe('wants-tls');
    });
  });
