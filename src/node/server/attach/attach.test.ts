import { createServer as createPlain, type RequestListener } from 'node:http';
import { createServer, type AddressInfo } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

import { fromUtf8, utf8 } from '#base/bytes.ts';
import {
  ATTACH_PATH,
  ATTACHED_PATH,
  parseWithBytes,
  stringifyWithBytes,
  type AttachResponse,
  type RemoteClusterView,
} from '#protocol/remote.ts';
import { readEndpoints } from '#runtime/remote/endpoints.ts';
import { readArguments } from '#node/cli/playground/arguments.ts';
import { RemoteClusterHandler } from '#node/server/attach/remote-cluster-handler.ts';
import { readData } from '#runtime/remote/read-data.ts';
import type { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';
import { createRemoteReader } from '#node/server/attach/gateway.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { startEtcd } from '#node/server/testing/real-etcd.ts';
import { skipIfMissing } from '#base/testing/skip.ts';

const ALL = Uint8Array.of(0);
const NO_END = new Uint8Array(0);
const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).toReversed()) await end();
});

/** Starts a plain HTTP server that is not etcd. */
async function serve(answer: RequestListener): Promise<string> {
  const server = createPlain(answer);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  ends.push(() => new Promise((resolve) => server.close(resolve)));
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`; // The server listens on TCP.
}

const post = async (url: string, body: unknown): Promise<unknown> =>
  (await fetch(url, { method: 'POST', body: JSON.stringify(body) })).json();
const base64 = (text: string): string => Buffer.from(text).toString('base64');

async function lookUntil(
  reader: RemoteClusterReader,
  holds: (cluster: RemoteClusterView) => boolean,
): Promise<RemoteClusterView> {
  for (;;) {
    const cluster = await reader.look();
    if (holds(cluster)) return cluster;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

describe('endpoints', () => {
  it('parses endpoints like etcdctl', () => {
    expect(
      readArguments(['--attach', 'http://10.0.0.5:2379/, b:2479,b:2479,https://[::1]:1']),
    ).toMatchObject({
      type: 'site',
      attach: ['http://10.0.0.5:2379', 'http://b:2479', 'https://[::1]:1'],
    });
    expect(readArguments(['--attach', 'a:1', '--client-port', '1'])).toMatchObject({
      type: 'site',
      clientPort: 1,
    });
  });

  it.each([
    [['--attach', ''], '"" is not an etcd endpoint'],
    [['--attach', 'http://a:1,ftp://b'], '"ftp://b" is not an etcd endpoint'],
    [['--attach', 'http://a:1/v3'], '"http://a:1/v3" is not an etcd endpoint'],
    [['--attach', 'http://root:secret@a:1'], 'is not an etcd endpoint'],
    [['--attach', 'a:1', '--host', '0.0.0.0'], 'cannot be combined with --host'],
    [['--attach', 'a:1', '--headless'], '--attach cannot be used with --headless'],
  ])('rejects invalid arguments: %j', (args, message) => {
    expect(readArguments(args)).toMatchObject({
      type: 'error',
      message: expect.stringContaining(message),
    });
  });

  it('reports why each endpoint is not a usable etcd', async () => {
    const page = await serve((_request, response) => void response.end('<p>hello'));
    const old = await serve((request, response) => {
      if (request.url === '/version') response.end('{"etcdserver":"3.3.25","etcdcluster":"3.3.0"}');
      else response.writeHead(404).end('404 page not found');
    });
    const peers = await serve((request, response) => {
      if (request.url === '/version')
        response.end('{"etcdserver":"3.10.1","etcdcluster":"3.10.0"}');
      else response.writeHead(404).end('404 page not found');
    });
    const elsewhere = await serve(
      (_request, response) => void response.writeHead(302, { location: `${page}/` }).end(),
    );
    const rude = createServer((socket) => void socket.destroy());
    await new Promise<void>((resolve) => rude.listen(0, '127.0.0.1', resolve));
    const rudePort = (rude.address() as AddressInfo).port; // The server listens on TCP.
    const urls = [
      page,
      old,
      peers,
      elsewhere,
      `http://127.0.0.1:${rudePort}`,
      `https://127.0.0.1:${rudePort}`,
      page.replace('http', 'https'),
    ];
    const { endpoints, members, id } = await createRemoteReader(urls).look();
    await new Promise((resolve) => rude.close(resolve));
    expect(endpoints.map(({ trouble }) => trouble?.kind)).toEqual([
      'not-etcd',
      'too-old',
      'no-gateway',
      'not-etcd',
      'wants-tls',
      'has-no-tls',
      'has-no-tls',
    ]);
    expect([members, id]).toEqual([[], '']);
    const gone = await createRemoteReader([`http://127.0.0.1:${rudePort}`]).look();
    expect(gone.endpoints[0]?.trouble?.kind).toBe('refused');
  });
});

