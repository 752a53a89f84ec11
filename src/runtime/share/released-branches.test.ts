import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { unpack } from '#runtime/testing/packed-files.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const FOLDER = new URL('../../../e2e/released/version-branches-1/', import.meta.url);
const FIRST_HEAD = {
  at: 11_024_002,
  trace: 'cf2694d3ec1fbac277e969e0791d8833649ac5df9460df1daa75e3d89893845a',
};
const SECOND_HEAD = {
  at: 10_528_002,
  trace: 'bd01f9641f59ca252a3e56a263f6ba83d08e9ad2359e7257cf89eaa0fa92a5d6',
};

const read = (suffix: string): Buffer => readFileSync(new URL(`branched.${suffix}`, FOLDER));
const openStored = (): Promise<Page> => new Page(new FakeStorage(unpack(read('storage')))).boot();

async function openShared(suffix: string): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot(read(suffix).toString());
  await page.controller.seek(SECOND_HEAD.at);
  return page;
}

async function expectHead(page: Page, head: typeof FIRST_HEAD, color: string): Promise<void> {
  expect(await page.keys('etcd-1')).toMatchObject([{ key: 'color', value: color }]);
  expect(parseSharedRun((await page.controller.share()).file)).toMatchObject({ run: { head } });
  expect(await page.isReproducible()).toBe(true);
}

describe.each([
  { form: 'stored run', open: openStored },
  { form: 'run file', open: () => openShared('run.json') },
  { form: 'link', open: () => openShared('link.txt') },
])('a released $form with branches', ({ open }) => {
  it('keeps its trace and its requests', async () => {
    const page = await open();
    await expectHead(page, SECOND_HEAD, 'green');
    expect(page.frame.requests?.list).toMatchObject([
      { input: { method: 'watch' } },
      { input: { value: 'blue' }, code: 0 },
      { input: { value: 'green' }, code: 0 },
      { input: { method: 'get' }, code: 0 },
    ]);
  });

  it("includes the commands of a bookmark's own microsecond", async () => {
    const page = await open();
    const dead: Record<string, number> = {};
    for (const bookmark of page.bookmarks?.filter(({ here }) => here) ?? []) {
      await page.controller.seek(bookmark.at);
      dead[bookmark.name] = page.frame.members.filter(({ life }) => life === 'dead').length;
    }
    expect(dead).toEqual({ healthy: 0, 'with the kill': 2, repaired: 0 });
  });
});

it('keeps the other branch of a released stored run, and its bookmark', async () => {
  const page = await openStored();
  expect(page.branches).toMatchObject([{ head: FIRST_HEAD.at }, { parent: 1, current: true }]);
  expect(page.bookmarks?.at(-1)).toMatchObject({ name: 'red', here: false });
  await page.controller.switchBranch(1);
  await expectHead(page, FIRST_HEAD, 'red');
  expect(page.bookmarks?.at(-1)).toMatchObject({ name: 'red', here: true });
});
