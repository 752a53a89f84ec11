/** Checks that no walk between runs loses one. Set `RUN_SEEDS=1-1000` for a longer search. */

import { it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { sampleEvery, seedRange } from '#base/testing/sampling.ts';
import { keysIn, walkBetweenRuns, type Keys, type WalkedTab } from '#runtime/testing/run-walk.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import type { RunAddress } from '#protocol/saved-runs.ts';
import type { SharedRun } from '#protocol/shared-run.ts';

const SECOND = 1_000_000;
const LESSON = `lesson: Keys
play new --nodes 3 --seed 7
see: The members elect a leader.
play until "leader" --within 10s
etcdctl put taught 1`;

async function put(page: Page, key: string): Promise<void> {
  await page.controller.play();
  await page.until(() => page.leader !== undefined, 8 * SECOND);
  await page.run(`etcdctl put ${key} 1`);
  await page.run('play run 200ms');
  await page.controller.pause();
}

async function boot(storage: FakeStorage, fragment = '', address?: RunAddress): Promise<Page> {
  const page = await new Page(storage).boot(fragment, undefined, address);
  await page.controller.setSpeed({ type: 'fixed', rate: 10 });
  return page;
}

/** Seeks as the page does when a run opens at a moment. */
async function showOpened(page: Page): Promise<void> {
  const at = page.opened?.['at'];
  page.opened = undefined;
  if (at !== undefined) await page.controller.seek(Number(at));
}

async function shownKeys(page: Page): Promise<Keys> {
  await showOpened(page);
  // No member has started yet.
  if (page.frame.now <= 0) return [];
  return keysIn((await page.keys('etcd-1')).map(({ key }) => key).join(' '));
}

async function readAllRuns(page: Page): Promise<readonly (readonly Keys[])[]> {
  const runs: Keys[][] = [];
  for (const { id } of await page.controller.listRuns()) {
    await page.controller.openSavedRun(id);
    const shown = await shownKeys(page);
    const branches: Keys[] = [];
    for (const branch of page.branches ?? []) {
      if (!branch.current) await page.controller.switchBranch(branch.id);
      branches.push(branch.current ? shown : await shownKeys(page));
    }
    runs.push(branches);
  }
  return runs;
}

async function openTab(storage: FakeStorage, shared: SharedRun): Promise<WalkedTab> {
  let page = await boot(storage);
  const history: (RunAddress | undefined)[] = [];
  const load = async (fragment: string, address?: RunAddress): Promise<void> => {
    page.tab.close();
    page = await boot(storage, fragment, address);
  };
  return {
    open: async (what) => {
      const { controller, address } = page;
      if (what === 'newCluster') await controller.newRun({});
      else if (what === 'runFile') await controller.openFile('a.json', utf8(shared.file), 'main');
      else if (what === 'scenario') await controller.openFile('a.play', utf8('play new'), 'main');
      else if (what === 'link') {
        history.push(address);
        await load(shared.fragment ?? '');
      } else {
        await controller.openLesson(what === 'lesson' ? '' : 'example', LESSON, 0);
        await controller.keepLessonCluster();
      }
    },
    visitExample: async () => {
      await page.controller.openLesson('example', LESSON, 0);
      await page.controller.leaveLesson();
    },
    put: (key) => put(page, key),
    undo: () => page.controller.undo(),
    back: async () => (history.length > 0 ? load('', history.pop()) : undefined),
    reload: () => load('', page.address),
    close: async () => page.tab.close(),
    look: async () => ({ keys: await shownKeys(page), branches: page.branches?.length ?? 1 }),
    readAllRuns: () => readAllRuns(page),
  };
}

it.each(sampleEvery(4, seedRange('RUN_SEEDS', '1-8')))(
  'every changed run opens with all of its branches after walk %i',
  async (seed) => {
    const sender = await boot(new FakeStorage());
    await put(sender, 'sent');
    const shared = await sender.controller.share({ time: 'stands' }, true);
    const storage = new FakeStorage();
    await walkBetweenRuns(seed, 2, () => openTab(storage, shared));
  },
);
