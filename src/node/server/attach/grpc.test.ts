import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer as createHttp2Server } from 'node:http2';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';

import { KVService } from '#etcd/api/rpc.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import type { RemoteClusterView } from '#protocol/remote.ts';
import { RESPONSE_BYTES_MAX } from '#runtime/remote/gateway.ts';
import { readData } from '#runtime/remote/read-data.ts';
import { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';
import { runLine } from '#runtime/remote/run-line.ts';
import { createNodeGatewayClient, createRemoteReader } from '#node/server/attach/gateway.ts';
import { askOverHttp } from '#node/server/attach/http.ts';
import { makeCertificates, OPENSSL } from '#node/server/testing/certificates.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { startEtcd } from '#node/server/testing/real-etcd.ts';

const ALL = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), limit: 10 };
const PUT = { path: '/v3/kv/put', body: {}, token: undefined, millis: 60_000 };
const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  vi.unstubAllEnvs();
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
});

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  cleanups.push(() => server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`; // it listens on a port
}

async function lookUntil(
  reader: RemoteClusterReader,
  holds: (cluster: RemoteClusterView) => boolean,
): Promise<RemoteClusterView> {
  for (;;) {
    const cluster = await reader.look();
    if (holds(cluster)) return cluster;
    await sleep(50);
  }
}

const hasLeader = ({ members }: RemoteClusterView): boolean =>
  members.some(({ status }) => (status?.leader ?? '') !== '');
const firstMember = async (reader: RemoteClusterReader): Promise<string> =>
  (await lookUntil(reader, hasLeader)).members[0]?.id ?? '';

async function etcdctl(reader: RemoteClusterReader, url: string, words: string): Promise<string> {
  const { printed } = await runLine(reader, {
    type: 'line',
    line: `etcdctl --endpoints=${new URL(url).host} ${words}`,
    agreed: true,
  });
  return printed.map(({ text }) => text).join('');
}

async function enableAuth(reader: RemoteClusterReader, url: string): Promise<void> {
  for (const words of ['user add root:p', 'role add root', 'user grant-role root root'])
    await etcdctl(reader, url, words);
  expect(await etcdctl(reader, url, 'auth enable')).toBe('Authentication Enabled\n');
}

it.each(['http', 'https'])('closes its socket when an %s handshake times out', async (scheme) => {
  const server = createServer();
  const url = `${scheme}://${await listen(server)}`;
  const closed = new Promise((resolve) =>
    server.on('connection', (socket: Socket) => socket.resume().on('close', resolve)),
  );
  expect(await createNodeGatewayClient()({ ...PUT, url, millis: 2500 })).toMatchObject({
    kind: 'silent',
  });
  await closed;
});

it('does not resend a write when the connection drops', async () => {
  let connections = 0;
  const server = createHttp2Server()
    .on('connection', () => connections++)
    .on('stream', (stream) => stream.session?.destroy());
  expect(
    await createNodeGatewayClient()({ ...PUT, url: `http://${await listen(server)}` }),
  ).toMatchObject({
    kind: 'failed',
  });
  expect(connections).toBe(1);
});

it('receives more than the default 4 MiB, and reports a response above its own limit', async () => {
  const { response: codec } = KVService.Put;
  const prevKv = {
    key: ALL.key,
    value: new Uint8Array(5_000_000),
    createRevision: 1n,
    modRevision: 1n,
    version: 1n,
    lease: 0n,
  };
  const message = codec.encode(codec.create({ prevKv })).finish();
  let announced = message.length;
  const server = createHttp2Server((_request, response) => {
    const prefix = Buffer.alloc(5);
    prefix.writeUInt32BE(announced, 1);
    response
      .writeHead(200, { 'content-type': 'application/grpc' })
      .addTrailers({ 'grpc-status': '0' });
    response.end(Buffer.concat([prefix, message]));
  });
  const url = `http://${await listen(server)}`;
  const answer = await createNodeGatewayClient()({ ...PUT, url });
  expect(answer.type === 'ok' && answer.text.length).toBeGreaterThan(message.length);
  announced = RESPONSE_BYTES_MAX + 1;
  expect(await createNodeGatewayClient()({ ...PUT, url })).toMatchObject({ kind: 'too-large' });
});

