/** Tests for the page's copy of the lecture plans, with real controllers. */

import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { createController } from '#runtime/controller.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import { deletePlan, editPlan, loadPlans, shownPlans } from '#web/store/plans/plans.ts';
import { PATIENCE, testPlayground } from '#web/store/testing/test-playground.ts';

const KEY = 'etcd-playground.plans.1';
const RELEASED = '{"7":{"id":"7","name":"A","scenes":["run:Demo"],"editedAt":5,"replaces":[4]}}';

async function openTab(
  env: Parameters<typeof testPlayground>[0] = {},
  storage = new FakeStorage(),
) {
  const tab = new TestTab(storage, {});
  const controller = createController(tab.environment);
  const { store, actions, plans, stored } = testPlayground({ ...env, controller });
  actions.open({ fragment: '', scope: '' });
  await tab.passUntil(() => store.getState().frame !== undefined, 5_000_000);
  const listed = () => shownPlans(plans).map(({ name, scenes }) => `${name}: ${scenes.join(' ')}`);
  const idOf = async (name: string) =>
    assertDefined(
      (await actions.listRuns()).find((run) => run.name === name),
      name,
    ).id;
  return {
    plans,
    actions,
    controller,
    stored,
    listed,
    shows: (...expected: readonly string[]) =>
      vi.waitFor(() => {
        expect(plans.store.getState().pending).toEqual([]);
        expect(listed()).toEqual(expected);
      }, PATIENCE),
    create: (name: string, ...scenes: readonly string[]) =>
      assertDefined(
        editPlan(plans, { name, scenes }, () => ({})),
        'the plan',
      ),
    rename: async (from: string, to: string) => actions.renameRun(await idOf(from), to),
    backup: async () => (await actions.exportNamedRuns()).file,
    restore: async (...files: readonly string[]) => {
      actions.openFile(...files.map((text) => new File([text], 'runs.json')));
      return vi.waitFor(() => assertDefined(store.getState().addedRuns, 'a result'), PATIENCE);
    },
  };
}

async function openPlanner(...args: Parameters<typeof openTab>) {
  const tab = await openTab(...args);
  await loadPlans(tab.plans);
  return tab;
}

describe('an edit of a plan', () => {
  it('is shown at once, and no answer to an earlier call takes it back', async () => {
    const persistStorage = vi.fn<() => void>();
    const { plans, create, listed, shows } = await openPlanner({ persistStorage });
    const plan = create('A', 'quorum');
    void loadPlans(plans);
    editPlan(plans, plan, ({ scenes }) => ({ scenes: [...scenes, 'locks'] }));
    editPlan(plans, plan, () => ({ name: 'B' }));
    const seen = new Set(listed());
    plans.store.subscribe(() => seen.add(listed().join()));
    await shows('B: quorum locks');
    expect([...seen]).toEqual(['B: quorum locks']);
    expect(persistStorage).toHaveBeenCalled();
    deletePlan(plans, plan.id);
    expect(listed()).toEqual([]);
  });

  it('reaches another tab, and keeps the field that one has edited', async () => {
    const storage = new FakeStorage();
    const other = await openPlanner({}, storage);
    const tab = await openPlanner({ tellOtherTabs: other.plans.invalidate }, storage);
    const plan = tab.create('A', 'quorum');
    await other.shows('A: quorum');
    editPlan(other.plans, plan, () => ({ name: 'B' }));
    await other.shows('B: quorum');
    editPlan(tab.plans, plan, () => ({ scenes: ['locks'] }));
    await other.shows('B: locks');
  });

  it('stays in the tab, marked as unsaved, if the worker fails', async () => {
    const { plans, controller } = testPlayground();
    controller.editPlan = () => Promise.reject(new Error('lost'));
    await loadPlans(plans);
    editPlan(plans, { name: 'A', scenes: [] }, () => ({}));
    await vi.waitFor(() => expect(shownPlans(plans)).toMatchObject([{ isUnsaved: true }]));
  });
});

describe('the plans of an earlier release', () => {
  it('are in a backup that is their first use, and leave local storage', async () => {
    const { actions, stored } = await openTab({ stored: new Map([[KEY, RELEASED]]) });
    expect(await actions.exportNamedRuns()).toMatchObject({ planCount: 1 });
    expect(stored.has(KEY)).toBe(false);
  });

  it('follow a run whose renaming is their first use', async () => {
    const { plans, rename, stored, shows } = await openTab();
    await rename('', 'Demo');
    stored.set(KEY, RELEASED);
    await rename('Demo', 'v1.2');
    await loadPlans(plans);
    await shows('A: run:v1%2E2');
  });

  it('stay in local storage if the worker cannot store them', async () => {
    const { plans, controller, stored } = testPlayground({ stored: new Map([[KEY, RELEASED]]) });
    const adoptPlans = (controller.adoptPlans = vi.fn(async () => false));
    await Promise.all([loadPlans(plans), loadPlans(plans)]);
    expect(adoptPlans).toHaveBeenCalledExactlyOnceWith(RELEASED);
    expect(stored.get(KEY)).toBe(RELEASED);
  });

  it('belong to one scope, also for Delete all stored data', async () => {
    const stored = new Map([KEY, `${KEY}.class`].map((key) => [key, RELEASED]));
    const { actions, plans, sent } = testPlayground({ stored, scope: 'class' });
    actions.deleteStored();
    await loadPlans(plans);
    expect([stored.has(KEY), stored.has(`${KEY}.class`)]).toEqual([true, false]);
    expect(sent).toEqual(['deleteStored']);
  });
});

describe('the shown plans', () => {
  it('follow a rename, and Delete all stored data', async () => {
    const { actions, create, rename, shows } = await openPlanner();
    await rename('', 'Demo');
    create('Week 1', 'run:Demo');
    await rename('Demo', 'Failover');
    await shows('Week 1: run:Failover');
    actions.deleteStored();
    await shows();
  });

  it('include those that are restored among several files', async () => {
    const [office, laptop] = [await openPlanner(), await openPlanner()];
    office.create('', 'quorum');
    const released = readFileSync('e2e/released/version-named-1/twice.runs.json', 'utf8');
    expect(await laptop.restore(await office.backup(), released)).toMatchObject({ failed: [] });
    await laptop.shows(': quorum');
  });

  it('leave out an invalid plan of a backup, which is reported', async () => {
    const [office, laptop] = [await openPlanner(), await openPlanner()];
    office.create('Week 1', 'quorum');
    const file = (await office.backup()).replace('"plans": [', '"plans": [{"id":"x"},');
    expect(await laptop.restore(file)).toMatchObject({
      plans: [{ type: 'added' }],
      failed: [{ reason: { where: expect.stringMatching(/^plans\.0\./) } }],
    });
    await laptop.shows('Week 1: quorum');
  });

  it('follow a new name that arrives in the run’s own file', async () => {
    const [office, laptop] = [await openPlanner(), await openPlanner()];
    await office.rename('', 'Demo');
    office.create('Week 1', 'run:Demo');
    await laptop.restore(await office.backup());
    await office.rename('Demo', 'Failover');
    const { file } = await office.controller.share({ time: 'stands' }, true);
    laptop.actions.openFile(new File([file], 'run.json'));
    await laptop.shows('Week 1: run:Failover');
  });
});
