/** Checks that a run's own records decide its deletion, whatever its row in the list says. */

import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { utf8 } from '#base/bytes.ts';
import { unpackStorage } from '#runtime/testing/packed-files.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { lessonNameOfRun } from '#protocol/course/run-scene.ts';
import { FIRST_RUN } from '#protocol/saved-runs.ts';

const SECOND = 1_000_000;
const RELEASED = new URL('../../../e2e/released/version-list-1/runs.storage', import.meta.url);
const REAL_KEY = 'cmVhbA==';
/** Starts like the scenario that copies a real cluster's keys. */
const COPY = `play new --nodes 3 --seed 3
play until "leader"
curl -s http://127.0.0.1:2379/v3/kv/txn -d '{"success":[{"request_put":{"key":"${REAL_KEY}","value":"MQ=="}}]}'`;
const EXAMPLE = `lesson: Keys
play new --nodes 3 --seed 7
see: The members elect a leader.
play until "leader" --within 10s`;
const FULL = new DOMException('', 'QuotaExceededError');

const boot = (storage = new FakeStorage()) => new Page(storage).boot();
const idOf = (page: Page): string => assertDefined(page.address, 'a run').id;
const keysOf = async (page: Page) => (await page.keys('etcd-1')).map(({ key }) => key);
const rowOf = async (page: Page, id: string) =>
  (await page.controller.listRuns()).find((run) => run.id === id);
const countRealRuns = ({ runs }: FakeStorage): number =>
  [...runs.values()].filter(({ records }) =>
    Buffer.concat([...records.values()]).includes(REAL_KEY),
  ).length;

async function put(page: Page, key: string): Promise<Page> {
  await page.controller.play();
  await page.until(() => page.leader !== undefined, 8 * SECOND);
  await page.run(`etcdctl put ${key} 1`);
  await page.run('play run 200ms');
  await page.controller.pause();
  return page;
}

/** Returns the keys of a stored run, after a new cluster has made the expired runs go. */
async function storedKeys(storage: FakeStorage, id: string): Promise<readonly string[]> {
  const before = await boot(storage);
  await before.controller.newRun({});
  await before.controller.listRuns();
  const page = await before.reload();
  await page.controller.openSavedRun(id);
  expect(idOf(page)).toBe(id);
  return keysOf(page);
}

describe('a run that was taken from a frozen tab and changed', () => {
  async function withTakenRun() {
    const frozen = await boot(Object.assign(new FakeStorage(), { hasLocks: false }));
    await frozen.controller.pause();
    const { storage } = frozen;
    storage.frozen.add(frozen.tab);
    const taker = await put(await boot(storage), 'taker');
    storage.frozen.delete(frozen.tab);
    return { frozen, taker, storage };
  }

  it('stays when the frozen tab takes a step', async () => {
    const { frozen, taker, storage } = await withTakenRun();
    taker.tab.close();
    await frozen.controller.step('state');
    await frozen.controller.newRun({});
    expect(await storedKeys(storage, FIRST_RUN)).toEqual(['taker']);
  });

  it('keeps its row when the frozen tab changes its own version', async () => {
    const { frozen, taker } = await withTakenRun();
    const row = taker.storage.list.records.get('run-first');
    await frozen.controller.bookmark(0, 'thawed');
    expect(taker.storage.list.records.get('run-first')).toEqual(row);
  });

  it('does not get the name that the frozen tab gives to its own version', async () => {
    const { frozen } = await withTakenRun();
    await frozen.controller.renameRun(FIRST_RUN, 'Mine');
    expect(await frozen.controller.listRuns()).toMatchObject([
      { name: 'Mine', openIn: 'this-tab', isStored: true },
      { name: '', id: FIRST_RUN },
    ]);
  });

  it('stays when the frozen tab deletes its own version', async () => {
    const { frozen, taker, storage } = await withTakenRun();
    taker.tab.close();
    await frozen.controller.deleteRun(FIRST_RUN);
    expect(await storedKeys(storage, FIRST_RUN)).toEqual(['taker']);
  });
});