for (const release of ETCD_RELEASES)
  describe(`gRPC: ${release.title}`, () => {
    beforeEach((context) => skipIfMissing(context, release, OPENSSL));

    it('reads, watches and writes without the JSON gateway, and ignores proxy variables', async () => {
      let proxied = 0;
      const proxy = createServer((socket) => socket.destroy()).on('connection', () => proxied++);
      vi.stubEnv('grpc_proxy', `http://${await listen(proxy)}`);
      vi.stubEnv('no_grpc_proxy', 'none');
      const etcd = await startEtcd(1, ['--enable-grpc-gateway=false'], release.program);
      cleanups.push(etcd.stop);
      const [url = ''] = etcd.endpoints;
      const reader = createRemoteReader([url], {}, undefined, true);
      const member = await firstMember(reader);
      expect(await etcdctl(reader, url, 'put a 1')).toBe('OK\n');
      expect(await readData(reader, { type: 'changes', member, ...ALL, before: 0 })).toMatchObject({
        changes: [{ modRevision: 2 }],
      });
      const lease = /lease (\w+) granted/.exec(await etcdctl(reader, url, 'lease grant 60'))?.[1];
      expect(await etcdctl(reader, url, `lease keep-alive --once ${lease}`)).toContain(
        'keepalived with TTL(60)',
      );
      expect(await readData(reader, { type: 'auth', member })).toMatchObject({
        error: undefined,
        enabled: false,
      });
      expect(proxied).toBe(0);
    });

    it('authenticates by common name, which the JSON gateway rejects', async () => {
      const { folder, ...files } = makeCertificates('root');
      cleanups.push(() => cleanUp(folder));
      const flags = [
        `--cert-file=${files.cert}`,
        `--key-file=${files.key}`,
        '--client-cert-auth',
        `--trusted-ca-file=${files.ca}`,
      ];
      const etcd = await startEtcd(1, flags, release.program);
      cleanups.push(etcd.stop);
      const [url = ''] = etcd.endpoints;
      const access = {
        ca: readFileSync(files.ca),
        cert: readFileSync(files.cert),
        key: readFileSync(files.key),
      };
      const reader = createRemoteReader([url], access, undefined, true);
      const member = await firstMember(reader);
      await enableAuth(reader, url);
      expect(await etcdctl(reader, url, 'put a 1')).toBe('OK\n');
      expect(await readData(reader, { type: 'range', member, ...ALL, revision: 0 })).toMatchObject({
        error: undefined,
        count: 1,
      });
      expect(await readData(reader, { type: 'changes', member, ...ALL, before: 0 })).toMatchObject({
        changes: [{ modRevision: 2 }],
      });
      expect(await readData(reader, { type: 'watchers' })).toMatchObject({ counts: [{ member }] });

      const overHttp = new RemoteClusterReader([url], (question) => askOverHttp(question, access));
      expect((await overHttp.look()).endpoints[0]?.trouble?.kind).toBe('common-name');
    });

    it('shows the surviving member when there is no quorum to sign in', async () => {
      const etcd = await startEtcd(2, [], release.program);
      cleanups.push(etcd.stop);
      const [url = ''] = etcd.endpoints;
      const user = { name: 'root', password: 'p' };
      const signedIn = createRemoteReader([url], {}, user, true);
      const member = await firstMember(signedIn);
      await enableAuth(signedIn, url);
      expect(await etcdctl(signedIn, url, 'put a 1')).toBe('OK\n');
      await etcd.kill(1);
      expect(
        (await lookUntil(signedIn, (cluster) => !hasLeader(cluster))).isSignInBlocked,
      ).toBeUndefined();
      expect(
        await readData(signedIn, { type: 'range', member, ...ALL, revision: 0 }),
      ).toMatchObject({ error: undefined, count: 1 });

      expect(await createRemoteReader(etcd.endpoints, {}, user).look()).toMatchObject({
        isSignInBlocked: true,
        members: [
          { name: 'real-1', status: { leader: '', quota: 2_147_483_648 } },
          { name: 'real-2', status: undefined },
        ],
        endpoints: [{ trouble: undefined }, { trouble: { kind: 'refused' } }],
      });
    });
  });
