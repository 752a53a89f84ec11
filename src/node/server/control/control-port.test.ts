import { once } from 'node:events';
import { mkdtempSync, readFileSync } from 'node:fs';
import { request, type IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { afterAll, describe, expect, it } from 'vitest';

import { cleanUp } from '#node/files/busy-files.mjs';
import { controlActions } from '#node/server/control/actions.ts';
import { openControlPort } from '#node/server/control/control-port.ts';
import { HeadlessCluster } from '#node/server/headless.ts';
import { reservePorts } from '#node/server/ports/reserved-ports.ts';

const folder = mkdtempSync(join(tmpdir(), 'control port-'));
const ports = await reservePorts();
const cluster = new HeadlessCluster({
  text: '',
  cluster: {},
  hostPort: ports.first,
  fast: true,
  print: () => undefined,
});
const ended = cluster.play(() => undefined).then(() => undefined);
const port = await openControlPort(controlActions(cluster, ended));
await cluster.ready();
afterAll(async () => {
  cluster.stop();
  await ended;
  await Promise.all([port.close(), ports.release()]);
  await cleanUp(folder);
});

/** Uses `node:http`, because `fetch` cannot set the Host header. */
async function send(url: string, method: string, body = '', headers = {}) {
  const sent = request(url, { method, headers }).end(body);
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  return { status: response.statusCode, ...((await json(response)) as object) };
}
const post = (name: string, body = '', headers = {}) =>
  send(`${port.url}/${name}`, 'POST', body, headers);
const get = (name: string) => send(`${port.url}/${name}`, 'GET');
const failure = (status: number, error: string) => ({
  status,
  ok: false,
  error: expect.stringContaining(error),
});

describe('the control port', () => {
  it("has a secret of 128 bits, and serves Node's fetch", async () => {
    expect(port.url).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/[0-9a-f]{32}$/);
    const response = await fetch(`${port.url}/play`, { method: 'POST', body: 'play heal\n' });
    expect(await response.json()).toMatchObject({ ok: true });
  });

  it.each([
    [{ origin: 'null' }, 'web pages'],
    [{ 'sec-fetch-site': 'none' }, 'web pages'],
    [{ host: `example.test:${new URL(port.url).port}` }, 'Host header'],
  ])('rejects a request with the header %j, without performing it', async (headers, error) => {
    expect(await post('stop', '', headers)).toEqual(failure(403, error));
    expect(await get('status')).toMatchObject({ ok: true });
  });

  it.each(['', 'x', '0'.repeat(32)])('rejects the secret %j', async (secret) => {
    const url = `${new URL(port.url).origin}/${secret}/status`;
    expect(await send(url, 'GET')).toEqual(failure(403, 'secret'));
  });

  it.each([
    ['constructor', '', 404, 'The endpoints are /status, /leader'],
    ['status', '', 405, 'needs GET'],
    ['kill', '', 400, 'needs a member'],
    ['kill', 'etcd-9', 400, 'etcd-9'],
    ['advance', '60', 400, 'such as 60ms or 60s'],
    ['save', join(folder, 'missing', 'run.play'), 400, 'was not written: ENOENT'],
  ])('explains why it rejects POST /%s %s', async (name, body, status, error) => {
    expect(await post(name, body)).toEqual(failure(status, error));
  });

  it('changes nothing for a GET request', async () => {
    expect(await get('stop')).toEqual(failure(405, 'needs POST'));
  });

  it('accepts a body of 64 KiB, and no more', async () => {
    expect(await post('advance', '1s'.padEnd(65_536))).toEqual({ status: 200, ok: true });
    expect(await post('advance', '1s'.padEnd(65_537))).toEqual(failure(413, '65536'));
  });

  it('saves the run, with a warning once a client has sent a password', async () => {
    const path = join(folder, 'run.play');
    await post('reset');
    expect(await post('kill', 'etcd-2')).toMatchObject({ ok: true, members: ['etcd-2'] });
    expect(await post('save', path)).toEqual({ status: 200, ok: true, path });
    expect(readFileSync(path, 'utf8')).toContain('play kill etcd-2');
    await send(`${cluster.endpoints[0]}/v3/auth/authenticate`, 'POST', '{}');
    expect(await post('save', path)).toMatchObject({
      warning: expect.stringContaining('credentials'),
    });
  });
});
