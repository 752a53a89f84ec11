import { expect, type Page } from '@playwright/test';
import { Playground } from '../support/playground.ts';
import { FRESH_BROWSER, test } from '../support/shared-tab.ts';

const SIMULATOR = /\/assets\/simulation-thread-[^/]*\.js$/;
const STARTING = 'Starting a simulated etcd cluster.';

/** Holds back the simulator's code until the returned function is called. */
async function holdSimulator(page: Page): Promise<() => void> {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.context().route(SIMULATOR, (route) => released.then(() => route.continue()));
  return release;
}

const membersOf = (page: Page) =>
  page.locator('[data-member]').evaluateAll((all) => all.map(({ dataset }) => dataset['member']));

test(
  'a first visit shows the members before the simulator arrives, and a later one does not guess',
  FRESH_BROWSER,
  async ({ page }) => {
    const release = await holdSimulator(page);
    await page.goto('./');
    const waiting = page.getByRole('img', { name: STARTING });
    await expect(waiting.getByText('not started')).toHaveCount(3);
    const expected = await membersOf(page);

    release();
    await new Playground(page).waitForLeader();
    await expect(waiting).toHaveCount(0);
    expect(await membersOf(page)).toEqual(expected);

    // The stored run may have any number of members.
    await holdSimulator(page);
    await page.reload();
    await expect(page.getByText(STARTING)).toHaveCount(2);
    await page.evaluate(() => indexedDB.databases());
    await expect(waiting).toHaveCount(0);
    // It may also have keys.
    await expect(page.locator('.key-table')).toHaveText(/^The keys appear here once/);
  },
);
