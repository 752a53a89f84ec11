import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { unpack } from '#runtime/testing/packed-files.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const FOLDER = new URL('../../../e2e/released/version-help-1/', import.meta.url);
const HEAD = {
  at: 15_504_812,
  trace: '7894c1b77a8dc86fe62ccff672cee7ae507393d4ffa0342459a9c0aba3cf63e2',
};

const read = (suffix: string): Buffer => readFileSync(new URL(`help.${suffix}`, FOLDER));
const openStored = (): Promise<Page> => new Page(new FakeStorage(unpack(read('storage')))).boot();

async function openShared(text: string, at = HEAD.at): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot(text);
  await page.controller.seek(at);
  return page;
}

/** Checks that the run rewinds to its start and replays with the same trace, without a warning. */
async function expectWhole(page: Page): Promise<void> {
  const { now } = page.frame;
  await page.controller.seek(0);
  expect(page.frame.now).toBe(0);
  await page.controller.seek(now);
  expect(await page.isReproducible()).toBe(true);
  expect(
    page.notices.filter((each) => each.type !== 'restored' || each.older !== undefined),
  ).toEqual([]);
}

it.each([
  { form: 'stored run', open: openStored },
  { form: 'run file', open: () => openShared(read('run.json').toString()) },
  { form: 'link', open: () => openShared(read('link.txt').toString()) },
])('opens a released $form that printed help', async ({ open }) => {
  const page = await open();
  expect(page.frame.members.map(({ life }) => life)).toEqual(['up', 'frozen', 'dead']);
  expect(page.frame.requests?.list).toMatchObject([
    { input: { value: 'red' }, code: 1, stderr: 'Error: context deadline exceeded\n' },
  ]);
  expect(await page.keys('etcd-1')).toMatchObject([
    { value: 'blue' },
    { value: 'hang the key\n' },
    { value: 'Turns it off\n' },
  ]);
  expect(parseSharedRun((await page.controller.share()).file)).toMatchObject({
    run: { head: HEAD },
  });
  await expectWhole(page);
});

it.each([
  { form: 'released', open: openStored },
  { form: 'new', open: () => new Page(new FakeStorage()).boot() },
])('reopens a $form run after it prints the current help', async ({ open }) => {
  const page = await open();
  await page.controller.play();
  await page.run('etcdctl auth -h; etcdctl put -h > new.txt; cat new.txt; etcd -h | grep URLs');
  expect(page.output()).toMatch(/Turns off authentication.*attach the key.*URLs that peers use/s);
  await page.controller.pause();
  await page.tab.passExactly(1_000_000);
  const { now } = page.frame;
  const { file, fragment } = await page.controller.share();
  await expectWhole(await page.reload());
  for (const text of [file, `#${fragment}`]) await expectWhole(await openShared(text, now));
});