describe('a run whose row says that it is untouched', () => {
  async function withOutdatedRow() {
    const page = await boot();
    await page.controller.pause();
    const { storage } = page;
    const [row, summary] = [storage.list.records.get('run-first'), storage.records.get('summary')];
    (await put(page, 'mine')).tab.close();
    storage.list.records.set('run-first', assertDefined(row, 'a row'));
    return { storage, summary };
  }

  it('stays, and gets its row back', async () => {
    const { storage } = await withOutdatedRow();
    const page = await new Page(storage).boot('', 'paper');
    await page.controller.newRun({});
    expect((await rowOf(page, FIRST_RUN))?.details?.lastAction).toBe('put mine 1');
  });

  it('stays after it has been opened and left again', async () => {
    const { storage } = await withOutdatedRow();
    expect(await storedKeys(storage, FIRST_RUN)).toEqual(['mine']);
  });

  it('stays if an earlier release has changed it without updating its summary', async () => {
    const { storage, summary = utf8('') } = await withOutdatedRow();
    storage.records.set('summary', summary).set('owner-2', utf8(''));
    const page = await new Page(storage).boot('', 'paper');
    await page.controller.newRun({});
    expect(await storedKeys(storage, FIRST_RUN)).toEqual(['mine']);
  });
});

describe('the runs of a release that kept no summary with a run', () => {
  const IDS = { put: '1004', bookmark: '2004', named: '5004' };

  function released(): FakeStorage {
    const storage = Object.assign(unpackStorage(readFileSync(RELEASED)), { counter: 10_000 });
    expect(countRealRuns(storage)).toBe(1);
    return storage;
  }

  async function upgraded(): Promise<Page> {
    const page = await boot(released());
    await page.controller.newRun({});
    return page;
  }

  it('stay if they have work, whatever their rows say', async () => {
    const page = await upgraded();
    await page.controller.listRuns();
    await page.controller.openSavedRun(IDS.put);
    expect(await keysOf(page)).toEqual(['hidden']);
    await page.controller.openSavedRun(IDS.bookmark);
    expect(page.bookmarks).toMatchObject([{ name: 'hidden' }]);
    await page.controller.openSavedRun(IDS.named);
    expect(await keysOf(page)).toEqual(['named']);
  });

  it('go if they are untouched, empty, or have real keys that their row hides', async () => {
    const page = await upgraded();
    await page.tab.passExactly(1000);
    expect(countRealRuns(page.storage)).toBe(0);
    const [, ...others] = await page.controller.listRuns();
    expect(others.map(({ id }) => id).toSorted()).toEqual(Object.values(IDS));
  });

  it('are not opened if their rows can hide nothing, because the page would wait', async () => {
    const storage = released();
    const read = vi.spyOn(assertDefined(storage.runs.get(IDS.named), 'the named run'), 'read');
    const { controller } = await new Page(storage).boot('', 'paper');
    await controller.newRun({});
    await controller.listRuns();
    expect(read).not.toHaveBeenCalled();
  });
});

describe('real keys without a name', () => {
  it.each([
    ['ends the lecture', (page: Page) => page.controller.leaveLesson()],
    ['closes the tab', (page: Page) => page.revisit()],
  ])('go if they reach a bookmarked copy just before the user %s', async (_, leave) => {
    const page = await boot();
    const { controller, storage } = page;
    await controller.openCopy(COPY);
    await controller.renameRun(idOf(page), 'Real');
    await controller.bookmark(Math.floor(page.frame.now) - 100_000, 'before');
    await controller.bookmark((await put(page, 'later')).frame.now, 'after');
    await controller.openLesson(lessonNameOfRun('Real'), '', 0);
    await controller.bookmark(0, 'mine');
    await controller.nextStep(0);
    await page.until(() => countRealRuns(storage) === 2, 120 * SECOND);
    await leave(page);
    await (await boot(storage)).tab.passExactly(1000);
    expect(countRealRuns(storage)).toBe(1);
  });

  it.each([
    ['directly', () => Promise.resolve()],
    ['from an example', (page: Page) => page.controller.openLesson('example', EXAMPLE, 0)],
  ])('go when the user opens a stored, unchanged scenario %s', async (_, between) => {
    const page = await boot();
    await page.controller.openFile('a.play', utf8('play new'), 'main');
    const scenario = idOf(page);
    await page.controller.openCopy(COPY);
    expect(countRealRuns(page.storage)).toBe(1);
    await between(page);
    await page.controller.openSavedRun(scenario);
    await page.tab.passExactly(1000);
    expect(countRealRuns(page.storage)).toBe(0);
    expect(page.notices.at(-1)).toMatchObject({ type: 'replaced', isStored: false });
  });
});

