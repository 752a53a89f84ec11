/** Checks that a drawn control can be named by its visible text, as voice control requires. */
import type { Page } from '@playwright/test';
import { axeViolations } from '../support/accessibility.ts';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { pausedLink } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';

const misnamed = (page: Page): Promise<readonly string[]> =>
  axeViolations(page, { rules: ['label-content-name-mismatch'] });

for (const locale of ['en-US', 'zh-CN']) {
  test.describe(locale, () => {
    test.use({ locale });

    test('the names of members, clients, bookmarks and branches start with their text', async ({
      page,
    }) => {
      const link = pausedLink(newRunSpec(3, defaultRunOptions()), 5_000_000, { at: '3000000' });
      await page.goto(`./#${link}&marks=500000.${encodeURIComponent('a name that is too long')}`);
      await expect(page.locator('.strip-flag text')).toContainText('…');
      await expect(page.locator('html')).toHaveAttribute('lang', new RegExp(locale.slice(0, 2)));
      await expect(page.locator('.clock')).toContainText('3.000');
      await page.locator('.kill-button').first().click();
      await expect(page.locator('.strip-branch')).toBeVisible();
      await expect(page.locator('.client-button').first()).toBeVisible();
      expect(await misnamed(page)).toEqual([]);
      await expect(page.locator('.strip-branch')).toHaveAccessibleName(/^(Branch|分支) 1/);
    });

    test("the names of a puzzle's members and messages start with their text", async ({ page }) => {
      await page.goto('?page=course/puzzles/two-leaders');
      // As the messages pile up, their labels are numbered, shortened and merged.
      for (const member of [0, 1, 2, 0, 0]) {
        await page.locator('.manual-target[data-type="member"]').nth(member).click();
        await page.getByRole('button', { name: /Fire election timer|触发选举/ }).click();
        await expect(page.getByRole('dialog')).toBeHidden();
        await expect(page.locator('.manual-chip').first()).toBeVisible();
        expect(await misnamed(page)).toEqual([]);
      }
      await expect(page.locator('.manual-chip b').filter({ hasText: /\d/ })).not.toHaveCount(0);
    });
  });
}