describe('remote cluster API', () => {
  const ask = async (
    url: string,
    headers: Readonly<Record<string, string>>,
    body = '{"type":"look"}',
  ) => {
    const response = await fetch(url, { method: 'POST', headers, body });
    return [response.status, await response.text()] as const;
  };

  it('responds only to same-origin requests with the correct secret', async () => {
    const answers = new RemoteClusterHandler();
    const secret = answers.add(createRemoteReader([]));
    const site = await serve((request, response) => {
      if (!answers.answer(request, response)) response.writeHead(404).end('no');
    });
    const address = `${site}${ATTACHED_PATH}?secret=${secret}`;
    const nothing = { mayWrite: false, id: '', members: [], endpoints: [] };
    expect(await ask(address, { origin: site })).toEqual([200, JSON.stringify(nothing)]);
    expect(await ask(address, { origin: 'http://elsewhere.example' })).toEqual([
      403,
      'only the page served by this server may make this request\n',
    ]);
    expect(await ask(`${site}${ATTACHED_PATH}?secret=${'0'.repeat(32)}`, { origin: site })).toEqual(
      [403, 'the secret does not match the one in the printed address\n'],
    );
    for (const body of [
      '',
      'x',
      '{"type":"put"}',
      '{"type":"range","member":"1","key":"a","rangeEnd":"","limit":1,"revision":0}',
    ])
      expect(await ask(address, { origin: site }, body)).toEqual([400, 'not understood\n']);
    expect(await ask(address, { origin: site }, `"${'x'.repeat(4 * 1024 * 1024)}"`)).toEqual([
      413,
      'the request exceeds the limit of 4 MiB\n',
    ]);
  });

  it("lets a page with the printed URL's secret attach a cluster", async () => {
    const answers = new RemoteClusterHandler({
      secret: 'known',
      readerOf: ({ endpoints }) => createRemoteReader(readEndpoints(endpoints)),
    });
    const site = await serve((request, response) => {
      if (!answers.answer(request, response)) response.writeHead(404).end('no');
    });
    const query = {
      endpoints: 'http://127.0.0.1:1',
      user: '',
      password: '',
      ca: '',
      cert: '',
      key: '',
    };
    const attach = (secret: string, body: object) =>
      ask(`${site}${ATTACH_PATH}?secret=${secret}`, { origin: site }, JSON.stringify(body));
    expect((await attach('other', query))[0]).toBe(403);
    expect(await attach('known', {})).toEqual([400, 'not understood\n']);
    const refused = JSON.parse(
      (await attach('known', { ...query, endpoints: 'ftp://a' }))[1],
    ) as AttachResponse;
    expect(refused).toMatchObject({ type: 'error', problem: 'address' });
    const unencrypted = JSON.parse(
      (await attach('known', { ...query, ca: 'a certificate' }))[1],
    ) as AttachResponse;
    expect(unencrypted).toMatchObject({
      type: 'error',
      problem: 'address',
      detail: expect.stringContaining('is unencrypted'),
    });
    const given = JSON.parse((await attach('known', query))[1]) as AttachResponse;
    if (given.type !== 'ok') throw new Error(given.problem);
    const [status, text] = await ask(`${site}${ATTACHED_PATH}?secret=${given.secret}`, {
      origin: site,
    });
    expect([status, text]).toEqual([200, expect.stringContaining('"kind":"refused"')]);
    // The attach secret does not grant access to an attached cluster.
    expect((await ask(`${site}${ATTACHED_PATH}?secret=known`, { origin: site }))[0]).toBe(403);
  });

  it('round-trips binary data', () => {
    const data = { a: [Uint8Array.of(0, 255)], b: 'c' };
    expect(parseWithBytes(stringifyWithBytes(data))).toEqual(data);
  });
});

