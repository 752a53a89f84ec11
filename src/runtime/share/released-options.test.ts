import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { RunStore } from '#runtime/run/store.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { unpack } from '#runtime/testing/packed-files.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const FOLDER = new URL('../../../e2e/released/', import.meta.url);
const PASSWORDS_END = 15_687_253;
const RUNS = [
  {
    name: 'endpoints',
    behavior: 'etcdctl does not fail over',
    head: {
      at: 27_160_007,
      trace: 'd5fb58cd0382114e80c949ae88914b7fed38fefd5b6d2ecd6830af437d068c73',
    },
    keys: ['color'],
  },
  {
    name: 'login',
    behavior: 'etcdctl does not log in again',
    head: {
      at: 25_356_461,
      trace: 'e5e15e109698367d68fafde989a6b942d7585472636aa9aa83d3c83cbea4d66e',
    },
    keys: ['color', 'job/58548cc2522aec0c'],
  },
  {
    name: 'elections',
    behavior: 'a refused vote resets a timer',
    head: {
      at: 8_735_953,
      trace: 'e13d47b5ca77f6c7552cafa38fa85459d057dc2d7a5a0e86aab9cc1ae86f4287',
    },
    keys: ['fruit'],
  },
  {
    name: 'uncorrected',
    behavior: 'an idle watch misses every second notification',
    head: {
      at: 5_857_000,
      trace: '0117a05e80421070e580f12873ef9eac1fb8a6a669c57d9c3b3e8a53ffaa0d77',
    },
    keys: ['color'],
  },
  {
    name: 'locks',
    behavior: 'a waiting lock gives up during an outage',
    head: {
      at: 82_746_560,
      trace: '50d88a43c9f35cae81d9c7f568d070aca22fcae503e0a2af8bcbe7bed7e2934b',
    },
    keys: ['gate/0'],
  },
  {
    name: 'passwords',
    behavior: 'a piped password keeps its space',
    head: {
      at: PASSWORDS_END,
      trace: 'cddba89254d4c2a8b3527cbcf73515347eb63bf36f96e0cc0ef7c464b7850484',
    },
    keys: ['orders/1', 'orders/2'],
  },
  {
    name: 'signals',
    behavior: 'an interrupted lock keeps its key',
    head: {
      at: 5_874_103,
      trace: '18d370dcb00d923a394f153549f0ff922c9cfd1d52d23ecd325de28b733bb75f',
    },
    keys: ['color', 'door/58548cc251f4000b'],
  },
  {
    name: 'countdown',
    behavior: 'a lease counts down to -1',
    head: {
      at: 8_012_004,
      trace: 'd13d0f0b44a5efa212be22f4affcd5b3f90cb9fc0de45e921546ea0a3e326c42',
    },
    keys: ['tide'],
  },
  {
    name: 'headers',
    behavior: 'a member accepts malformed HTTP requests',
    head: {
      at: 431_600,
      trace: '16dcd0b762db1ef18e99d50ab07f18bedf307087a97dd538fb8a5a5ab8a45f48',
    },
    keys: ['tide'],
  },
];

const FORMS = [
  { form: 'stored run', suffix: 'storage' },
  { form: 'run file', suffix: 'run.json' },
  { form: 'link', suffix: 'link.txt' },
];

async function openReleased(name: string, suffix: string): Promise<{ page: Page; data: Buffer }> {
  const data = readFileSync(new URL(`version-${name}-1/${name}.${suffix}`, FOLDER));
  const isStored = suffix === 'storage';
  const page = new Page(isStored ? new FakeStorage(unpack(data)) : new FakeStorage());
  onTestFinished(() => page.tab.close());
  await page.boot(isStored ? '' : data.toString());
  return { page, data };
}

async function checkpointTimes(data: Buffer): Promise<readonly number[]> {
  const stored = await new RunStore(new FakeStorage(unpack(data)), () => undefined).load();
  if (stored.type !== 'run') throw new Error('the stored run cannot be read');
  return [stored.run.checkpoint, stored.run.newest].flatMap((each) => each?.at ?? []);
}

it.each(RUNS.flatMap((run) => FORMS.map((form) => ({ ...run, ...form }))))(
  'replays a released $form in which $behavior',
  async ({ name, suffix, head, keys }) => {
    const { page, data } = await openReleased(name, suffix);
    await page.controller.pause();
    await page.controller.seek(0);
    // After a rewind, an idle page compares the members' state with the next checkpoint.
    for (const at of suffix === 'storage' ? await checkpointTimes(data) : []) {
      await page.controller.seek(at - 1);
      await page.tab.passExactly(1_000_000);
    }
    await page.controller.seek(head.at);

    expect(parseSharedRun((await page.controller.share()).file)).toMatchObject({
      run: { head },
    });
    expect((await page.keys('etcd-1')).map(({ key }) => key)).toEqual(keys);
    expect(await page.isReproducible()).toBe(true);
    expect(
      page.notices.filter((each) => each.type !== 'restored' || each.older !== undefined),
    ).toEqual([]);
  },
);

it.each(FORMS)('keeps level 1 for new commands in a released $form', async ({ suffix }) => {
  const { page } = await openReleased('passwords', suffix);
  await page.controller.pause();
  await page.controller.seek(PASSWORDS_END);
  await page.controller.play();
  const root = 'etcdctl --user root:key';
  for (const line of [
    `echo 'short birch' | ${root} user passwd courier --interactive=false`,
    "etcdctl --user 'courier:short birch' get orders/1",
    "etcdctl --user 'courier:short birch' make-mirror --prefix orders/ 127.0.0.1:2379",
    `echo | ${root} user passwd courier --interactive=false`,
    `curl -sf 127.0.0.1:2379/v3/auth/authenticate -d '{"name":"courier"}'`,
  ])
    await page.run(line);

  expect(page.exits().slice(-5), page.output()).toEqual([0, 0, 1, 0, 0]);
  expect(page.output()).toMatch(/kettle\s+Error: etcdserver: permission denied/);
  expect(await page.isReproducible()).toBe(true);
});
