import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { RunStore } from '#runtime/run/store.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { unpack } from '#runtime/testing/packed-files.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const FOLDER = new URL('../../../e2e/released/', import.meta.url);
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
];

async function checkpointTimes(data: Buffer): Promise<readonly number[]> {
  const stored = await new RunStore(new FakeStorage(unpack(data)), () => undefined).load();
  if (stored.type !== 'run') throw new Error('the stored run cannot be read');
  return [stored.run.checkpoint, stored.run.newest].flatMap((each) => each?.at ?? []);
}

it.each(
  RUNS.flatMap((run) => [
    { ...run, form: 'stored run', suffix: 'storage' },
    { ...run, form: 'run file', suffix: 'run.json' },
    { ...run, form: 'link', suffix: 'link.txt' },
  ]),
)('replays a released $form in which $behavior', async ({ name, suffix, head, keys }) => {
  const data = readFileSync(new URL(`version-${name}-1/${name}.${suffix}`, FOLDER));
  const isStored = suffix === 'storage';
  const page = new Page(isStored ? new FakeStorage(unpack(data)) : new FakeStorage());
  onTestFinished(() => page.tab.close());
  await page.boot(isStored ? '' : data.toString());
  await page.controller.pause();
  await page.controller.seek(0);
  // After a rewind, an idle page compares the members' state with the next checkpoint.
  for (const at of isStored ? await checkpointTimes(data) : []) {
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
});
