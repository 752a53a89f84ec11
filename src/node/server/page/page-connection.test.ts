import { once } from 'node:events';
import { createServer } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';

import { PutRequest, RangeRequest } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { EMPTY_BYTES, fromUtf8, utf8 } from '#base/bytes.ts';
import { freeClientPort } from '#node/server/ports/free-ports.ts';
import { serveSite } from '#node/server/page/site.ts';
import { checkPageAccess } from '#node/server/page/access.ts';
import { PageConnection } from '#node/server/page/page-connection.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';
import { textFromTab } from '#sim/external-clients/wire.ts';
import { membersMessage } from '#sim/testing/members-message.ts';

const SECRET = 'a'.repeat(32);
const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).toReversed()) await end();
});

/** Starts a server and records the ports that it reports. */
async function serve(clientPort = 1) {
  const openedPorts: (readonly number[])[] = [];
  const failed: number[] = [];
  const refused: number[] = [];
  const connection = new PageConnection(
    {
      opened: (ports) => void openedPorts.push(ports),
      failed: (port) => void failed.push(port),
      refused: (ports) => void refused.push(...ports),
    },
    clientPort,
  );
  const site = await serveSite(
    () => ({ serve: (_request, response) => void response.end() }),
    '127.0.0.1',
    0,
    (...asked) => connection.upgrade(...asked),
  );
  ends.push(async () => {
    await connection.close();
    await site.close();
  });
  return { site, openedPorts, failed, refused, secret: connection.secret };
}

const dial = (port: number, secret: string, origin = `http://127.0.0.1:${port}`): WebSocket => {
  const socket = new WebSocket(`ws://127.0.0.1:${port}/clients?secret=${secret}`, { origin });
  ends.push(() => socket.terminate());
  return socket;
};

const until = async (holds: () => boolean): Promise<void> => {
  while (!holds()) await new Promise((resolve) => setTimeout(resolve, 5));
};

/** Starts a tab whose cluster uses the given client port and whose clock advances automatically. */
async function tab(port: number, secret: string, clientPort: number) {
  const page = await new Page(new FakeStorage()).boot();
  let isOver = false;
  const passing = page.tab.passUntil(() => isOver, Infinity);
  ends.push(() => {
    isOver = true;
    return passing;
  });
  const socket = dial(port, secret);
  socket.on(
    'open',
    () => void page.controller.serveExternal((text) => socket.send(text), clientPort),
  );
  socket.on('message', (data: Buffer) => void page.controller.receiveExternal(data.toString()));
  return { page, socket };
}

const client = (port: number): GrpcClient => {
  const made = new GrpcClient(`http://127.0.0.1:${port}`);
  ends.push(() => made.close());
  return made;
};
const put = { ...PutRequest.decode(EMPTY_BYTES), key: utf8('a'), value: utf8('b') };
const get = { ...RangeRequest.decode(EMPTY_BYTES), key: utf8('a') };

