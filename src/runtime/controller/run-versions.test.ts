/** Tests for moving versions of a run between browsers. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { utf8 } from '#base/bytes.ts';
import { asSerializable, decodeAs, encodePlain } from '#base/serializable.ts';
import type { RunSummary } from '#runtime/run/retention.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { lessonNameOfRun } from '#protocol/course/run-scene.ts';
import type { RunProgress } from '#protocol/shared-run.ts';

const DAY = 86_400_000;
const DATED = expect.stringMatching(/^Demo \(\d{4}-\d\d-\d\d \d\d:\d\d\)/);
const released = (name: string) => readFileSync(`e2e/released/version-named-1/${name}`, 'utf8');

/** @param day the date on the machine's clock */
function machine(day: number): Promise<Page> {
  const storage = new FakeStorage();
  storage.counter = day * DAY;
  return new Page(storage).boot();
}

const named = async (page: Page) => (await page.controller.listRuns()).filter(({ name }) => name);
const names = async (page: Page) => (await named(page)).map(({ name }) => name).toSorted();
const find = async (page: Page, wanted = 'Demo') =>
  assertDefined(
    (await named(page)).find(({ name }) => name === wanted),
    wanted,
  );
const rename = (page: Page, name: string) =>
  page.controller.renameRun(page.address?.id ?? '', name);
const open = (page: Page, file: string) => page.controller.openFile('a.json', utf8(file), 'main');
const backup = async (page: Page) => (await page.controller.exportNamedRuns()).file;
const show = async (page: Page) => page.controller.openSavedRun((await find(page)).id);
const runFile = async (page: Page) => (await page.controller.share({ time: 'stands' }, true)).file;

/** Adds a step to the lecture. */
async function edit(page: Page, step: string): Promise<void> {
  await show(page);
  await page.controller.bookmark(1000 * (1 + (page.bookmarks?.length ?? 0)), step);
}

async function steps(page: Page): Promise<string> {
  const sheet = await page.controller.lessonSheet(lessonNameOfRun('Demo'), '');
  return (
    JSON.stringify(sheet)
      .match(/Monday|Tuesday|Friday|Mine/g)
      ?.join(' ') ?? ''
  );
}

async function office(day = 1, step = 'Monday'): Promise<Page> {
  const page = await machine(day);
  await page.run('play run 100ms');
  await page.controller.pause();
  await rename(page, 'Demo');
  await edit(page, step);
  return page;
}

/** Rewrites the list as the last release wrote it. */
async function asReleased(page: Page, name?: string): Promise<Page> {
  const { records } = page.storage.list;
  for (const [key, bytes] of records) {
    if (key.startsWith('naming-')) records.delete(key);
    if (key.startsWith('name-') && name !== undefined) records.set(key, utf8(name));
    if (!key.startsWith('run-')) continue;
    const { lineage: _, isUndated: __, ...summary } = decodeAs<RunSummary>(bytes);
    records.set(key, encodePlain(asSerializable(summary)));
  }
  return page.reload();
}

