/** Tests for keeping lecture plans, and for moving them between browsers with real controllers. */

import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { createController } from '#runtime/controller.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import type { PlanStorage } from '#web/store/plans/plan-storage.ts';
import { deletePlan, editPlan, readPlans } from '#web/store/plans/plans.ts';
import { PATIENCE, testPlayground } from '#web/store/testing/test-playground.ts';

const KEY = 'etcd-playground.plans.1';
const DAY = 86_400_000;

const listed = (plans: PlanStorage) =>
  readPlans(plans).map(({ name, scenes }) => `${name}: ${scenes.join(' ')}`);
const create = (plans: PlanStorage, name: string, ...scenes: readonly string[]) =>
  assertDefined(
    editPlan(plans, { name, scenes }, () => ({}), DAY),
    'the plan',
  );
function add(plans: PlanStorage, scene: string, now: number, shown = readPlans(plans)[0]): void {
  editPlan(
    plans,
    assertDefined(shown, 'a plan'),
    ({ scenes }) => ({ scenes: [...scenes, scene] }),
    now,
  );
}

describe('stored plans', () => {
  it('keep the edits of two tabs that have not seen each other’s', () => {
    const { plans, stored } = testPlayground();
    const other = testPlayground({ stored }).plans;
    const shown = create(plans, 'A', 'quorum');
    create(other, 'B', 'leases');
    add(plans, 'locks', 2 * DAY, shown);
    add(other, 'snapshots', 0, shown);
    expect(listed(testPlayground({ stored }).plans)).toEqual([
      'A: quorum locks snapshots',
      'B: leases',
    ]);
    deletePlan(plans, shown.id);
    expect(listed(other)).toEqual(['B: leases']);
  });

  it('stay in the tab while the storage is full, and are saved with the next edit', () => {
    const { plans, stored } = testPlayground();
    const full = vi.spyOn(stored, 'set').mockImplementation(() => {
      throw new Error('no room');
    });
    create(plans, 'A', 'quorum');
    expect([listed(plans), plans.store.getState().unsaved.size]).toEqual([['A: quorum'], 1]);
    full.mockRestore();
    create(plans, 'B', 'leases');
    expect(listed(testPlayground({ stored }).plans)).toEqual(['A: quorum', 'B: leases']);
  });

  it('open in format 1, and a write keeps an unreadable record', () => {
    const plan =
      '{"id":"7","name":"A","scenes":["quorum","run:v1%2E2"],"editedAt":5,"replaces":[4]}';
    const { plans, stored } = testPlayground({
      stored: new Map([[KEY, `{"7":${plan},"8":{"id":8}}`]]),
    });
    add(plans, 'locks', DAY);
    expect(listed(plans)).toEqual(['A: quorum run:v1%2E2 locks']);
    expect(stored.get(KEY)).toContain('"8":{"id":8}');
  });

  it('belong to one scope, also for Delete all stored data', () => {
    const { plans, stored } = testPlayground();
    const scoped = testPlayground({ stored, scope: 'class' });
    create(plans, 'A', 'quorum');
    create(scoped.plans, 'B', 'leases');
    expect(listed(scoped.plans)).toEqual(['B: leases']);
    scoped.actions.deleteStored();
    expect([listed(plans), listed(scoped.plans)]).toEqual([['A: quorum'], []]);
  });
});

/** @param day the date on the machine's clock */
async function machine(day: number) {
  const storage = new FakeStorage();
  storage.counter = day * DAY;
  const tab = new TestTab(storage, {});
  const controller = createController(tab.environment);
  const { store, actions, plans } = testPlayground({ controller });
  actions.open({ fragment: '', scope: '' });
  await tab.passUntil(() => store.getState().frame !== undefined, 5_000_000);
  const idOf = async (name: string) =>
    assertDefined(
      (await actions.listRuns()).find((run) => run.name === name),
      name,
    ).id;
  return {
    plans,
    actions,
    controller,
    idOf,
    rename: async (from: string, to: string) => actions.renameRun(await idOf(from), to),
    edit: async (name: string) => {
      await controller.openSavedRun(await idOf(name));
      await controller.bookmark(0, `edited on day ${day}`);
    },
    backup: async () => (await actions.exportNamedRuns()).file,
    restore: async (...files: readonly string[]) => {
      actions.show(undefined);
      actions.openFile(...files.map((text) => new File([text], 'runs.json')));
      return vi.waitFor(() => assertDefined(store.getState().addedRuns, 'a result'), PATIENCE);
    },
  };
}

async function officeAndLaptop() {
  const [office, laptop] = [await machine(1), await machine(2)];
  await office.rename('', 'Demo');
  create(office.plans, 'Week 1', 'quorum', 'run:Demo');
  const first = await office.backup();
  expect(await laptop.restore(first)).toMatchObject({ added: 1, plans: [{ type: 'added' }] });
  return { office, laptop, first };
}

