import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { unpack } from '#runtime/testing/packed-files.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const FOLDER = new URL('../../../e2e/released/version-endpoints-1/', import.meta.url);
const HEAD = {
  at: 27_160_007,
  trace: 'd5fb58cd0382114e80c949ae88914b7fed38fefd5b6d2ecd6830af437d068c73',
};

it.each([
  { form: 'stored run', suffix: 'storage' },
  { form: 'run file', suffix: 'run.json' },
  { form: 'link', suffix: 'link.txt' },
])('replays a released $form whose etcdctl does not fail over', async ({ suffix }) => {
  const data = readFileSync(new URL(`endpoints.${suffix}`, FOLDER));
  const isStored = suffix === 'storage';
  const page = new Page(isStored ? new FakeStorage(unpack(data)) : new FakeStorage());
  onTestFinished(() => page.tab.close());
  await page.boot(isStored ? '' : data.toString());
  await page.controller.seek(0);
  await page.controller.seek(HEAD.at);

  expect(parseSharedRun((await page.controller.share()).file)).toMatchObject({
    run: { head: HEAD },
  });
  expect((await page.keys('etcd-1')).map(({ key }) => key)).toEqual(['color']);
  expect(await page.isReproducible()).toBe(true);
  expect(
    page.notices.filter((each) => each.type !== 'restored' || each.older !== undefined),
  ).toEqual([]);
});
