/** Opens the named runs, plans and backups of releases that recorded no history. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { Computer } from '#runtime/testing/computer.ts';
import { unpackStorage } from '#runtime/testing/packed-files.ts';

const bytesOf = (path: string) => readFileSync(`e2e/released/version-named-${path}`);
const textOf = (path: string) => bytesOf(path).toString();

describe('the runs of e117c8356', () => {
  const NAMES = ['Demo', 'Demo (2)', 'Demo (2027-01-04 10:00)', 'Split', 'Vote'];
  const STEPS = ['Monday Tuesday', 'Mine', 'Monday', 'Monday', 'Monday Tuesday'];

  async function upgraded(name = 'h'): Promise<Computer> {
    const hall = await Computer.start(name, 0, unpackStorage(bytesOf('2/hall.storage')));
    expect(await hall.page.controller.adoptPlans(textOf('2/plans.txt'))).toBe(true);
    return hall;
  }

  async function expectWhole(computer: Computer): Promise<void> {
    expect([await computer.names(), await computer.lecture()]).toEqual([NAMES, STEPS]);
    expect(await computer.page.controller.listPlans()).toHaveLength(1);
    expect((await computer.runs()).filter(({ standing }) => standing)).toEqual([]);
  }

  it('keep their names and their places in the plan, in storage and in a backup', async () => {
    const [hall, fresh] = [await upgraded(), await Computer.start('f')];
    await fresh.open(textOf('2/hall.runs.json'));
    for (const computer of [hall, fresh]) {
      await expectWhole(computer);
      expect(await computer.plan()).toMatchObject({
        id: Object.keys(JSON.parse(textOf('2/plans.txt')))[0],
      });
    }
  });

  it('are already here in each of their files, and in a new backup', async () => {
    const hall = await upgraded();
    const backup = await (await upgraded('x')).backup();
    const files = ['hall.runs.json', 'monday.runs.json', 'tuesday.run.json'];
    for (const file of [...files.map((name) => textOf(`2/${name}`)), backup]) {
      await hall.open(file);
      await expectWhole(hall);
    }
  });

  it('are continued by an edit or a new name on either computer', async () => {
    const [office, hall] = [await Computer.start('o'), await upgraded()];
    await office.open(textOf('2/hall.runs.json'));
    await office.edit('Friday');
    await hall.rename('Split', 'Tie');
    await hall.edit('Friday', 'Vote');
    await hall.open(await office.backup());
    await office.open(await hall.backup());
    for (const computer of [office, hall]) {
      expect(await computer.names()).toEqual(NAMES.with(3, 'Tie'));
      expect(await computer.lecture()).toEqual(
        STEPS.with(0, 'Monday Tuesday Friday').with(4, 'Monday Tuesday Friday'),
      );
    }
  });

  it('count as separate edits if their dates differ', async () => {
    const hall = await Computer.start('h');
    await hall.open(textOf('2/monday.runs.json'));
    const { changes } = await hall.open(textOf('2/tuesday.run.json'));
    expect(changes).toMatchObject([{ type: 'file-plays', name: 'Demo' }]);
    expect(await hall.lecture()).toEqual(['Monday Tuesday']);
  });

  it('keep both edits of a plan that have the same date', async () => {
    const hall = await upgraded();
    const { plans } = await hall.open(textOf('2/hall.runs.json').replace('"quorum"', '"locks"'));
    expect(plans).toMatchObject([{ type: 'forked' }]);
    const first = (await hall.page.controller.listPlans()).map(({ scenes }) => scenes[0]);
    expect(new Set(first)).toEqual(new Set(['locks', 'quorum']));
  });
});

describe('the files of fe8182fa3, which have no dates', () => {
  it('open whole and only once if a backup has one name twice', async () => {
    const hall = await Computer.start('h');
    expect(await hall.open(textOf('1/twice.runs.json'))).toMatchObject({ added: 3 });
    expect(await hall.open(textOf('1/twice.runs.json'))).toMatchObject({ known: 3 });
    await hall.open(textOf('1/monday.run.json'));
    expect(hall.page.address?.name).toBe('Demo (2)');
    expect(hall.page.branches).toMatchObject([{ name: 'Left' }, { current: true }]);
    expect(await hall.names()).toEqual(['Demo', 'Demo (2)', 'Other']);
    expect(await hall.find()).toMatchObject({
      isUndated: true,
      details: { lastAction: expect.stringContaining('improved') },
    });
  });

  it('never displace a run', async () => {
    const hall = await Computer.start('h');
    await hall.open(textOf('1/monday.run.json'));
    const { id } = await hall.find();
    await hall.open(textOf('1/twice.runs.json'));
    expect((await hall.find()).id).toBe(id);
  });

  it('are versions of one run on two computers', async () => {
    const [office, hall] = [await Computer.start('o'), await Computer.start('h')];
    await office.open(textOf('1/twice.runs.json'));
    await hall.open(textOf('1/monday.run.json'));
    await office.edit('Tuesday');
    await hall.open(await office.runFile());
    expect(await hall.steps()).toContain('Tuesday');
  });
});