describe.each([
  ['a backup', backup],
  ['a run file', (page: Page) => show(page).then(() => runFile(page))],
])('%s', (_, save) => {
  it('takes each edit to the other machine, even if its clock is a year ahead', async () => {
    const [here, hall] = [await office(), await machine(365)];
    const monday = await save(here);
    await open(hall, monday);
    expect((await find(hall)).changedAt).toBe((await find(here)).changedAt);
    await edit(hall, 'Tuesday');
    await open(here, await save(hall));
    expect(await steps(here)).toBe('Monday Tuesday');
    await edit(here, 'Friday');
    await open(hall, await save(here));
    await open(hall, monday);
    await open(here, await backup(hall));
    for (const page of [here, hall]) {
      await open(page, monday);
      expect(await steps(page)).toBe('Monday Tuesday Friday');
      expect(await names(page)).toEqual(['Demo', DATED, DATED]);
    }
  });

  it('shows the later version in place of the open one, and at the plain address', async () => {
    const [here, hall] = [await office(), await machine(2)];
    await open(hall, await save(here));
    await edit(hall, 'Tuesday');
    await open(here, await save(hall));
    expect(here.address?.name).toBe('Demo');
    here.tab.close();
    const next = await new Page(here.storage).boot();
    expect(next.address?.name).toBe('Demo');
    await next.controller.bookmark(9000, 'Friday');
    expect(await steps(next)).toBe('Monday Tuesday Friday');
  });

  it('adds an earlier version with its date, and says so', async () => {
    const page = await office();
    const [monday, { changedAt }] = [await save(page), await find(page)];
    await edit(page, 'Tuesday');
    const result = await open(page, monday);
    expect(JSON.stringify([result, page.notices])).toContain('"type":"earlier"');
    expect(await steps(page)).toBe('Monday Tuesday');
    expect(await named(page)).toContainEqual(expect.objectContaining({ name: DATED, changedAt }));
  });

  it('takes a picture to the other machine, even if nothing else was edited', async () => {
    const [here, hall] = [await office(), await machine(2)];
    await here.controller.deleteBookmark(1);
    await here.controller.setPicture('leases');
    await open(hall, await save(here));
    await here.controller.setPicture('watches');
    await open(hall, await save(here));
    await show(hall);
    expect(await runFile(hall)).toContain('"picture":"watches"');
  });

  it('leaves the name to an unrelated run with the same seed', async () => {
    const [page, other] = [await office(), await office(2, 'Mine')];
    await open(page, await save(other));
    await edit(other, 'Friday');
    await open(page, await save(other));
    expect(await steps(page)).toBe('Monday');
    expect(await names(page)).toEqual(['Demo', DATED, 'Demo (2)']);
  });

  it('renames the earlier version while another tab has it', async () => {
    const [here, hall] = [await office(), await machine(2)];
    await open(hall, await save(here));
    await edit(hall, 'Tuesday');
    await open(await new Page(here.storage).boot(), await save(hall));
    await here.controller.bookmark(9000, 'Mine');
    expect(await steps(here)).toBe('Monday Tuesday');
    await open(hall, await backup(here));
    expect(await steps(hall)).toBe('Monday Tuesday');
    expect((await named(here))[0]).toMatchObject({ name: DATED, openIn: 'this-tab' });
  });
});

describe('a name', () => {
  it('is refused if another run has it', async () => {
    const page = await office();
    await page.controller.newRun({});
    await rename(page, 'Other');
    expect(await rename(page, ' Demo ')).toBe('taken');
    expect(await page.controller.renameRun((await find(page)).id, 'Other')).toBe('taken');
    expect(await names(page)).toEqual(['Demo', 'Other']);
  });

  it('follows a renaming, which an old backup does not undo', async () => {
    const [here, hall] = [await office(), await machine(2)];
    const old = await backup(here);
    await open(hall, old);
    await rename(here, 'Failover');
    await open(hall, await backup(here));
    expect(await open(hall, old)).toMatchObject({
      runs: { added: 0, changes: [{ type: 'known', name: 'Demo', as: 'Failover' }] },
    });
    expect(await names(hall)).toEqual(['Failover']);
  });

  it('stays with the later version, and the page says so, if the earlier one is edited', async () => {
    const [here, hall] = [await office(), await machine(2)];
    const id = here.address?.id ?? '';
    await open(hall, await backup(here));
    await edit(hall, 'Tuesday');
    await open(here, await backup(hall));
    await here.controller.openSavedRun(id);
    here.notices.length = 0;
    for (const at of [8000, 9000]) await here.controller.bookmark(at, 'Mine');
    expect(here.notices).toEqual([
      { type: 'run-named', change: { type: 'separate', name: 'Demo', as: DATED } },
    ]);
    expect(await steps(here)).toBe('Monday Tuesday');
  });

  it('stays with its run if the disk has no room for the later version', async () => {
    const [here, hall] = [await office(), await machine(2)];
    await open(hall, await backup(here));
    await edit(hall, 'Tuesday');
    here.storage.list.refusal = new DOMException('', 'QuotaExceededError');
    expect(await open(here, await backup(hall))).toMatchObject({
      runs: { failed: [{ reason: 'not-stored' }] },
    });
    expect(await steps(here)).toBe('Monday');
  });
});

