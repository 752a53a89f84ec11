/** Moves runs and plans between an office and a lecture hall. */

import { describe, expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { Computer, DAY } from '#runtime/testing/computer.ts';
import type { RunProgress } from '#protocol/shared-run.ts';

const DATED = expect.stringMatching(/^Demo \(\d{4}-\d\d-\d\d \d\d:\d\d\)$/);
const FULL = new DOMException('', 'QuotaExceededError');

/** Both have a run and a plan that plays it. */
async function twoComputers(hallDays = 1): Promise<[office: Computer, hall: Computer]> {
  const [office, hall] = [await Computer.start('o'), await Computer.start('h', hallDays)];
  await office.record('Demo', 'Monday');
  await office.makePlan('Demo');
  await hall.open(await office.backup());
  return [office, hall];
}

const earlierOf = async (computer: Computer, name?: string) =>
  (await computer.find(name)).earlier ?? [];

describe.each([
  ['a backup', (from: Computer) => from.backup()],
  ['a run file', (from: Computer, name?: string) => from.runFile(name)],
])('%s', (_, save) => {
  it('takes each edit to the other computer, even if its clock is a year ahead', async () => {
    const [office, hall] = await twoComputers(365);
    const monday = await save(office);
    expect((await hall.find()).changedAt).toBe((await office.find()).changedAt);
    await hall.edit('Tuesday');
    expect(await office.open(await save(hall))).toMatchObject({
      changes: [{ type: 'later', name: 'Demo' }],
    });
    await office.edit('Friday');
    await hall.open(await save(office));
    for (const computer of [office, hall]) {
      expect(await computer.open(monday)).toMatchObject({
        changes: [{ type: 'earlier', name: 'Demo' }],
      });
      expect(await computer.lecture()).toEqual(['Monday Tuesday Friday']);
      expect(await computer.names()).toEqual(['Demo']);
    }
    expect(await earlierOf(hall)).toMatchObject([
      { name: DATED },
      { standing: { type: 'earlier' } },
    ]);
    expect(await hall.backup()).not.toMatch(/"name": "Demo \(/);
  });

  it('shows the later version in place of the open one, and at the plain address', async () => {
    const [office, hall] = await twoComputers();
    await hall.edit('Tuesday');
    await office.open(await save(hall));
    expect(office.page.address?.name).toBe('Demo');
    const next = new Computer(await office.page.revisit());
    expect(next.page.address?.name).toBe('Demo');
    await next.page.controller.bookmark(9000, 'Friday');
    expect(await next.steps()).toBe('Monday Tuesday Friday');
  });

  it('carries a return to an earlier version', async () => {
    const [office, hall] = await twoComputers();
    await hall.edit('Tuesday');
    await office.open(await save(hall));
    const [monday] = await earlierOf(office);
    expect(await office.page.controller.returnToVersion(monday?.id ?? '')).toBe(true);
    expect(office.page.address).toMatchObject({ id: monday?.id, name: 'Demo' });
    expect(await hall.open(await save(office))).toMatchObject({ changes: [{ type: 'later' }] });
    for (const computer of [office, hall]) {
      expect(await computer.lecture()).toEqual(['Monday']);
      expect(await computer.names()).toEqual(['Demo']);
      expect(await earlierOf(computer)).toHaveLength(1);
    }
  });

  it('lists separate edits, and plays the same one on both computers', async () => {
    const [office, hall] = await twoComputers();
    await office.edit('Mine');
    await hall.edit('Tuesday');
    const [ours, theirs] = [await save(office), await save(hall)];
    const change = { name: 'Demo', other: DATED };
    expect((await office.open(theirs)).changes).toEqual([{ ...change, type: 'file-plays' }]);
    expect((await hall.open(ours)).changes).toEqual([{ ...change, type: 'stored-plays' }]);
    for (const computer of [office, hall]) {
      const names = await computer.names();
      expect(names).toEqual(['Demo', DATED]);
      expect(await computer.lecture()).toEqual(['Monday Tuesday']);
      expect(await computer.steps(names[1])).toBe('Monday Mine');
    }
  });

  it('replaces a run that was renamed and edited', async () => {
    const [office, hall] = await twoComputers();
    const old = await save(office);
    await office.rename('Demo', 'Failover');
    await office.edit('Tuesday', 'Failover');
    expect((await hall.open(await save(office, 'Failover'))).changes).toEqual([
      { type: 'later', name: 'Failover', other: 'Demo' },
    ]);
    await hall.open(old);
    expect(await hall.names()).toEqual(['Failover']);
    expect(await hall.lecture()).toEqual(['Monday Tuesday']);
  });

  it.each([
    ['contents', '"Monday"', '"Sunday"', 'Demo', 'Sunday'],
    ['name', '"name": "Demo"', '"name": "Vote"', 'Vote', 'Monday'],
  ])('is not already here if its %s was edited by hand', async (__, from, to, name, steps) => {
    const [office, hall] = await twoComputers();
    const file = (await save(office)).replace(from, to);
    expect((await hall.open(file)).changes).toHaveLength(1);
    await hall.open(file);
    expect([await hall.names(), await hall.lecture()]).toEqual([[name], [steps]]);
    expect(await earlierOf(hall, name)).toHaveLength(Number(name === 'Demo'));
  });

  it('takes a picture to the other computer, even if nothing else was edited', async () => {
    const [office, hall] = await twoComputers();
    for (const picture of ['leases', 'watches']) {
      await office.page.controller.setPicture(picture);
      await hall.open(await save(office));
    }
    expect(await hall.runFile()).toContain('"picture":"watches"');
  });

  it('leaves the name to an unrelated run with the same seed', async () => {
    const [[office], other] = [await twoComputers(), await Computer.start('x', 2)];
    await other.record('Demo', 'Mine');
    expect((await office.open(await save(other))).changes).toEqual([
      { type: 'taken', name: 'Demo', other: 'Demo (2)' },
    ]);
    await other.edit('Friday');
    await office.open(await save(other));
    expect(await office.names()).toEqual(['Demo', 'Demo (2)']);
    expect([await office.steps(), await office.steps('Demo (2)')]).toEqual([
      'Monday',
      'Mine Friday',
    ]);
    const fresh = await Computer.start('f');
    await fresh.open(await office.backup());
    expect(await fresh.steps()).toBe('Monday');
  });

  it('is added once if three tabs open it at the same time', async () => {
    const [[office], hall] = [await twoComputers(), await Computer.start('x')];
    const file = await save(office);
    const tabs = [hall, await hall.newTab(), await hall.newTab()];
    await Promise.all(tabs.map((tab) => tab.open(file)));
    expect(await hall.names()).toEqual(['Demo']);
    expect(await earlierOf(hall)).toEqual([]);
  });
});

describe('separate edits', () => {
  async function edited(): Promise<[Computer, Computer, string]> {
    const [office, hall] = await twoComputers();
    await office.edit('Mine');
    await hall.edit('Tuesday');
    await office.open(await hall.backup());
    await hall.open(await office.backup());
    return [office, hall, (await office.names())[1] ?? ''];
  }

  it.each<[string, (at: Computer, other: string) => Promise<unknown>, string[], string]>([
    ['deleting the other', (at, other) => at.delete(other), ['Demo'], 'Monday Tuesday'],
    ['deleting the played one', (at) => at.delete('Demo'), ['Demo'], 'Monday Mine'],
    ['naming the other', (at, other) => at.rename(other, 'B'), ['B', 'Demo'], 'Monday Tuesday'],
    [
      'choosing the other',
      async (at, other) => at.page.controller.returnToVersion((await at.find(other)).id),
      ['Demo'],
      'Monday Mine',
    ],
  ])('are settled on both computers by %s', async (_, settle, names, steps) => {
    const [office, hall, other] = await edited();
    await settle(office, other);
    await office.open(await hall.backup());
    await hall.open(await office.backup());
    for (const computer of [office, hall])
      expect([await computer.names(), await computer.lecture()]).toEqual([names, [steps]]);
  });

  it('result from editing an earlier version, and the page says so once', async () => {
    const [office, hall] = await twoComputers();
    await hall.edit('Tuesday');
    await office.open(await hall.backup());
    await office.page.controller.openSavedRun((await earlierOf(office))[0]?.id ?? '');
    expect(office.page.address?.name).toEqual(DATED);
    office.page.notices.length = 0;
    for (const at of [8000, 9000]) await office.page.controller.bookmark(at, 'Mine');
    expect(office.page.notices).toMatchObject([{ change: { type: 'separate', name: 'Demo' } }]);
    expect(await office.names()).toEqual(['Demo', DATED]);
  });
});

describe('a name', () => {
  it('is refused if another run has it', async () => {
    const [office] = await twoComputers();
    await office.record('Other', 'Mine');
    expect(await office.rename('Other', ' Demo ')).toBe('taken');
    expect(await office.rename('Demo', 'Other')).toBe('taken');
    expect(await office.names()).toEqual(['Demo', 'Other']);
  });

  it('follows a renaming, which an old backup does not undo', async () => {
    const [office, hall] = await twoComputers();
    const old = await office.backup();
    await office.rename('Demo', 'Failover');
    expect((await hall.open(await office.backup())).changes).toEqual([
      { type: 'renamed', name: 'Failover', other: 'Demo' },
    ]);
    expect(await hall.open(old)).toMatchObject({
      added: 0,
      changes: [{ type: 'known', name: 'Failover', other: 'Demo' }],
    });
    expect([await hall.names(), await hall.lecture()]).toEqual([['Failover'], ['Monday']]);
  });

  it.each(['one backup', 'two files'])('passes to a new run in %s', async (how) => {
    const [office, hall] = await twoComputers();
    await office.rename('Demo', 'Demo old');
    await office.record('Demo', 'New');
    if (how === 'one backup') await hall.open(await office.backup());
    else for (const name of ['Demo', 'Demo old']) await hall.open(await office.runFile(name));
    expect(await hall.names()).toEqual(['Demo', 'Demo old']);
    expect([await hall.steps(), await hall.lecture()]).toEqual(['New', ['Monday']]);
  });

  it('comes back with a backup after it was cleared', async () => {
    const [office, hall] = await twoComputers();
    await hall.rename('Demo', '');
    await hall.open(await office.backup());
    expect([await hall.names(), await hall.lecture()]).toEqual([['Demo'], ['Monday']]);
  });

  it('stays with its run if the disk has no room for the later version', async () => {
    const [office, hall] = await twoComputers();
    await hall.edit('Tuesday');
    office.page.storage.list.refusal = FULL;
    expect(await office.open(await hall.backup())).toMatchObject({
      failed: [{ reason: 'not-stored' }],
    });
    expect(await office.steps()).toBe('Monday');
  });
});

describe('a plan', () => {
  const addScene = async (computer: Computer, scene: string) => {
    const { id, scenes } = await computer.plan();
    await computer.page.controller.editPlan(id, { scenes: [...scenes, scene] });
  };
  const scenesOf = async ({ page }: Computer) =>
    (await page.controller.listPlans()).map(({ scenes }) => scenes.slice(1).join(' '));

  it('takes a new run with the name of its deleted one, also on the other computer', async () => {
    const [office, hall] = await twoComputers();
    await office.rename('Demo', 'Vote');
    await office.delete('Vote');
    await office.record('Vote', 'New');
    await hall.rename('Demo', 'Vote');
    expect(await hall.open(await office.backup())).toMatchObject({
      plans: [{ type: 'updated' }],
      changes: [{ type: 'displaced', name: 'Vote', other: 'Vote (2)' }],
    });
    for (const computer of [office, hall])
      expect([await computer.lecture(), await computer.steps('Vote')]).toEqual([['New'], 'New']);
    expect(await hall.steps('Vote (2)')).toBe('Monday');
  });

  it('keeps both edits after one clock was a day fast', async () => {
    const [office, hall] = await twoComputers(0);
    office.page.storage.clockError += DAY;
    await addScene(office, 'quorum');
    office.page.storage.clockError -= DAY;
    await hall.open(await office.backup());
    await addScene(office, 'locks');
    await addScene(hall, 'leases');
    expect((await hall.open(await office.backup())).plans).toMatchObject([{ type: 'forked' }]);
    await office.open(await hall.backup());
    for (const computer of [office, hall])
      expect((await scenesOf(computer)).toSorted()).toEqual(['quorum leases', 'quorum locks']);

    const copy = (await office.page.controller.listPlans()).find(({ isSeparate }) => isSeparate);
    await office.page.controller.deletePlan(copy?.id ?? '');
    await office.open(await hall.backup());
    await hall.open(await office.backup());
    expect(await scenesOf(office)).toHaveLength(1);
    expect(await scenesOf(hall)).toEqual(await scenesOf(office));
  });

  it('is replaced by a continuation, but not by an earlier version', async () => {
    const [office, hall] = await twoComputers(-30);
    const old = await office.backup();
    await addScene(hall, 'quorum');
    const [{ id }, file] = [await office.plan(), await hall.backup()];
    const results = await Array.fromAsync([file, old, file], (each) => office.open(each));
    expect(results.map(({ plans }) => plans?.[0]?.type)).toEqual(['updated', 'earlier', 'known']);
    expect(await office.page.controller.listPlans()).toMatchObject([
      { id, scenes: ['run:Demo', 'quorum'] },
    ]);
  });

  it('is stored with its run’s new name as soon as the edit is done', async () => {
    const [office] = await twoComputers();
    await addScene(office, 'quorum');
    await office.rename('Demo', 'Vote');
    const restarted = await Computer.start('r', 0, office.page.storage.copy());
    expect((await restarted.plan()).scenes).toEqual(['run:Vote', 'quorum']);
  });

  it('stays in the tab while the disk is full, and is stored with the next edit', async () => {
    const [office] = await twoComputers();
    office.page.storage.list.refusal = FULL;
    await addScene(office, 'quorum');
    expect(await office.plan()).toMatchObject({ isUnsaved: true });
    expect(await office.backup()).toContain('"quorum"');
    office.page.storage.list.refusal = undefined;
    await addScene(office, 'locks');
    expect(await scenesOf(await office.newTab())).toEqual(['quorum locks']);
  });

  it('is deleted with everything else', async () => {
    const [office] = await twoComputers();
    await office.page.controller.deleteStored();
    expect(await scenesOf(await office.newTab())).toEqual([]);
  });
});

it('deletes the earlier versions with their run', async () => {
  const [office, hall] = await twoComputers();
  await hall.edit('Tuesday');
  await office.open(await hall.backup());
  await office.delete('Demo');
  expect(await office.page.controller.listRuns()).toMatchObject([{ name: '' }]);
});

it('stays at four runs that are edited and moved there and back', async () => {
  const [office, hall] = await twoComputers();
  const names = ['A', 'B', 'C', 'Demo'];
  for (const name of names.slice(0, 3)) await office.record(name, name);
  for (const [from, to] of [
    [office, hall],
    [hall, office],
    [office, hall],
  ] as const) {
    for (const name of names) await from.edit('More', name);
    const isNew = (await to.names()).length === 1;
    const counts = isNew ? { added: 3, versions: 1 } : { added: 0, versions: 4 };
    expect(await to.open(await from.backup())).toMatchObject(counts);
    expect(await to.names()).toEqual(names);
  }
});

it('replaces a damaged run with its backup', async () => {
  const [office, hall] = await twoComputers();
  hall.page.storage.runs.get((await hall.find()).id)?.records.delete('spec');
  await hall.open(await office.backup());
  expect([await hall.names(), await hall.steps()]).toEqual([['Demo'], 'Monday']);
});

it.each([
  [/"editedAt":\d+/, '"editedAt":1e300', 'version.editedAt (line 4)'],
  [/"edits":\{/, '"edits":{"a":-1,', 'version.edits.a (line 4)'],
])('rejects a file with an invalid version: %s', async (valid, invalid, where) => {
  const [office] = await twoComputers();
  expect(parseSharedRun((await office.runFile()).replace(valid, invalid))).toMatchObject({ where });
});

it('reports the progress of a backup, and stores the states that spare it a replay', async () => {
  const [office, hall] = [await Computer.start('o'), await Computer.start('h')];
  await office.record('Demo', 'Monday');
  const { records, controller } = office.page;
  await controller.play();
  await office.page.run('play run 100ms');
  await office.record('Other', 'Mine');
  expect([...records.records.keys()]).toContain('standing');
  const reports: RunProgress[] = [];
  const report = (progress: RunProgress): void => void reports.push(progress);
  const { file } = await controller.exportNamedRuns(report);
  await hall.page.controller.addRuns('a.json', utf8(file), report);
  expect(reports.map(({ done, total }) => `${done}/${total}`).join()).toBe('0/2,1/2,0/2,1/2');
  expect(hall.page.storage.runs.get((await hall.find()).id)?.records.has('standing')).toBe(true);
  const states = /"(?:head|state)": .*/g;
  expect(file.match(states)).toHaveLength(4);
  expect((await hall.backup()).match(states)?.toSorted()).toEqual(file.match(states)?.toSorted());
});
