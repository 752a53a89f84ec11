/** Every run that the user has changed is stored whole, and no other run is. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { unpack } from '#runtime/testing/packed-files.ts';
import { leavePlayground, writeStorage } from '../released/storage.ts';
import { expect, test } from '../support/playground.ts';
import { duplicateTab, RunsTab, sharedFile, sharedLink } from '../support/runs-tab.ts';
import { FRESH_BROWSER, LOADS_PAGE } from '../support/shared-tab.ts';

test.use(LOADS_PAGE);

const released = (file: string): Buffer =>
  readFileSync(new URL(`../released/${file}`, import.meta.url));

async function visit(page: Page): Promise<RunsTab> {
  await page.goto('./');
  return new RunsTab(page);
}

/** Opens the plain address, and puts the key `w10`. */
async function withOwnRun(page: Page): Promise<RunsTab> {
  const tab = await visit(page);
  await tab.put('w10');
  return tab;
}

/** Returns the databases of runs. A scope's list of runs has one of its own. */
const runDatabases = (page: Page): Promise<readonly string[]> =>
  page.evaluate(async () =>
    (await indexedDB.databases())
      .map(({ name = '' }) => name)
      .filter((name) => !name.endsWith('/runs')),
  );

for (const what of ['example', 'scenario'] as const)
  test(`your run can be restored after a reload of the ${what} that replaced it @ci`, async ({
    page,
  }) => {
    const tab = await withOwnRun(page);
    await tab.open(what);
    await expect(page.getByRole('button', { name: 'Restore previous cluster' })).toBeVisible();
    await tab.reload();
    expect((await tab.look()).keys).toEqual([]);
    await tab.undo();
    await expect(tab.log).toContainText('w10');
  });

for (const what of ['link', 'runFile'] as const)
  test(`a ${what} that was changed in the past keeps its original branch and bookmark @ci`, async ({
    page,
    playground,
  }) => {
    const tab = await visit(page);
    await tab.open(what);
    await playground.timeline.focus();
    await playground.bookmark();
    await playground.timeline.press('Home');
    await expect.poll(() => playground.seconds()).toBe(0);
    // Act while paused, because a slow page would play beyond the original branch's end first.
    await playground.type('etcdctl get a');
    const branches = page.getByRole('button', { name: /^2 branches · 1 bookmark/ });
    await expect(branches).toBeVisible();
    await tab.put('w10');
    await tab.reload();
    await expect(tab.log).toContainText('w10');
    await expect(branches).toBeVisible();
    await branches.click();
    await page.getByRole('button', { name: 'Switch: Branch 1' }).click();
    await expect(tab.log).toContainText('sent');
    await expect(tab.log).not.toContainText('w10');
  });

test('a cluster that was started from a link outlasts its tab @ci', async ({ context }) => {
  const first = new RunsTab(await context.newPage());
  await first.open('link');
  await first.open('newCluster');
  await first.put('w10');
  await first.close();
  await expect((await visit(await context.newPage())).log).toContainText('w10');
});

test('a link leaves your run to a second tab, and leads to it as well @ci', async ({
  page,
  context,
}) => {
  const first = await withOwnRun(page);
  await first.open('link');
  const second = await visit(await context.newPage());
  await expect(second.log).toContainText('w10');
  await expect(second.page.getByText(/another tab/i)).toBeHidden();
  await second.open('newCluster');
  await first.showRuns();
  await first.rows.getByRole('button', { name: 'Open', exact: true }).click();
  await expect(first.log).toContainText('w10');
});