for (const release of ETCD_RELEASES)
  describe(`remote cluster: ${release.title}`, () => {
    beforeEach((context) => skipIfMissing(context, release));

    it('reports members and unreachable endpoints without modifying the cluster', async () => {
      const etcd = await startEtcd(3, [], release.program);
      ends.push(etcd.stop);
      const [one = '', two = '', three = ''] = etcd.endpoints;
      const reader = createRemoteReader([one, two]);
      const led = ({ members }: RemoteClusterView): boolean =>
        members.filter(({ status }) => (status?.leader ?? '') !== '').length === 2;
      await lookUntil(reader, led);
      await post(`${one}/v3/kv/put`, { key: base64('a'), value: base64('b') });
      const { members, endpoints } = await lookUntil(
        reader,
        ({ members: all }) => all.filter((each) => each.status?.revision === 2).length === 2,
      );
      expect(members.map(({ name }) => name)).toEqual(['real-1', 'real-2', 'real-3']);
      expect(endpoints.map(({ trouble }) => trouble)).toEqual([undefined, undefined]);
      const member = (name: string) => members.find((each) => each.name === name);
      expect(member('real-1')?.status).toMatchObject({
        version: expect.stringMatching(/^3\./),
        revision: 2,
        quota: 2_147_483_648,
      });
      expect(member('real-1')?.endpoints).toEqual([one]);
      // This member's endpoint was not given, so it is not queried.
      expect(member('real-3')).toMatchObject({
        status: undefined,
        endpoints: [],
        clientUrls: [three],
      });
      const indexes = (cluster: RemoteClusterView) =>
        cluster.members.map(({ status }) => status?.index);
      const before = indexes(await reader.look());
      for (let i = 0; i < 5; i++) await reader.look();
      expect(indexes(await reader.look())).toEqual(before);

      await etcd.kill(1);
      const after = await reader.look();
      expect(after.endpoints[1]).toEqual({
        url: two,
        id: member('real-2')?.id,
        trouble: { kind: 'refused', detail: expect.any(String) },
      });
      expect(after.members.find(({ name }) => name === 'real-2')).toMatchObject({
        status: undefined,
        endpoints: [two],
      });
    });

    it('returns keys and the history of a key', async () => {
      const etcd = await startEtcd(1, [], release.program);
      ends.push(etcd.stop);
      const [url = ''] = etcd.endpoints;
      const reader = createRemoteReader([url]);
      const { members } = await lookUntil(
        reader,
        (cluster) => (cluster.members[0]?.status?.leader ?? '') !== '',
      );
      const member = members[0]?.id ?? '';
      for (const value of ['1', '2', '3'])
        await post(`${url}/v3/kv/put`, { key: base64('é'), value: base64(value) });
      await post(`${url}/v3/kv/put`, { key: 'AP8=', value: base64('x'.repeat(100_000)) });
      const found = await readData(reader, {
        type: 'range',
        member,
        key: ALL,
        rangeEnd: ALL,
        revision: 0,
        limit: 10,
      });
      expect(found).toMatchObject({ type: 'range', error: undefined, revision: 5, count: 2 });
      if (found.type !== 'range') throw new Error(found.type);
      expect(
        found.keys.map(({ key, size, version, modRevision }) => [
          ...key,
          size,
          version,
          modRevision,
        ]),
      ).toEqual([
        [0, 255, 100_000, 1, 5],
        [...utf8('é'), 1, 3, 4],
      ]);
      expect(found.keys[0]?.value.length).toBe(64 * 1024);

      const changes = async (limit: number) => {
        const read = await readData(reader, {
          type: 'changes',
          member,
          key: utf8('é'),
          rangeEnd: NO_END,
          before: 0,
          limit,
        });
        if (read.type !== 'changes') throw new Error(read.type);
        const values = read.changes.map(({ value, before }) => [
          fromUtf8(value),
          before === undefined ? undefined : fromUtf8(before),
        ]);
        return [read.more, values];
      };
      expect(await changes(9)).toEqual([
        false,
        [
          ['3', '2'],
          ['2', '1'],
          ['1', undefined],
        ],
      ]);
      expect(await changes(1)).toEqual([true, [['3', '2']]]);
      await post(`${url}/v3/kv/compaction`, { revision: '3' });
      expect(await changes(9)).toEqual([
        false,
        [
          ['3', '2'],
          ['2', undefined],
        ],
      ]);

      // With authentication enabled, etcd's own error message is passed through.
      for (const [path, body] of [
        ['user/add', { name: 'root', password: 'p' }],
        ['role/add', { name: 'root' }],
        ['user/grant', { user: 'root', role: 'root' }],
        ['enable', {}],
      ] as const)
        await post(`${url}/v3/auth/${path}`, body);
      const refused = await readData(reader, {
        type: 'range',
        member,
        key: ALL,
        rangeEnd: ALL,
        revision: 0,
        limit: 10,
      });
      expect(refused.error).toBe('etcdserver: user name is empty');
      // Newer releases also require authentication for status requests.
      const { members: known, endpoints } = await reader.look();
      expect(known[0]?.name ?? endpoints[0]?.trouble?.detail).toMatch(
        /^real-1$|^etcdserver: user name is empty$/,
      );
    });

    it('reports a learner and an alarm', async () => {
      const etcd = await startEtcd(1, ['--quota-backend-bytes=100000'], release.program);
      ends.push(etcd.stop);
      const [url = ''] = etcd.endpoints;
      const reader = createRemoteReader([url]);
      await lookUntil(reader, (cluster) => (cluster.members[0]?.status?.leader ?? '') !== '');
      // The database only grows when it is flushed, which happens after a delay, so fast writes
      // alone do not fill it.
      const value = base64('x'.repeat(50_000));
      while (
        !JSON.stringify(await post(`${url}/v3/kv/put`, { key: base64('a'), value })).includes(
          'space exceeded',
        )
      )
        await new Promise((resolve) => setTimeout(resolve, 20));
      await post(`${url}/v3/cluster/member/add`, {
        peerURLs: ['http://127.0.0.1:1'],
        isLearner: true,
      });
      const { members } = await lookUntil(reader, ({ members: all }) =>
        all.some(({ alarms }) => alarms.length > 0),
      );
      expect(members.map(({ name, isLearner, alarms }) => [name, isLearner, alarms])).toEqual([
        ['', true, []],
        ['real-1', false, ['NOSPACE']],
      ]);
    });
  });
