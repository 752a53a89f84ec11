import { expect, it } from 'vitest';

import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { fromUtf8, utf8 } from '#base/bytes.ts';
import { encodeExternalInput } from '#sim/external-clients/input.ts';
import { readFromTab, textToTab, type FromTab } from '#sim/external-clients/wire.ts';
import { keysToScenario } from '#sim/scenario/keys-to-scenario.ts';

const SECOND = 1_000_000;
const PORT = 12_379;

/** Boots a page and simulates the server side of its connection. */
async function served() {
  const page = await new Page(new FakeStorage()).boot();
  const received: FromTab[] = [];
  await page.controller.serveExternal(
    (text) => void received.push(...(readFromTab(text) ?? [])),
    PORT,
  );
  let connections = 0;
  /**
   * Sends a POST on a new connection.
   * @returns a function that returns the response so far
   */
  const post = async (target: string, body: string): Promise<() => string> => {
    const connection = ++connections;
    const line = encodeExternalInput({
      do: 'http',
      call: 1,
      method: 'POST',
      target,
      headers: [],
      body: utf8(body),
    });
    const about = { endpoint: '127.0.0.1:2379', agent: 'tool/1', address: '127.0.0.1:50000' };
    await page.controller.receiveExternal(
      textToTab([
        { do: 'connect', connection, ...about },
        { do: 'say', connection, line },
      ]),
    );
    return () =>
      received
        .map((each) =>
          each.tell === 'call' && each.connection === connection && 'body' in each.event
            ? fromUtf8(each.event.body)
            : '',
        )
        .join('');
  };
  return { page, received, post };
}

it('serves a copied cluster on the requested ports with all keys present for the first client', async () => {
  const { page, received, post } = await served();
  const keys = Array.from({ length: 250 }, (_, i) => ({ key: utf8(`k${i}`), value: utf8('v') }));
  const { text } = keysToScenario({ keys, bytesMax: Infinity, voters: 1, version: '' });
  expect(await page.controller.openCopy(text)).toBeUndefined();
  await page.until(() => received.length > 0, SECOND);
  expect(received).toMatchObject([{ places: [{ port: PORT }] }]);
  const answer = await post('/v3/kv/range', '{"key":"AA==","range_end":"AA==","count_only":true}');
  await page.until(() => answer() !== '', 10 * SECOND);
  expect(answer()).toContain('"count":"250"');
  expect(await page.isReproducible()).toBe(true);
});

it('a restored run that has other client ports is kept, and served on the requested ports', async () => {
  const earlier = await new Page(new FakeStorage()).boot();
  await earlier.run('play new --nodes 2 --seed 9 --client-port 22379');
  await earlier.until(() => earlier.leader !== undefined, 60 * SECOND);
  const page = await earlier.reload();
  const { file } = await page.controller.share();
  const received: FromTab[] = [];
  await page.controller.serveExternal(
    (text) => void received.push(...(readFromTab(text) ?? [])),
    PORT,
  );
  await page.until(() => received.length > 0, SECOND);
  expect(received[0]).toMatchObject({
    places: [{ port: PORT }, { port: PORT + 100 }],
    addresses: expect.arrayContaining([
      { url: 'http://127.0.0.1:22479', port: PORT + 100 },
    ]) as unknown,
  });
  expect(JSON.parse((await page.controller.share()).file).options).toEqual(
    JSON.parse(file).options,
  );
  expect(page.leader).toBeDefined();
});

/** Starts a cluster with a leader and a client watching the key `a`. */
async function watching() {
  const { page, received, post } = await served();
  await page.until(() => received.length > 0, SECOND);
  const watched = await post('/v3/watch', '{"create_request":{"key":"YQ=="}}');
  await page.until(() => watched().includes('created') && page.leader !== undefined, 10 * SECOND);
  return { page, received, post, watched };
}

it('reports a graceful shutdown before the calls that it breaks', async () => {
  const { page, received } = await watching();
  await page.run('play kill etcd-1 --term');
  const broken = () =>
    received.findIndex((one) => one.tell === 'call' && one.event.type === 'broken');
  await page.until(() => broken() !== -1, 10 * SECOND);
  expect(received.slice(0, broken()).findLast(({ tell }) => tell === 'members')).toMatchObject({
    terminated: [1],
  });
});

it('closes streams on rewind and serves reconnecting clients in the present', async () => {
  const { page, received, post, watched } = await watching();
  await page.controller.pause();
  const { now } = page.frame;
  await page.controller.seek(now / 2);
  const ended = () => received.filter(({ tell }) => tell === 'ended');
  await page.until(() => ended().length > 0, SECOND);
  const answer = await post('/v3/kv/put', '{"key":"YQ=="}');
  await page.until(() => page.notices.some(({ type }) => type === 'clients-wait'), SECOND);
  await page.controller.seek(now);
  await page.controller.play();
  await page.until(() => answer().includes('"revision":"2"'), SECOND);
  expect(ended()).toEqual([{ tell: 'ended', connection: 1 }]);
  expect(watched()).not.toContain('events');
});

it('responds as soon as a response is due without rendering extra frames', async () => {
  const { page, received, post } = await served();
  await page.controller.execute('main', 'play new --latency 1ms --disk-latency 1ms');
  await page.until(() => received.length > 0, SECOND);
  const first = await post('/v3/kv/put', '{"key":"YQ=="}');
  await page.until(() => first() !== '', 10 * SECOND);
  await page.tab.passExactly(SECOND);
  const { frames } = page;
  for (let i = 0; i < 8; i++) {
    const answer = await post('/v3/kv/put', '{"key":"YQ=="}');
    await page.tab.passExactly(12_000);
    expect(answer(), `put ${i}`).toContain('revision');
  }
  // 96 ms span six slices.
  expect(page.frames - frames).toBeLessThanOrEqual(6);
  expect(await page.isReproducible()).toBe(true);
});

it('replays client calls from mid-call and then ends the disconnected clients', async () => {
  const { page, post } = await watching();
  const middle = page.frame.now;
  await page.tab.passExactly(SECOND);
  const answer = await post('/v3/kv/put', '{"key":"YQ=="}');
  await page.until(() => answer() !== '', SECOND);
  await page.controller.pause();
  const { now } = page.frame;
  await page.controller.seek(middle);
  await page.controller.play();
  await page.until(
    () =>
      page.frame.now > now && page.frame.clients.every(({ activity }) => activity === undefined),
    10 * SECOND,
  );
  expect(await page.keys('etcd-1')).toHaveLength(1);
  expect(page.notices.map(({ type }) => type)).not.toContain('branched');
});