describe('a named run whose write was refused', () => {
  async function withRefusedKey() {
    const page = await put(await boot(), 'old');
    await page.controller.renameRun(FIRST_RUN, 'Demo');
    page.storage.refusal = FULL;
    return put(page, 'refused');
  }

  const startClusters = async (page: Page, count: number): Promise<void> => {
    for (let n = 0; n < count; n++) await page.controller.newRun({ nodes: 1 });
  };

  it.each([0, 1, 5])('is stored once there is room, after %i new clusters', async (before) => {
    const page = await withRefusedKey();
    await startClusters(page, before);
    page.storage.refusal = undefined;
    await startClusters(page, 5);
    expect((await page.controller.exportNamedRuns()).file).toContain('refused');
    page.tab.close();
    expect(await storedKeys(page.storage, FIRST_RUN)).toEqual(['old', 'refused']);
  });

  it('is in the backup with its latest change while there is still no room', async () => {
    const page = await withRefusedKey();
    await startClusters(page, 5);
    expect((await page.controller.exportNamedRuns()).file).toContain('refused');
  });
});

it('lists a run once if its restore is interrupted at any write, and then repeated', async () => {
  const sender = await put(await boot(), 'sent');
  await sender.controller.renameRun(FIRST_RUN, 'Demo');
  const backup = utf8((await sender.controller.exportNamedRuns()).file);
  const page = await boot();
  await page.controller.pause();
  const { storage } = page;
  const moments: FakeStorage[] = [];
  const record = (): void => void moments.push(storage.copy());
  storage.list.onWrite = record;
  const setRun = storage.runs.set.bind(storage.runs);
  storage.runs.set = (id, run) => setRun(id, Object.assign(run, { onWrite: record }));
  await page.controller.addRuns('runs.json', backup);
  expect(moments.length).toBeGreaterThanOrEqual(4);
  for (const moment of moments) {
    const again = await boot(moment);
    await again.controller.addRuns('runs.json', backup);
    const [, ...others] = await again.controller.listRuns();
    expect(others).toMatchObject([{ name: 'Demo' }]);
    await again.controller.openSavedRun(others[0]?.id ?? '');
    expect(again.address?.name).toBe('Demo');
  }
});

it('restores a run under its name after another tab was closed while restoring it', async () => {
  const sender = await put(await boot(), 'sent');
  await sender.controller.renameRun(FIRST_RUN, 'Demo');
  const backup = utf8((await sender.controller.exportNamedRuns()).file);
  const page = await boot();
  const { storage } = page;
  const closed = await boot(storage);
  const setRun = storage.runs.set.bind(storage.runs);
  await new Promise<void>((resolve) => {
    storage.runs.set = (id, run) => {
      // The first write takes the run, and the second never ends.
      run.onWrite = () => {
        run.write = () => new Promise(() => resolve());
      };
      return setRun(id, run);
    };
    void closed.controller.addRuns('runs.json', backup);
  });
  closed.tab.close();
  storage.runs.set = setRun;
  await page.controller.addRuns('runs.json', backup);
  const names = (await page.controller.listRuns()).flatMap(({ name }) => name || []);
  expect(names).toEqual(['Demo']);
});