describe('the last release', () => {
  it('has backups with one name twice, which open whole and only once', async () => {
    const page = await machine(1);
    expect(await open(page, released('twice.runs.json'))).toMatchObject({ runs: { added: 3 } });
    expect(await open(page, released('twice.runs.json'))).toMatchObject({ runs: { known: 3 } });
    await open(page, released('monday.run.json'));
    expect(page.address?.name).toBe('Demo (2)');
    expect(page.branches).toMatchObject([{ name: 'Left' }, { current: true }]);
    expect(await names(page)).toEqual(['Demo', 'Demo (2)', 'Other']);
    expect(await find(page)).toMatchObject({
      isUndated: true,
      details: { lastAction: expect.stringContaining('improved') },
    });
  });

  it('has files that never displace a run', async () => {
    const page = await machine(1);
    await open(page, released('monday.run.json'));
    const { id } = await find(page);
    await open(page, released('twice.runs.json'));
    expect((await find(page)).id).toBe(id);
  });

  it('has lists with one name twice, of which the edited run keeps it', async () => {
    const before = await office();
    const monday = released('monday.run.json');
    await open(before, monday);
    const page = await asReleased(before, 'Demo');
    expect(await steps(page)).toBe('Monday');
    expect(await names(page)).toEqual(['Demo', 'Demo (2)']);
    expect(page.notices).toContainEqual(expect.objectContaining({ type: 'run-named' }));
  });

  it('has stored the same run on two machines, which both edit', async () => {
    const [first, second] = [await office(), await machine(2)];
    await open(second, await backup(first));
    const [here, hall] = [await asReleased(first), await asReleased(second)];
    await edit(here, 'Mine');
    await edit(hall, 'Tuesday');
    await open(here, await backup(hall));
    expect(await steps(here)).toBe('Monday Tuesday');
    expect(await names(here)).toEqual(['Demo', DATED]);
  });

  it('has stored a run on one machine that continues the run on another', async () => {
    const [here, hall] = [await machine(1), await machine(2)];
    await open(here, released('twice.runs.json'));
    await open(hall, released('monday.run.json'));
    await edit(here, 'Tuesday');
    await open(hall, await runFile(here));
    expect(await steps(hall)).toBe('Tuesday');
  });
});

it('rejects a file whose date is not one', async () => {
  const file = (await runFile(await office())).replace(/"editedAt":\d+/, '"editedAt":1e300');
  expect(parseSharedRun(file)).toMatchObject({ where: 'version.editedAt (line 4)' });
});

it('reports the progress of a backup, and stores the states that spare it a replay', async () => {
  const [page, hall] = [await office(), await machine(2)];
  const { records } = page;
  await page.controller.play();
  await page.run('play run 100ms');
  await page.controller.newRun({});
  expect([...records.records.keys()]).toContain('standing');
  await page.run('play run 100ms');
  await rename(page, 'Other');
  const reports: RunProgress[] = [];
  const report = (progress: RunProgress): void => void reports.push(progress);
  const { file } = await page.controller.exportNamedRuns(report);
  await hall.controller.addRuns('a.json', utf8(file), report);
  expect(reports.map(({ done, total }) => `${done}/${total}`).join()).toBe('0/2,1/2,0/2,1/2');
  expect(hall.storage.runs.get((await find(hall)).id)?.records.has('standing')).toBe(true);
  const states = /"(?:head|state)": .*/g;
  expect(file.match(states)).toHaveLength(4);
  expect((await backup(hall)).match(states)).toEqual(file.match(states));
});