describe('a backup', () => {
  it('has plans without a named run, and restores them among several files', async () => {
    const [office, laptop] = [await machine(1), await machine(2)];
    create(office.plans, '', 'quorum');
    const released = readFileSync('e2e/released/version-named-1/twice.runs.json', 'utf8');
    expect(await laptop.restore(await office.backup(), released)).toMatchObject({ failed: [] });
    expect(listed(laptop.plans)).toEqual([': quorum']);
  });

  it('reports an invalid plan, and restores the rest', async () => {
    const { first } = await officeAndLaptop();
    const result = await (
      await machine(3)
    ).restore(first.replace('"plans": [', '"plans": [{"id":"x"},'));
    expect(result).toMatchObject({
      added: 1,
      plans: [{ type: 'added' }],
      failed: [{ reason: { where: 'plans.0.name' } }],
    });
  });

  it('moves edits back and forth without adding a plan, even with a wrong clock', async () => {
    const { office, laptop, first } = await officeAndLaptop();
    expect((await laptop.restore(first)).plans).toMatchObject([{ type: 'known' }]);
    add(laptop.plans, 'locks', 0);
    expect((await laptop.restore(first)).plans).toMatchObject([{ type: 'earlier' }]);
    expect((await office.restore(await laptop.backup())).plans).toMatchObject([
      { type: 'updated' },
    ]);
    expect(listed(office.plans)).toEqual(['Week 1: quorum run:Demo locks']);
    expect(listed(laptop.plans)).toEqual(listed(office.plans));
  });

  it('keeps both edits of a plan that two computers have changed, once', async () => {
    const { office, laptop } = await officeAndLaptop();
    add(office.plans, 'leases', 2 * DAY);
    add(laptop.plans, 'locks', 3 * DAY);
    const file = await office.backup();
    expect((await laptop.restore(file)).plans).toMatchObject([{ type: 'forked' }]);
    await laptop.restore(file);
    await office.restore(await laptop.backup());
    await laptop.restore(await office.backup());
    for (const { plans } of [office, laptop])
      expect(listed(plans)).toEqual([
        'Week 1: quorum run:Demo locks',
        expect.stringMatching(/^Week 1 \(1970-.*\): quorum run:Demo leases$/),
      ]);
  });

  it('points its plans at its own run if a different one has the name', async () => {
    const { first } = await officeAndLaptop();
    const colleague = await machine(3);
    await colleague.rename('', 'Demo');
    await colleague.edit('Demo');
    create(colleague.plans, 'Mine', 'run:Demo');
    await colleague.restore(first);
    expect(listed(colleague.plans).toSorted()).toEqual([
      'Mine: run:Demo',
      'Week 1: quorum run:Demo (2)',
    ]);
  });

  it('leaves its plans with the latest edit of a run if it has an earlier one', async () => {
    const { laptop, first } = await officeAndLaptop();
    await laptop.edit('Demo');
    deletePlan(laptop.plans, assertDefined(readPlans(laptop.plans)[0], 'a plan').id);
    await laptop.restore(first);
    expect(listed(laptop.plans)).toEqual(['Week 1: quorum run:Demo']);
  });
});

describe('a renamed run', () => {
  const RENAMED = 'Week 1: quorum run:v1%2E2';

  it.each(['unchanged', 'changed', 'deleted on the laptop'])(
    'stays in the plans of both computers if it is %s',
    async (state) => {
      const { office, laptop, first } = await officeAndLaptop();
      await office.rename('Demo', 'v1.2');
      expect(listed(office.plans)).toEqual([RENAMED]);
      if (state === 'changed') await office.edit('v1.2');
      else if (state !== 'unchanged') await laptop.actions.deleteRun(await laptop.idOf('Demo'));
      await laptop.restore(await office.backup());
      expect(listed(laptop.plans)).toEqual([RENAMED]);
      await laptop.restore(first);
      expect(listed(laptop.plans)).toEqual([RENAMED]);
    },
  );

  it('stays in a plan that the other computer has edited in the meantime', async () => {
    const { office, laptop } = await officeAndLaptop();
    await office.rename('Demo', 'v1.2');
    await office.edit('v1.2');
    add(laptop.plans, 'locks', 3 * DAY);
    await office.restore(await laptop.backup());
    expect(listed(office.plans)).toEqual([`${RENAMED} locks`]);
  });

  it('stays in a plan if the new name arrives in the run’s own file', async () => {
    const { office, laptop } = await officeAndLaptop();
    await office.rename('Demo', 'v1.2');
    const { file } = await office.controller.share({ time: 'stands' }, true);
    laptop.actions.openFile(new File([file], 'run.json'));
    await vi.waitFor(() => expect(listed(laptop.plans)).toEqual([RENAMED]), PATIENCE);
  });
});