describe('cluster in a tab', () => {
  it('serves local programs and records them as clients of the run', async () => {
    const port = await freeClientPort(3);
    const { site, openedPorts, secret } = await serve(port);
    const { page, socket } = await tab(site.port, secret, port);
    await until(() => openedPorts.length === 1);
    expect(openedPorts).toEqual([[port, port + 100, port + 200]]);
    expect((await client(port).ask(KVService.Put, put, { 'user-agent': 'tool/1' })).status).toBe(0);
    const read = await client(port + 100).ask(KVService.Range, get);
    expect(read.messages.map(({ kvs }) => kvs.map(({ value }) => fromUtf8(value)))).toEqual([
      ['b'],
    ]);
    await until(() => page.frame.clients.some(({ name }) => name === 'tool-1'));
    expect(page.frame.pace).toEqual({ type: 'fixed', rate: 1 });
    expect(await page.isReproducible()).toBe(true);

    // A request made while paused gets its response when the simulation resumes.
    await page.controller.pause();
    const waiting = client(port).ask(KVService.Range, get);
    await until(() => page.notices.some(({ type }) => type === 'clients-wait'));
    await page.controller.play();
    expect((await waiting).status).toBe(0);

    // Rewinding replaces the servers, which drops existing connections.
    const lost = client(port + 100);
    await lost.ask(KVService.Range, get);
    await page.controller.seek(page.frame.now - 100_000);
    await page.controller.play();
    await until(() => lost.session.destroyed);

    socket.close();
    await until(() => openedPorts.length > 1);
    expect(openedPorts.at(-1)).toEqual([]);
    expect((await client(port).ask(KVService.Range, get)).status).toBe(-1);
  });

  it('skips a port that is in use and forwards rejections to the client', async () => {
    const free = await freeClientPort(2);
    const taken = createServer().listen(free + 100, '127.0.0.1');
    ends.push(() => taken.close());
    await once(taken, 'listening');
    const { site, openedPorts, failed, secret } = await serve(free);
    const socket = dial(site.port, secret);
    socket.on('open', () => socket.send(membersMessage(free + 100, free)));
    await until(() => openedPorts.length === 1);
    expect([openedPorts, failed]).toEqual([[[free]], [free + 100]]);
    socket.once('message', () =>
      socket.send(textFromTab([{ tell: 'ended', connection: 1, refusal: 'the run is full' }])),
    );
    expect(await client(free).ask(KVService.Range, get)).toMatchObject({
      status: 8,
      text: 'etcd-playground: the run is full',
    });
  });

  it('opens no port outside of --client-port, whatever the tab asks for', async () => {
    const [port, other] = [await freeClientPort(9), await freeClientPort(1)];
    const { site, openedPorts, refused, secret } = await serve(port);
    const socket = dial(site.port, secret);
    socket.on('open', () => socket.send(membersMessage(port, other)));
    await until(() => openedPorts.length === 1);
    expect([openedPorts, refused]).toEqual([[[port]], [other]]);
  });

  it('hands the ports to the newest tab', async () => {
    const { site, secret } = await serve();
    const first = dial(site.port, secret);
    await new Promise((resolve) => first.on('open', resolve));
    const code = new Promise((resolve) => first.on('close', resolve));
    dial(site.port, secret);
    expect(await code).toBe(4001);
  });

  it('rejects connections with a wrong secret or origin', async () => {
    const { site, secret } = await serve();
    const refused = (socket: WebSocket): Promise<unknown> =>
      new Promise((resolve) => {
        socket.on('unexpected-response', (_request, { statusCode }) => resolve(statusCode));
        socket.on('error', () => undefined);
      });
    expect(await refused(dial(site.port, SECRET))).toBe(403);
    expect(await refused(dial(site.port, secret, 'http://elsewhere.example'))).toBe(403);
  });

  it.each([
    [
      { host: '127.0.0.1:80', origin: 'http://127.0.0.1:80' },
      `/clients?secret=${SECRET}`,
      undefined,
    ],
    [
      { host: 'localhost:80', origin: 'http://localhost:80' },
      `/clients?secret=${SECRET}`,
      undefined,
    ],
    [
      { host: 'elsewhere.example:80', origin: 'http://elsewhere.example:80' },
      `/clients?secret=${SECRET}`,
      'is not this machine',
    ],
    [
      { host: 'localhost:80', origin: 'http://localhost:81' },
      `/clients?secret=${SECRET}`,
      'only the page served by this server',
    ],
    [{ host: 'localhost:80' }, `/clients?secret=${SECRET}`, 'only the page served by this server'],
    [
      { host: 'localhost:80', origin: 'http://localhost:80' },
      `/clients?secret=${SECRET.slice(1)}`,
      'the secret does not match',
    ],
    [{ host: 'localhost:80', origin: 'http://localhost:80' }, '//', 'there is nothing here'],
    [
      { host: 'localhost:80', origin: 'http://localhost:80' },
      '/clients',
      'the secret does not match',
    ],
    [
      { host: 'localhost:80', origin: 'http://localhost:80' },
      `/other?secret=${SECRET}`,
      'there is nothing here',
    ],
  ])('explains why a page is rejected: %j %s', (headers, url, message) => {
    const refusal = checkPageAccess({ headers, url }, SECRET);
    if (message === undefined) expect(refusal).toBeUndefined();
    else expect(refusal?.message).toContain(message);
  });
});
