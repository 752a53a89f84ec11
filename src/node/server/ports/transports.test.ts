/** The expected values come from etcd 3.4.23 and 3.5.16. */

import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { connect } from 'node:tls';
import { expect, it, onTestFinished } from 'vitest';

import { elementAt } from '#base/assert.ts';
import { utf8 } from '#base/bytes.ts';
import { PutRequest } from '#etcd/api/gen/rpc.ts';
import { KVService, MaintenanceService, WatchService } from '#etcd/api/rpc.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';
import { testCluster } from '#node/server/testing/test-cluster.ts';
import { loadTls, type ServerTls } from '#node/server/tls/load.ts';

async function start(scenario: string, tls?: ServerTls) {
  const cluster = await testCluster(`${scenario}\nplay ready`, { nodes: 1 }, { tls, fast: true });
  onTestFinished(async () => {
    await cluster.stop();
  });
  const url = elementAt(cluster.endpoints, 0);
  return { control: cluster.control, url, client: new GrpcClient(url) };
}

it("limits requests by the member's current --max-request-bytes", async () => {
  const { control, url } = await start('play new --max-request-bytes 1000');
  await control.play('kill all');
  await control.play('start default --max-request-bytes 700000');
  const client = new GrpcClient(url);
  const request = PutRequest.create({ key: utf8('a'), value: new Uint8Array(600_000) });
  expect((await client.ask(KVService.Put, request)).status).toBe(0);
  await control.reset();
  expect((await client.ask(KVService.Put, request)).text).toContain('vs. 525288');
});

it('prefers HTTP/2 over TLS, and does not limit its pings', async () => {
  const { url, client } = await start('', loadTls({ autoTls: true }));
  const options = { rejectUnauthorized: false, ALPNProtocols: ['http/1.1', 'h2'] };
  const socket = connect(Number(new URL(url).port), '127.0.0.1', options);
  await once(socket, 'secureConnect');
  expect(socket.alpnProtocol).toBe('h2');
  socket.destroy();

  await client.ask(MaintenanceService.Status, {});
  client.open(WatchService.Watch);
  for (let i = 0; i < 6; i++) await new Promise((resolve) => client.session.ping(resolve));
  expect((await client.ask(MaintenanceService.Status, {})).status).toBe(0);
});

it('serves the HTTP endpoints and the gateway over HTTP/2 with TLS', async () => {
  const { control, client } = await start('', loadTls({ autoTls: true }));
  const get = (path: string, method = 'GET') =>
    client.session.request({ ':method': method, ':path': path });
  const post = (path: string, body: object) => get(path, 'POST').end(JSON.stringify(body));
  expect(await text(get('/health'))).toContain('"health":"true"');
  expect(await text(get('/metrics'))).toContain('process_cpu_seconds_total');
  expect(await text(get('/version', 'HEAD'))).toBe('');
  expect((await once(post('/v3/kv/put', {}), 'response'))[0]).toMatchObject({ ':status': 400 });

  const [key, value] = [btoa('a'), btoa('larger than the window'.repeat(4000))];
  const broken = post('/v3/watch', { create_request: { key } });
  await once(broken, 'response');
  await Promise.all([expect(text(broken)).rejects.toThrow('INTERNAL_ERROR'), control.reset()]);

  const watch = post('/v3/watch', { create_request: { key } });
  await once(watch, 'response');
  const lines = text(watch);
  await text(post('/v3/kv/put', { key, value }));
  expect(await text(post('/v3/kv/range', { key }))).toContain(value);
  await control.play('kill all --term');
  expect(await lines).toContain(value);
  expect(await lines).toContain('server closed the stream without sending trailers');
});
