/** Tests the page on school laptops, whose windows are short and whose scrollbars take up room. */
import type { Locator } from '@playwright/test';
import { expect, test } from '../support/playground.ts';
import { resize } from '../support/screen-size.ts';
import { expectRealScrollbars, LAPTOPS, REAL_SCROLLBARS } from '../support/scrollbars.ts';
import { collectSplitNumbers } from '../support/split-numbers.ts';
import { CALM, openState } from '../visual/cluster-states.ts';

test.use({ ...REAL_SCROLLBARS, viewport: LAPTOPS[0] });
test.beforeEach(({ page }) => expectRealScrollbars(page));

const FIVE = { ...CALM, options: { nodes: 5 } };
const PHONE = { width: 360, height: 740 };

const scrollbarWidth = (box: Locator): Promise<number> =>
  box.evaluate((each: HTMLElement) => each.offsetWidth - each.clientWidth - 2 * each.clientLeft);

for (const locale of ['en-US', 'zh-CN'])
  test.describe(locale, () => {
    test.use({ locale });

    test("numbers stay whole in a member's card @ci", async ({ playground, page }) => {
      await openState(page, FIVE, {});
      await page.locator('.member-button .disc').first().click();
      for (const { width, height } of [...LAPTOPS, { width: 1440, height: 900 }, PHONE]) {
        await resize(playground, width, height);
        await expect(page.locator('.member-card dd')).toHaveCount(4);
        expect(await page.evaluate(collectSplitNumbers), `at ${width} px`).toEqual([]);
      }
    });

    test("numbers stay whole in the leader's details @ci", async ({ playground, page }) => {
      const isolate = { at: 1_600_000, command: { type: 'isolate', nodes: ['etcd-1'] } } as const;
      await openState(page, { ...CALM, seconds: 4, commands: [isolate] }, { panels: 'member' });
      await page.getByRole('tabpanel').getByRole('button', { name: 'etcd-3' }).click();
      for (const { width, height } of [...LAPTOPS, { width: 1024, height: 650 }, PHONE]) {
        await resize(playground, width, height);
        await expect(page.getByRole('tabpanel').locator('.table').first()).toBeVisible();
        expect(await page.evaluate(collectSplitNumbers), `at ${width} px`).toEqual([]);
      }
    });
  });

for (const nodes of [3, 5])
  test(`a card shows Take over and its numbers with ${nodes} members @ci`, async ({
    playground,
    page,
  }) => {
    await openState(page, { ...CALM, options: { nodes } }, { panels: 'why.log' });
    await page
      .getByRole('button', { name: /^etcd-\d, follower/ })
      .first()
      .locator('.disc')
      .click();
    const card = page.locator('.member-card');
    for (const { width, height } of LAPTOPS) {
      await resize(playground, width, height);
      await expect(card.getByRole('button', { name: 'Take over' })).toBeInViewport({ ratio: 0.99 });
      expect(await scrollbarWidth(card), `at ${width} px`).toBe(0);
    }
  });

test("a card's links do not cover its numbers on a phone", async ({ page }) => {
  await page.setViewportSize(PHONE);
  await openState(page, CALM, { panels: 'why.log' });
  await page.locator('.member-button .disc').first().click();
  const card = page.locator('.member-card');
  await expect(card.getByRole('button', { name: 'Take over' })).toBeInViewport({ ratio: 0.99 });
  expect(await scrollbarWidth(card)).toBe(0);
});

test('the headline has no scrollbar in presentation mode @ci', async ({ playground, page }) => {
  await openState(page, FIVE, {});
  await page.getByRole('button', { name: 'Present' }).click();
  await expect(page.locator('.presenter-row')).toBeVisible();
  for (const { width, height } of LAPTOPS) {
    await resize(playground, width, height);
    expect(await scrollbarWidth(playground.headline), `at ${width} px`).toBe(0);
  }
});

test('the lanes of the space-time diagram stay apart @ci', async ({ playground, page }) => {
  await openState(page, FIVE, { stage: 'time', panels: 'why.log' });
  const names = page.locator('.space-time').getByText(/^(you|etcd-\d)$/);
  await expect(names).toHaveCount(6);
  for (const { width, height } of LAPTOPS) {
    await resize(playground, width, height);
    const [first = 0, second = 0] = await names.evaluateAll((all) =>
      all.slice(1).map((name) => name.getBoundingClientRect().top),
    );
    expect(Math.round(second - first), `at ${width} px`).toBeGreaterThanOrEqual(24);
    await expect(page.locator('.space-time')).toBeInViewport({ ratio: 0.99 });
  }
});
