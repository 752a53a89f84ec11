/**
 * Tests what clients see when a member stops. The expected values come from etcd 3.5.16, and from
 * 3.4.16 built with upstream's libraries.
 */

import { once } from 'node:events';
import { request as requestPlain, type IncomingMessage } from 'node:http';
import { request as requestSecure } from 'node:https';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';

import type { EtcdVersion } from '#base/etcd-version.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import { WatchCreateRequest } from '#etcd/api/gen/rpc.ts';
import { LockService, MaintenanceService, WatchService } from '#etcd/api/rpc.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';
import { testCluster } from '#node/server/testing/test-cluster.ts';
import { loadTls } from '#node/server/tls/load.ts';

const LOCK = btoa('lock');
const BROKEN = 'a broken connection';

function post(url: string, path: string, body: object): Promise<IncomingMessage> {
  const request = url.startsWith('https') ? requestSecure : requestPlain;
  const options = { method: 'POST', agent: false, rejectUnauthorized: false };
  return new Promise((resolve, reject) => {
    request(`${url}/v3/${path}`, options, resolve).on('error', reject).end(JSON.stringify(body));
  });
}

/** Returns the status and the last line of a response. */
const endingOf = (response: Promise<IncomingMessage>): Promise<string> =>
  response
    .then(async (open) => `${open.statusCode} ${(await text(open)).trimEnd().split('\n').at(-1)}`)
    .catch(() => BROKEN);

/** Opens one call of each kind on the leader, and returns how they end after `stop`. */
async function observe(isSecure: boolean, stop: string, profile: EtcdVersion = '3.5') {
  const tls = isSecure ? loadTls({ autoTls: true }) : undefined;
  const cluster = await testCluster('play ready', { profile }, { tls, fast: true });
  onTestFinished(async () => {
    await cluster.stop();
  });
  const leader = await cluster.control.leader();
  const { members } = await cluster.control.status();
  const url = members.find(({ name }) => name === leader)?.endpoint ?? '';
  const call = async (path: string, body: object) => await text(await post(url, path, body));
  for (const ID of [1, 2, 3]) await call('lease/grant', { ID, TTL: 86_400 });
  await call('lock/lock', { name: LOCK, lease: 1 });

  const [idle, busy] = [new GrpcClient(url), new GrpcClient(url)];
  const goAway = new Promise((resolve) => idle.session.on('goaway', resolve).on('close', resolve));
  await idle.ask(MaintenanceService.Status, {});
  const watch = busy.open(WatchService.Watch);
  const value = { ...WatchCreateRequest.decode(EMPTY_BYTES), key: utf8('a') };
  watch.send({ requestUnion: { type: 'createRequest', value } });
  await watch.until(1);
  const lock = busy.open(LockService.Lock);
  lock.send({ name: utf8('lock'), lease: 2n });
  lock.stream.end();
  let lockStatus: number | undefined;
  lock.stream.on('response', (headers) => (lockStatus = headers[':status']));
  const gatewayWatch = post(url, 'watch', { create_request: { key: 'YQ==' } });
  const endings = [gatewayWatch, post(url, 'lock/lock', { name: LOCK, lease: 3 })].map(endingOf);
  await gatewayWatch;
  const waiters = { key: LOCK, range_end: btoa('locl'), count_only: true };
  while (!(await call('kv/range', waiters)).includes('"count":"3"'));
  const silent = connect(Number(new URL(url).port), '127.0.0.1').on('error', () => undefined);
  await once(silent.resume(), 'connect');
  const silentClosed = new Promise((resolve) => silent.on('close', resolve));

  for (const line of stop.split('; ')) await cluster.control.play(line.replace('NAME', leader));
  await Promise.all([lock.ended, silentClosed]);
  const [stream, unary] = await Promise.all(endings);
  const grpc = { goAway: await goAway, lockStatus, watchStatus: (await watch.ended).status };
  return { url, grpc, watchReset: watch.stream.rstCode, gateway: { stream, unary } };
}

const CLOSED = { goAway: undefined, lockStatus: undefined, watchStatus: -1 };
/** The calls end without a gRPC status. */
const GONE_AWAY = { goAway: 0, lockStatus: 200, watchStatus: -1 };
const EOF = 'error reading from server: EOF';
const NO_TRAILERS = 'server closed the stream without sending trailers';

describe('SIGTERM', () => {
  it('closes plain gRPC connections, and fails gateway calls with Unavailable', async () => {
    const { grpc, gateway } = await observe(false, 'kill NAME --term');
    expect(grpc).toEqual(CLOSED);
    expect(gateway).toEqual({
      stream: `200 {"error":{"grpc_code":14,"http_code":503,"message":"${EOF}","http_status":"Service Unavailable"}}`,
      unary: `503 {"error":"${EOF}","code":14,"message":"${EOF}"}`,
    });
  });

  it('ends calls without a status and sends GOAWAY over TLS', async () => {
    const { grpc, watchReset, gateway } = await observe(true, 'kill NAME --term', '3.6');
    expect(grpc).toEqual(GONE_AWAY);
    expect(watchReset).toBe(0);
    expect(gateway).toEqual({
      stream: `200 {"error":{"code":13,"message":"${NO_TRAILERS}"}}`,
      unary: '500 {"code":2,"message":"malformed header: missing HTTP content-type"}',
    });
  });

  it('is how an upgrade stops the old release, and the new one serves at once', async () => {
    const { url, gateway } = await observe(false, 'restart NAME --etcd 3.5', '3.4.23');
    const closing = 'transport is closing';
    expect(gateway.unary).toBe(`503 {"error":"${closing}","message":"${closing}","code":14}`);
    expect(await endingOf(post(url, 'maintenance/status', {}))).toContain('"version":"3.5');
  });

  it('does not reach a client behind a cut link', async () => {
    const { grpc } = await observe(true, 'link NAME > tester-1 --cut; kill NAME --term');
    expect(grpc.goAway).toBeUndefined();
  });
});

it('SIGKILL breaks every connection', async () => {
  const { grpc, gateway } = await observe(true, 'kill NAME');
  expect(grpc).toEqual(CLOSED);
  expect(gateway).toEqual({ stream: BROKEN, unary: BROKEN });
});