test('a duplicate of a tab gets a copy of its changed link', async ({ page }) => {
  const first = await visit(page);
  await first.open('link');
  await first.put('w10');
  await expect(page).not.toHaveURL(/#./);
  const second = new RunsTab(await duplicateTab(page));
  await expect(second.log).toContainText('w10');
  await expect(second.log).toContainText('sent');
  await second.put('w11');
  await second.reload();
  await expect(second.log).toContainText('w11');
  await first.reload();
  await expect(first.log).toContainText('w10');
  await expect(first.log).not.toContainText('w11');
});

test('a run file returns to its moment, however soon the page reloads @ci', async ({
  page,
  playground,
}) => {
  const tab = await visit(page);
  await playground.pause();
  // Long enough to be still replaying at the first reload.
  await tab.openFile('long.json', sharedFile(7, 300_000_000));
  await expect(playground.runLine).toContainText('seed 7 ');
  for (let reloads = 0; reloads < 2; reloads++) {
    await tab.reload();
    await expect(playground.runLine).toContainText('seed 7 ');
    await expect.poll(() => playground.seconds(), { timeout: 90_000 }).toBe(300);
    await expect(tab.log).toContainText('sent');
  }
});

test(
  'a run in a released history entry opens whole, and is stored @ci',
  FRESH_BROWSER,
  async ({ page, playground, context }) => {
    const { hash, state } = JSON.parse(released('version-entry-1/changed.entry.json').toString());
    await leavePlayground(page);
    await page.evaluate((entry) => history.replaceState(entry.state, '', `./${entry.hash}`), {
      hash,
      state,
    });
    const expectWhole = async (tab: RunsTab): Promise<void> => {
      await expect(tab.log).toContainText('w10');
      await expect(tab.log).toContainText('sent');
      await expect(
        tab.page.getByRole('button', { name: 'Bookmark 1: go to this bookmark' }),
      ).toBeVisible();
      await expect.poll(() => tab.playground.seconds()).toBe(7.413);
    };
    const tab = new RunsTab(page);
    for (let reloads = 0; reloads < 2; reloads++) {
      await tab.reload();
      await expectWhole(tab);
    }
    await tab.open('newCluster');
    await playground.pause();
    const other = await visit(await context.newPage());
    await other.showRuns();
    await other.rows.getByRole('button', { name: 'Open', exact: true }).click();
    await expectWhole(other);
  },
);

test(
  'a scope opens its released run, and has runs of its own @ci',
  FRESH_BROWSER,
  async ({ page, playground }) => {
    const files = [...unpack(released('version-1/everything.storage'))];
    await leavePlayground(page);
    await writeStorage(
      page,
      new Map(files.map(([path, bytes]) => [path.replace('/main/', '/scope-class/'), bytes])),
    );
    const tab = await withOwnRun(page);
    await page.goto('./?scope=class');
    const branches = page.getByRole('button', { name: /^2 branches · 1 bookmark/ });
    await expect(branches).toBeVisible({ timeout: 60_000 });
    await tab.open('scenario');
    await tab.reload();
    await tab.showRuns();
    await expect(tab.rows).toHaveText([/demo\.play/, /4 members/]);
    await tab.rows.getByRole('button', { name: 'Open', exact: true }).click();
    await expect(branches).toBeVisible({ timeout: 60_000 });
    await expect.poll(() => playground.seconds()).toBe(460.105);
    await page.goto('./');
    await expect(tab.log).toContainText('w10');
  },
);

test('looking at a link, an example or a lesson stores no run @ci', async ({
  page,
  playground,
}) => {
  const tab = new RunsTab(page);
  await tab.open('link');
  await playground.resume();
  await expect.poll(() => playground.seconds()).toBeGreaterThan(5);
  await playground.pause();
  await playground.timeline.press('Home');
  await tab.reload();
  await (await tab.showLesson('example')).finishStep();
  await (await tab.showLesson('lesson')).advanceTo(2);
  await playground.goTo('Playground');
  await tab.look();
  expect(await runDatabases(page)).toEqual([]);
  await tab.put('w10');
  expect(await runDatabases(page)).toHaveLength(1);
});

test('an embed stores nothing, even if it is changed', async ({ page, playground }) => {
  await page.goto(`./?embed#${sharedLink(7)}`);
  const { leader } = await playground.waitForLeader();
  await playground.clickMemberAction(leader, 'Kill');
  await expect(playground.member(leader)).toHaveAccessibleName(/down/);
  expect(await page.evaluate(() => indexedDB.databases())).toEqual([]);
  await page.reload();
  await expect(playground.member(leader)).toHaveAccessibleName(/leader.*, up/);
});

test('a reload of an example that was changed offers the changed cluster', async ({
  page,
  playground,
}) => {
  await page.goto('./?page=examples');
  await page.getByRole('link', { name: 'Leader failure' }).click();
  await playground.clickMemberAction('etcd-2', 'Kill');
  await expect(playground.member('etcd-2')).toHaveAccessibleName(/down/);
  await page.reload();
  await expect(page.getByText('The cluster that you changed is kept in Runs.')).toBeVisible();
  await page.getByRole('button', { name: 'Switch to the other cluster' }).click();
  await expect(page.getByRole('region', { name: 'Lesson' })).toBeHidden();
  await expect(playground.member('etcd-2')).toHaveAccessibleName(/down/);
});
