/** A tab of an earlier release that is still open never writes the same run as a new tab. */
import type { Page } from '@playwright/test';
import { expect, test } from '../support/playground.ts';
import { ReleasedTab } from '../support/released-tab.ts';
import { RunsTab } from '../support/runs-tab.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

/** Opens the plain address, puts a key and returns the ID of the run. */
async function makeRun(page: Page): Promise<string> {
  await page.goto('./');
  await new RunsTab(page).put('w10');
  return page.evaluate<string>('history.state.address.id');
}

test.describe('a tab of an earlier release', FRESH_BROWSER, () => {
  test('does not get a run that a new tab has @ci', async ({ page, context }) => {
    const released = await ReleasedTab.open(context, await makeRun(page));
    expect(await released.seesOwner()).toBe(true);
    expect(await released.take()).toBe(false);
    const tab = new RunsTab(page);
    await tab.put('w11');
    await tab.reload();
    expect((await tab.look()).keys).toEqual(['w10', 'w11']);
  });

  for (const [state, replies] of [
    ['responsive', true],
    ['busy', false],
  ] as const)
    test(`keeps its run from a new tab while it is ${state} @ci`, async ({ page, context }) => {
      const released = await ReleasedTab.open(context, await makeRun(page));
      await page.close();
      expect(await released.take(replies)).toBe(true);
      expect(await released.write()).toBe(true);
      const before = await released.read();

      const tab = new RunsTab(await context.newPage());
      await tab.page.goto('./');
      await expect(tab.page.getByText('Your run is open in another tab')).toBeVisible();
      await tab.put('w11');
      expect((await tab.look()).keys).toEqual(['w11']);
      expect(await released.read()).toEqual(before);
      expect(await released.write()).toBe(true);

      await released.page.close();
      const runs = await tab.readAllRuns();
      expect(runs.map(({ branches }) => branches)).toEqual([[['w11']], [['w10']]]);
    });
});
