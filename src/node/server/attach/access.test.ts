import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

import { readArguments } from '#node/cli/playground/arguments.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { readData } from '#runtime/remote/read-data.ts';
import type { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';
import { runLine } from '#runtime/remote/run-line.ts';
import { readAccess } from '#node/server/attach/access.ts';
import { createRemoteReader } from '#node/server/attach/gateway.ts';
import { makeCertificates, OPENSSL } from '#node/server/testing/certificates.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { startEtcd } from '#node/server/testing/real-etcd.ts';
import { skipIfMissing } from '#base/testing/skip.ts';

const ALL = Uint8Array.of(0);
const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).toReversed()) await end();
});

/** Waits for the member to become leader and returns its ID. */
async function leader(reader: RemoteClusterReader): Promise<string> {
  for (;;) {
    const { members } = await reader.look();
    if ((members[0]?.status?.leader ?? '') !== '') return members[0]?.id ?? '';
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

describe('access flags', () => {
  it("accepts etcdctl's certificate and user flags", () => {
    expect(
      readArguments([
        '--attach',
        'a:1',
        '--cacert',
        'x',
        '--cert=y',
        '--key=z',
        '--user',
        'root:p:q',
      ]),
    ).toMatchObject({
      access: { cacert: 'x', cert: 'y', key: 'z', user: 'root', password: 'p:q' },
    });
  });

  it('reads the ETCDCTL_ variables, but only for --attach', () => {
    const env = {
      ETCDCTL_CACERT: 'x',
      ETCDCTL_CERT: 'y',
      ETCDCTL_KEY: 'z',
      ETCDCTL_USER: 'root:p',
      ETCDCTL_PASSWORD: '',
    };
    expect(readArguments(['--attach', 'a:1', '--cacert', 'x'], env)).toMatchObject({
      attach: ['https://a:1'],
      access: { cacert: 'x', cert: 'y', key: 'z', user: 'root', password: 'p' },
    });
    expect(
      readArguments(['--attach', 'a:1'], { ETCDCTL_INSECURE_TRANSPORT: 'false' }),
    ).toMatchObject({ attach: ['https://a:1'] });
    expect(readArguments([], env)).toEqual(readArguments([]));
    expect(readArguments(['--attach', 'a:1', '--cacert', 'other'], env)).toMatchObject({
      message: expect.stringContaining('--cacert conflicts with ETCDCTL_CACERT'),
    });
  });

  it('keeps a colon in the user name if the password is given separately', () => {
    const expected = { access: { user: 'a:b', password: 'p' } };
    expect(
      readArguments(['--attach', 'a:1', '--user', 'a:b'], { ETCDCTL_PASSWORD: 'p' }),
    ).toMatchObject(expected);
    expect(readArguments(['--attach', 'a:1', '--user', 'a:b', '--password', 'p'])).toMatchObject(
      expected,
    );
  });

  it('uses the first scheme of the list for endpoints that have none', () => {
    expect(readArguments(['--attach', 'a:1,HTTPS://b:2,c:3'])).toMatchObject({
      attach: ['https://a:1', 'https://b:2', 'https://c:3'],
    });
  });

  it.each([[['--cacert', 'x']], [['--cert', 'y', '--key', 'z']]])(
    'never connects without TLS when given %j',
    (flags) => {
      expect(readArguments(['--attach', 'a:1,https://b:2', ...flags])).toMatchObject({
        attach: ['https://a:1', 'https://b:2'],
      });
      expect(readArguments(['--attach', 'a:1,HTTP://b:2', ...flags])).toMatchObject({
        type: 'error',
        message: expect.stringContaining('"HTTP://b:2" is unencrypted'),
      });
    },
  );

  it.each([
    [['--user', 'root'], '--user needs --attach'],
    [['--attach', 'a:1', '--cert', 'x'], '--cert and --key must be used together'],
    [['--attach', 'a:1', '--cacert', ''], '--cacert must not be empty'],
    [['--attach', 'a:1', '--password', 'p'], '--password needs --user'],
    [
      ['--attach', 'a:1', '--user', 'root'],
      '--user needs a name and a password. Set ETCDCTL_PASSWORD, or use NAME:PASSWORD.',
    ],
    [
      ['--attach', 'a:1', '--user', ':p'],
      '--user needs a name and a password. Set ETCDCTL_PASSWORD, or use NAME:PASSWORD.',
    ],
    [['--headless', '--cacert', 'x'], '--cacert cannot be used with --headless'],
  ])('rejects %j with an explanation', (args, message) => {
    expect(readArguments(args)).toMatchObject({ type: 'error', message });
  });
});

it.each([
  [{ ca: 'not a certificate', cert: '', key: '' }, 'contains no certificate'],
  [{ ca: '\n', cert: '', key: '' }, 'contains no certificate'],
  [{ ca: '', cert: 'a certificate', key: '' }, 'must be given together'],
  [{ ca: '', cert: '', key: 'a key' }, 'must be given together'],
])('rejects TLS files that Node would ignore: %j', (files, message) => {
  expect(() => readAccess(files)).toThrow(message);
});

for (const release of ETCD_RELEASES)
  describe(`cluster with authentication: ${release.title}`, () => {
    beforeEach((context) => skipIfMissing(context, release));

    it('is readable with credentials, even if authentication is enabled later', async () => {
      const etcd = await startEtcd(1, [], release.program);
      ends.push(etcd.stop);
      const reader = createRemoteReader(etcd.endpoints, {}, { name: 'root', password: 'p' });
      const member = await leader(reader);
      const keys = (from: RemoteClusterReader) =>
        readData(from, { type: 'range', member, key: ALL, rangeEnd: ALL, revision: 0, limit: 10 });
      expect((await keys(reader)).error).toBeUndefined();
      for (const [path, body] of [
        ['user/add', { name: 'root', password: 'p' }],
        ['role/add', { name: 'root' }],
        ['user/grant', { user: 'root', role: 'root' }],
        ['enable', {}],
      ] as const)
        await fetch(`${etcd.endpoints[0]}/v3/auth/${path}`, {
          method: 'POST',
          body: JSON.stringify(body),
        });
      expect((await keys(reader)).error).toBeUndefined();
      expect((await reader.look()).members[0]?.name).toBe('real-1');

      const wrong = createRemoteReader(etcd.endpoints, {}, { name: 'root', password: 'x' });
      expect((await wrong.look()).endpoints[0]?.trouble).toEqual({
        kind: 'said',
        detail: 'etcdserver: authentication failed, invalid user ID or password',
      });
    });
  });

for (const release of ETCD_RELEASES)
  describe(`cluster with TLS: ${release.title}`, () => {
    beforeEach((context) => skipIfMissing(context, release, OPENSSL));

    it('is readable with a CA and client certificate, and reports missing TLS settings', async () => {
      const { folder, ...files } = makeCertificates();
      ends.push(() => cleanUp(folder));
      const etcd = await startEtcd(
        1,
        [
          `--cert-file=${files.cert}`,
          `--key-file=${files.key}`,
          '--client-cert-auth',
          `--trusted-ca-file=${files.ca}`,
        ],
        release.program,
      );
      ends.push(etcd.stop);
      const [ca, cert, key] = [files.ca, files.cert, files.key].map((file) => readFileSync(file));
      const reader = createRemoteReader(etcd.endpoints, { ca, cert, key });
      const member = await leader(reader);
      const found = await readData(reader, {
        type: 'range',
        member,
        key: ALL,
        rangeEnd: ALL,
        revision: 0,
        limit: 10,
      });
      expect(found).toMatchObject({ error: undefined, revision: 1 });
      const writer = createRemoteReader(etcd.endpoints, { ca, cert, key }, undefined, true);
      const line = `etcdctl --endpoints=${etcd.endpoints[0]?.replace('https://', '')} put a b`;
      expect(await runLine(writer, { type: 'line', line, agreed: true })).toMatchObject({
        code: 0,
        printed: [{ text: 'OK\n' }],
      });
      const trouble = async (urls: readonly string[], access: object) =>
        (await createRemoteReader(urls, access).look()).endpoints[0]?.trouble?.kind;
      expect(await trouble(etcd.endpoints, {})).toBe('not-trusted');
      expect(await trouble(etcd.endpoints, { ca })).toBe('wants-certificate');
      const byName = etcd.endpoints.map((url) => url.replace('127.0.0.1', 'localhost'));
      expect(await trouble(byName, { ca, cert, key })).toBe('wrong-name');
      const other = makeCertificates();
      ends.push(() => cleanUp(other.folder));
      expect(
        await trouble(etcd.endpoints, {
          ca,
          cert: readFileSync(other.cert),
          key: readFileSync(other.key),
        }),
      ).toBe('rejects-certificate');
      expect(
        await trouble(
          etcd.endpoints.map((url) => url.replace('https', 'http')),
          {},
        ),
      ).toBe('wants-tls');
    });
  });
