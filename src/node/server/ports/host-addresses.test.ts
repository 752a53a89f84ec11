import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';

import { ClusterService } from '#etcd/api/rpc.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { HeadlessCluster } from '#node/server/headless.ts';
import { freeClientPort } from '#node/server/ports/free-ports.ts';
import { ETCDCTL_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';

/**
 * Ends with a cluster of two, one of them added later, and a separate cluster that was started by
 * hand.
 */
const SCENARIO = `play new --nodes 3
play new --nodes 1 --seed 7 --enable-v2 --client-port 3379
play until leader
etcdctl put url http://localhost:3379
etcdctl member add etcd-2 --peer-urls=http://127.0.0.1:2480
play start etcd-2
&alone etcd --name alone --listen-client-urls http://0.0.0.0:7001 --advertise-client-urls http://10.0.0.7:7001 --listen-peer-urls http://127.0.0.1:7002
until etcdctl --endpoints=127.0.0.1:7001 put a b && etcdctl member list | grep 'started, etcd-2'; do sleep 0.2; done
`;

let first = 0;
let cluster: HeadlessCluster;
let ended: Promise<unknown>;
const hostUrls = (): readonly string[] => [
  `http://127.0.0.1:${first + 100}`,
  `http://localhost:${first}`,
];

beforeAll(async () => {
  first = await freeClientPort(3);
  cluster = new HeadlessCluster({
    text: SCENARIO,
    cluster: {},
    hostPort: first,
    print: () => undefined,
  });
  await new Promise<void>((resolve, reject) => {
    ended = cluster.play(resolve).then(({ failure }) => reject(new Error(failure?.message)));
  });
  await cluster.ready();
});

afterAll(async () => {
  cluster.stop();
  await ended;
});

const request = async (port: number, path: string, body?: string): Promise<string> =>
  (
    await fetch(
      `http://127.0.0.1:${port}${path}`,
      body === undefined ? {} : { method: 'POST', body },
    )
  ).text();
const urlsIn = (json: string): readonly string[] =>
  (JSON.parse(json) as { members: { clientURLs: string[] }[] }).members
    .flatMap(({ clientURLs }) => clientURLs)
    .toSorted();

it('opens one port for each member, whatever ports the run uses', () => {
  expect(cluster.endpoints).toEqual(
    [first, first + 100, first + 200].map((port) => `http://127.0.0.1:${port}`),
  );
});

it('lists host URLs over gRPC', async () => {
  const client = new GrpcClient(`http://127.0.0.1:${first}`);
  const { messages } = await client.ask(
    ClusterService.MemberList,
    ClusterService.MemberList.request.create(),
  );
  client.close();
  expect(messages[0]?.members.flatMap(({ clientURLs }) => clientURLs).toSorted()).toEqual(
    hostUrls(),
  );
});

it('lists host URLs over the gateway and the v2 API', async () => {
  expect(urlsIn(await request(first, '/v3/cluster/member/list', '{}'))).toEqual(hostUrls());
  expect(urlsIn(await request(first, '/v3beta/cluster/%6dember/list', '{}'))).toEqual(hostUrls());
  expect(urlsIn(await request(first, '/v2/members'))).toEqual(hostUrls());
  expect(await request(first, '/v2/machines')).toBe(hostUrls().join(', '));
});

it('serves a member that was started by hand with an address of another machine', async () => {
  expect(urlsIn(await request(first + 200, '/v3/cluster/member/list', '{}'))).toEqual([
    `http://127.0.0.1:${first + 200}`,
  ]);
});

it('leaves values unchanged', async () => {
  expect(await request(first, '/v3/kv/range', `{"key":"${btoa('url')}"}`)).toContain(
    btoa('http://localhost:3379'),
  );
});

for (const release of ETCDCTL_RELEASES)
  it(`${release.title} reaches every member with --cluster`, async (context) => {
    skipIfMissing(context, release);
    const flags = [`--endpoints=127.0.0.1:${first}`, '--dial-timeout=30s', '--command-timeout=30s'];
    const { stdout } = await promisify(execFile)(release.program, [
      ...flags,
      'endpoint',
      'status',
      '--cluster',
    ]);
    for (const url of hostUrls()) expect(stdout).toContain(`${url},`);
  });
