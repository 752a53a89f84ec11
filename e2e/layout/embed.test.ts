/** The HTML that the Share dialog offers, opened at its suggested size. */
import type { Page } from '@playwright/test';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { collectLayoutDefects } from '../support/layout-defects.ts';
import { LessonCard } from '../support/lesson-card.ts';
import { pausedLink } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

const embedHtml = (page: Page) => page.locator('input[value^="<iframe"]').inputValue();

async function openEmbed(page: Page, html: string) {
  const [, source = '', width, height] =
    /src="([^"]+)".* width="(\d+)" height="(\d+)"/.exec(html) ?? [];
  await page.setViewportSize({ width: Number(width), height: Number(height) });
  await page.goto(source);
  await expect(page.getByRole('button', { name: 'Open full page' })).toBeVisible();
}

async function expectWhole(page: Page) {
  await expect(page.getByRole('status', { name: /is leader in term/ })).toBeVisible();
  await expect(page.locator('.member-button')).toHaveCount(5);
  for (const part of [page.locator('.log-card'), page.getByRole('button', { name: 'Table' })])
    await expect(part).toBeInViewport({ ratio: 0.99 });
  await expect.poll(() => page.evaluate(collectLayoutDefects, { fits: true })).toEqual([]);
}

test('an embed has the panels of the view that it was copied from', async ({
  playground,
  page,
}) => {
  await playground.openCluster(7, { nodes: 5 });
  await playground.pause();
  await page.getByRole('tab', { name: 'Safety' }).click();
  await page.getByRole('button', { name: 'Share' }).click();
  const wide = await embedHtml(page);
  await page.getByLabel('Include the side panels').uncheck();
  const narrow = await embedHtml(page);

  await openEmbed(page, wide);
  await expect(page.getByRole('tab', { selected: true })).toHaveText(['Client', 'Safety']);
  await expectWhole(page);

  await openEmbed(page, narrow);
  await expect(page.getByRole('tab')).toHaveCount(0);
  await expectWhole(page);
  await page.setViewportSize({ width: 360, height: 680 });
  await expect(page.getByRole('button', { name: 'Table' })).toBeInViewport({ ratio: 0.99 });
});

test('an embed that is copied during a lesson shows that step', async ({ page }) => {
  const card = new LessonCard(page);
  await card.open('terms-and-elections', 2);
  await page.getByRole('button', { name: 'Share' }).click();
  await openEmbed(page, await embedHtml(page));
  await card.isAt(2);
  await expect(page.locator('.lesson-picture')).toBeInViewport({ ratio: 0.99 });
});

test('a narrow embed does not focus its terminal on load', FRESH_BROWSER, async ({ page }) => {
  // Playwright's own scripts count as user activity.
  await page.addInitScript(() =>
    Object.defineProperty(navigator, 'userActivation', { value: { hasBeenActive: false } }),
  );
  const link = pausedLink(newRunSpec(7, defaultRunOptions()), 1_000_000, { panels: 'terminal' });
  await page.setViewportSize({ width: 720, height: 540 });
  await page.goto(`./?embed#${link}`);
  const prompt = page.locator('.terminal-line input');
  await expect(prompt).toBeVisible();
  await expect(prompt).not.toBeFocused();
});
