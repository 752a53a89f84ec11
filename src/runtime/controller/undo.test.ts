/** Undo in a prepared demo: the names of its branches, and the run that stays open. */

import { describe, expect, it } from 'vitest';
import { MICROS_PER_SECOND as SECOND } from '#base/brand.ts';
import { utf8 } from '#base/bytes.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const keysOf = async (page: Page) => (await page.keys('etcd-1')).map(({ key }) => key);
const namesOf = (page: Page) => page.branches?.map(({ name }) => name);
const fileOf = async (page: Page) => (await page.controller.share()).file;

async function put(page: Page, ...keys: readonly string[]): Promise<Page> {
  for (const key of keys) {
    await page.controller.play();
    await page.until(() => page.leader !== undefined, 8 * SECOND);
    await page.run(`etcdctl put ${key} 1`);
    await page.run('play run 200ms');
    await page.controller.pause();
  }
  return page;
}

const withKeys = async (...keys: readonly string[]) =>
  put(await new Page(new FakeStorage()).boot(), ...keys);

/** Opens a file in place of a run that has the key `mine`. */
async function opened(file: string, at: number): Promise<Page> {
  const page = await withKeys('mine');
  await page.controller.openFile('demo.json', utf8(file), 'main');
  await page.controller.seek(at);
  return page;
}

describe('the name of a branch', () => {
  async function named(): Promise<Page> {
    const page = await withKeys('good', 'slip', 'typo');
    await page.controller.renameBranch(1, 'Demo');
    return page;
  }

  it('follows each Undo, and a file has no trace of the mistakes', async () => {
    const page = await named();
    await page.controller.undo();
    await page.controller.undo();
    expect(namesOf(await page.reload())).toEqual(['', '', 'Demo']);
    expect(await fileOf(page)).toContain('"Demo"');
    expect(await fileOf(page)).not.toMatch(/slip|typo/);
  });

  it('follows the user back to an undone action, until they act', async () => {
    const page = await named();
    await page.controller.undo();
    await page.controller.undo();
    await page.controller.switchBranch(1);
    expect(namesOf(page)).toEqual(['Demo', '', '']);
    await page.controller.switchBranch(2);
    expect(namesOf(page)).toEqual(['', 'Demo', '']);
    await put(page, 'better');
    await page.controller.switchBranch(1);
    expect(namesOf(page)).toEqual(['', 'Demo', '']);
  });

  it.each([
    ['names', (page: Page) => page.controller.renameBranch(2, 'Demo')],
    ['bookmarks', (page: Page) => page.controller.bookmark(page.frame.now, 'end')],
  ])('stays on the new branch once the user %s it', async (_, mark) => {
    const page = await named();
    await page.controller.undo();
    await mark(page);
    await page.controller.switchBranch(1);
    expect(namesOf(page)).toEqual(['', 'Demo']);
  });

  it('stays with the later actions after an Undo in the past', async () => {
    const page = await named();
    const end = page.frame.now;
    await put(page, 'later');
    await page.controller.seek(end);
    await page.controller.undo();
    expect(namesOf(page)).toEqual(['Demo', '']);
  });

  it('keeps its place, bookmarks and alternatives in a file', async () => {
    const page = await withKeys('both');
    const { controller } = page;
    const fork = page.frame.now;
    await controller.bookmark(fork - 1000, 'start');
    await controller.renameBranch(1, 'Left');
    await put(page, 'left');
    await controller.seek(fork);
    await put(page, 'right');
    await controller.renameBranch(2, 'Right');
    await controller.switchBranch(1);
    await put(page, 'slip', 'typo');
    await controller.undo();
    await controller.undo();
    await controller.switchBranch(2);
    const copy = await opened(await fileOf(page), fork);
    expect(namesOf(copy)).toEqual(['Left', 'Right']);
    for (const { id } of copy.branches ?? []) {
      await copy.controller.switchBranch(id);
      expect(copy.bookmarks).toMatchObject([{ name: 'start', here: true }]);
    }
    expect(await keysOf(copy)).toEqual(['both', 'right']);
  });
});

describe('Undo in a run from a file', () => {
  it('reverts the actions of the file, and then stays in the run', async () => {
    const sender = await withKeys('a', 'b');
    const page = await opened(await fileOf(sender), sender.frame.now);
    const id = page.address?.id;
    for (const keys of [['a'], [], []]) {
      await page.controller.undo();
      expect([page.address?.id, await keysOf(page)]).toEqual([id, keys]);
    }
  });

  it('returns to the replaced run at the start of an unchanged run without a name', async () => {
    const page = await opened(await fileOf(await withKeys('a')), 0);
    await page.controller.undo();
    expect(await keysOf(page)).toEqual(['mine']);
  });
});

it('never leaves a named run by Undo', async () => {
  const page = await withKeys('mine');
  await page.controller.newRun({});
  const id = page.address?.id ?? '';
  await page.controller.renameRun(id, 'Demo');
  await page.controller.undo();
  expect(page.address?.id).toBe(id);
});

it('follows a name that another tab has given the run', async () => {
  const page = await withKeys('mine');
  const other = await new Page(page.storage).boot();
  await other.controller.renameRun(page.address?.id ?? '', 'Monday');
  expect(await fileOf(page)).toContain('"Monday"');
  await other.controller.renameRun(page.address?.id ?? '', 'Tuesday');
  await page.controller.refreshRunName();
  expect(page.address?.name).toBe('Tuesday');
});
