/** Checks that no walk between runs loses one. Set `RUN_SEEDS=1-1000` for a longer search. */

import { expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { utf8 } from '#base/bytes.ts';
import { sampleEvery, seedRange } from '#base/testing/sampling.ts';
import { walkBetweenRuns } from '#runtime/testing/run-walk/walk.ts';
import {
  keysIn,
  REAL_KEY,
  type Keys,
  type WalkedTab,
  type WholeRun,
} from '#runtime/testing/run-walk/walked-tab.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage, type FakeRecords } from '#runtime/testing/test-tab.ts';
import type { RunAddress } from '#protocol/saved-runs.ts';
import type { SharedRun } from '#protocol/shared-run.ts';

const SECOND = 1_000_000;
const LESSON = `lesson: Keys
play new --nodes 3 --seed 7
see: The members elect a leader.
play until "leader" --within 10s
etcdctl put taught 1`;
/** Starts like the scenario that copies a real cluster's keys. */
const COPY = `play new --nodes 3 --seed 3
play until "leader"
curl -s http://127.0.0.1:2379/v3/kv/txn -d '{"success":[{"request_put":{"key":"${REAL_KEY.base64}","value":"MQ=="}}]}'`;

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

async function readAllRuns(page: Page): Promise<readonly WholeRun[]> {
  const runs: WholeRun[] = [];
  const rows = await page.controller.listRuns();
  const all = new Map(
    rows.flatMap((run) => [run, ...(run.earlier ?? [])]).map((run) => [run.id, run]),
  );
  for (const { id, name, hasRealData } of all.values()) {
    await page.controller.openSavedRun(id);
    // Opening another run may have made these keys expire.
    if (hasRealData && name === '' && page.address?.id !== id) continue;
    const shown = await shownKeys(page);
    const branches: Keys[] = [];
    for (const branch of page.branches ?? []) {
      if (!branch.current) await page.controller.switchBranch(branch.id);
      branches.push(branch.current ? shown : await shownKeys(page));
    }
    runs.push({ name, branches });
  }
  return runs;
}

/** Returns the history entry, to which the page adds the moment of a run that is not stored. */
const entryOf = ({ address, frame }: Page): RunAddress | undefined =>
  address?.source === undefined
    ? address
    : { ...address, view: { at: String(Math.floor(frame.now)), time: 'stands' } };

const databasesOf = ({ list, runs }: FakeStorage): readonly FakeRecords[] => [
  list,
  ...runs.values(),
];

const hasRealKey = ({ records }: FakeRecords): boolean =>
  Object.values(REAL_KEY).some((key) => Buffer.concat([...records.values()]).includes(key));

async function putOnFullDisk(page: Page, key: string): Promise<void> {
  const databases = databasesOf(page.storage);
  const told = page.notices.length;
  for (const each of databases) each.refusal = new DOMException('', 'QuotaExceededError');
  await put(page, key);
  expect(page.notices.slice(told)).toContainEqual({ type: 'storage-full' });
  for (const each of databases) each.refusal = undefined;
}

async function openTab(
  storage: FakeStorage,
  shared: SharedRun,
  entry?: RunAddress,
): Promise<WalkedTab> {
  let page = await boot(storage, '', entry);
  const history: (RunAddress | undefined)[] = [];
  const load = async (fragment: string, address?: RunAddress): Promise<void> => {
    page.tab.close();
    page = await boot(storage, fragment, address);
    await showOpened(page);
  };
  const idOf = async (listed: string | undefined): Promise<string> => {
    const runs = await page.controller.listRuns();
    const run = listed === undefined ? runs[0] : runs.find(({ name }) => name === listed);
    return assertDefined(run, () => `${listed} is not listed`).id;
  };
  const freeze = (isFrozen: boolean): void =>
    void storage.frozen[isFrozen ? 'add' : 'delete'](page.tab);
  return {
    open: async (what) => {
      const { controller } = page;
      if (what === 'newCluster') await controller.newRun({});
      else if (what === 'runFile') await controller.openFile('a.json', utf8(shared.file), 'main');
      else if (what === 'scenario') await controller.openFile('a.play', utf8('play new'), 'main');
      else if (what === 'link') {
        history.push(entryOf(page));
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
    copyRealKeys: async () => expect(await page.controller.openCopy(COPY)).toBeUndefined(),
    put: (key) => put(page, key),
    putOnFullDisk: (key) => putOnFullDisk(page, key),
    undo: () => page.controller.undo(),
    nameLeftBranch: () => page.controller.renameBranch(page.branches?.at(-2)?.id ?? 0, 'Kept'),
    back: async () => (history.length > 0 ? load('', history.pop()) : undefined),
    reload: () => load('', entryOf(page)),
    duplicate: () => openTab(storage, shared, entryOf(page)),
    freeze: storage.hasLocks ? undefined : freeze,
    step: storage.hasLocks ? undefined : () => page.controller.step('state'),
    close: async () => page.tab.close(),
    rename: async (listed, name) =>
      expect(await page.controller.renameRun(await idOf(listed), name)).toBe(true),
    openListed: async (listed) => page.controller.openSavedRun(await idOf(listed)),
    delete: async (listed) => page.controller.deleteRun(await idOf(listed)),
    deleteUnnamed: async () => {
      const runs = await page.controller.listRuns();
      await page.controller.deleteUnnamedRuns(runs.map(({ id }) => id));
    },
    saveRun: async () => {
      const { file } = await page.controller.share({ time: 'stands' }, true);
      return { name: 'run.json', bytes: utf8(file) };
    },
    saveNamedRuns: async () => {
      const { file } = await page.controller.exportNamedRuns();
      return { name: 'runs.json', bytes: utf8(file) };
    },
    openDownload: async ({ name, bytes }) =>
      expect(await page.controller.openFile(name, bytes, 'main')).not.toHaveProperty('reason'),
    look: async () => ({
      name: page.address?.name ?? '',
      keys: await shownKeys(page),
      branches: page.branches?.length ?? 1,
    }),
    listNames: async () => (await page.controller.listRuns()).flatMap(({ name }) => name || []),
    countRealRuns: async () => {
      await page.tab.passExactly(1000);
      return databasesOf(storage).filter(hasRealKey).length;
    },
    readAllRuns: () => readAllRuns(page),
  };
}

it.each(sampleEvery(3, seedRange('RUN_SEEDS', '1-6')))(
  'every changed run opens with all of its branches after walk %i',
  async (seed) => {
    const sender = await boot(new FakeStorage());
    await put(sender, 'sent');
    const shared = await sender.controller.share({ time: 'stands' }, true);
    const storage = new FakeStorage();
    storage.hasLocks = seed % 2 === 0;
    await walkBetweenRuns(seed, 1, () => openTab(storage, shared));
  },
);
