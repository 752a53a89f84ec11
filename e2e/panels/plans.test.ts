/** The planner keeps a teacher's plans. */
import type { Page } from '@playwright/test';
import { axeViolations } from '../support/accessibility.ts';
import { expect, test } from '../support/playground.ts';
import { RunsTab } from '../support/runs-tab.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

const TEACHERS = '?page=course/teachers';

function plannerOf(page: Page) {
  const card = page.getByRole('region', { name: 'Plan your own lecture' });
  return {
    card,
    scenes: card.getByRole('rowheader'),
    name: card.getByLabel('Plan name'),
    list: card.getByLabel('Your plans'),
    click: (name: string) => card.getByRole('button', { name, exact: true }).click(),
  };
}

test(
  'plans outlast the course, a link, a second tab and a move @ci',
  FRESH_BROWSER,
  async ({ page, playground }) => {
    const { card, scenes, name, list, click } = plannerOf(page);
    await page.goto(TEACHERS);
    await click('Add');
    await name.fill('Week 1');
    await click('Add');
    await playground.goTo('Course');
    await page.getByRole('link', { name: 'For teachers' }).click();
    await expect(scenes).toHaveCount(2);
    await expect(name).toHaveValue('Week 1');

    const other = await page.context().newPage();
    const second = plannerOf(other);
    await other.goto(`${TEACHERS}&lecture=quorum`);
    await expect(second.scenes).toHaveCount(1);
    await expect(list.getByRole('option')).toHaveText(['Week 1 · 2 scenes']);
    await second.click('Add');
    await expect(list.getByRole('option')).toHaveText([/^Unnamed plan/, 'Week 1 · 2 scenes']);
    await expect(name).toHaveValue('Week 1');

    // This tab's history entry has the plan's earlier scenes.
    await playground.goTo('Course');
    await second.list.selectOption('Week 1 · 2 scenes');
    await second.click('Add');
    await other.close();
    await page.goBack();
    await expect(scenes).toHaveCount(3);
    await page.reload();
    await expect(name).toHaveValue('Week 1');

    const download = page.waitForEvent('download');
    await click('Save named runs');
    await expect(card).toContainText('Saved 2 lecture plans in one file.');
    await click('Delete');
    expect(await axeViolations(page)).toEqual([]);
    await click('Delete plan');
    await expect(list.getByRole('option')).toHaveText([/^Unnamed plan/]);
    await card.locator('input[type=file]').setInputFiles(await (await download).path());
    await expect(page.getByRole('dialog')).toContainText('Added the lecture plan “Week 1”');
    await page.keyboard.press('Escape');
    await expect(list.getByRole('option')).toHaveText(['Week 1 · 3 scenes', /^Unnamed plan/]);
    await click('New plan');
    await expect(card).toContainText('Your plan is empty.');
  },
);

test('the planner says that a full storage has refused a plan', FRESH_BROWSER, async ({ page }) => {
  const { card, scenes, click } = plannerOf(page);
  await page.goto(TEACHERS);
  await expect(card).toContainText('Your plan is empty.');
  for (const worker of page.workers())
    await worker.evaluate(() => {
      IDBObjectStore.prototype.put = () => {
        throw new DOMException('full', 'QuotaExceededError');
      };
    });
  await click('Add');
  await expect(scenes).toHaveCount(1);
  await expect(card.getByRole('alert')).toContainText('storage is full or blocked');
});

test('the planner finds a run that another tab renames', FRESH_BROWSER, async ({ page }) => {
  const tab = new RunsTab(page);
  const nameRun = async (name: string): Promise<void> => {
    await tab.ownRow.getByRole('textbox').fill(name);
    await tab.ownRow.getByRole('textbox').press('Enter');
    await expect(tab.ownRow).toContainText(name);
  };
  await tab.playground.open();
  await tab.put('demo');
  await tab.showRuns();
  await nameRun('Monday');
  const other = await page.context().newPage();
  const { card, scenes, click } = plannerOf(other);
  await other.goto(TEACHERS);
  await click('Add run');
  await expect(scenes).toHaveText(['1. Monday']);
  await nameRun('Tuesday');
  await expect(scenes).toHaveText(['1. Tuesday']);
  expect(await card.getByRole('alert').allInnerTexts()).toEqual([]);
  // An outdated list would offer the old name as a run that is not in the plan.
  await expect(card.getByRole('option', { name: /^Monday/ })).toHaveCount(0);
  await expect(card.getByRole('alert')).toHaveCount(0);
});

test('the planner takes over the plans of an earlier release', FRESH_BROWSER, async ({ page }) => {
  const { scenes, name } = plannerOf(page);
  const key = 'etcd-playground.plans.1';
  const plan = { id: '7', name: 'Week 1', scenes: ['quorum', 'locks'], editedAt: 5, replaces: [] };
  await page.goto('?page=course');
  await page.evaluate((entry) => localStorage.setItem(entry.key, entry.text), {
    key,
    text: JSON.stringify({ 7: plan }),
  });
  await page.getByRole('link', { name: 'For teachers' }).click();
  await expect(name).toHaveValue('Week 1');
  expect(await page.evaluate((item) => localStorage.getItem(item), key)).toBeNull();
  await page.goto(TEACHERS);
  await expect(name).toHaveValue('Week 1');
  await expect(scenes).toHaveCount(2);
});

test(
  'the planner marks a plan that was edited on both computers',
  FRESH_BROWSER,
  async ({ page, browser, baseURL }) => {
    const profile = await browser.newContext({ ...(baseURL && { baseURL }) });
    const laptop = await profile.newPage();
    const [office, hall] = [plannerOf(page), plannerOf(laptop)];
    const move = async (): Promise<void> => {
      const download = page.waitForEvent('download');
      await office.click('Save named runs');
      await hall.card.locator('input[type=file]').setInputFiles(await (await download).path());
    };
    await Promise.all([page.goto(TEACHERS), laptop.goto(TEACHERS)]);
    await office.click('Add');
    await office.name.fill('Week 1');
    await move();
    await expect(laptop.getByRole('dialog')).toContainText('Added the lecture plan “Week 1”');
    await laptop.keyboard.press('Escape');
    await hall.click('Add example');
    await office.click('Add');
    await move();
    await expect(laptop.getByRole('dialog')).toContainText('“Week 1” was edited on both computers');
    await laptop.keyboard.press('Escape');
    await expect(hall.list.getByRole('option')).toHaveText([
      'Week 1 · 2 scenes',
      /^Week 1 \(.+\) · 2 scenes · edited on both computers$/,
    ]);
    await hall.list.selectOption({ index: 1 });
    await expect(hall.card).toContainText('This plan was edited on both computers.');
    await profile.close();
  },
);
