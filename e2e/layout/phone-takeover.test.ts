/** A takeover on a phone, played by tapping only what is on the screen. */
import type { Locator, Page } from '@playwright/test';
import { axeViolationsInBothThemes } from '../support/accessibility.ts';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { pausedLink } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';
import { tapOnScreen } from '../support/touch.ts';

const PHONES = [
  { width: 360, height: 640 },
  { width: 390, height: 664 },
  { width: 740, height: 340 },
];
const WHOLE = { ratio: 0.99, timeout: 10_000 };

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Taps a target that must be whole on screen and large enough for a finger. */
async function tap(target: Locator): Promise<void> {
  await expect(target).toBeInViewport(WHOLE);
  const { width, height } = await target.evaluate((each) => each.getBoundingClientRect());
  expect(Math.min(width, height)).toBeGreaterThanOrEqual(44);
  await tapOnScreen(target);
}

async function takeOver(page: Page): Promise<void> {
  const view = { takes: 'etcd-1', panels: 'log.client' };
  await page.goto(`./#${pausedLink(newRunSpec(7, defaultRunOptions()), 3_000_000, view)}`);
  await expect(page.getByRole('heading', { name: 'You are etcd-1' })).toBeVisible();
}

for (const viewport of PHONES)
  test.describe(`${viewport.width} × ${viewport.height}`, () => {
    test.use({ viewport, hasTouch: true, isMobile: true });

    test('a takeover can be paused, stepped and run', async ({ page }) => {
      await takeOver(page);
      await tap(button(page, 'Pause'));
      await expect(button(page, 'Run')).toBeVisible();
      const clock = page.locator('.clock');
      const before = await clock.innerText();
      // A step can be shorter than the millisecond that the clock shows.
      await expect(async () => {
        await tap(button(page, 'Step'));
        await expect(clock).not.toHaveText(before, { timeout: 1_000 });
      }).toPass({ timeout: 60_000 });
      await tap(button(page, 'Run'));
      await expect(button(page, 'Pause')).toBeInViewport(WHOLE);
    });

    test('the request form gives way to all four answers, and returns with its text', async ({
      page,
      playground,
    }) => {
      await takeOver(page);
      const value = playground.requestForm.getByLabel('Value');
      await value.fill('draft');
      await tap(button(page, 'Send'));
      const choices = page.locator('.takeover-turn .lesson-answers button');
      await expect(choices).toHaveCount(4);
      for (const part of [page.locator('.takeover-question'), ...(await choices.all())])
        await expect(part).toBeInViewport(WHOLE);
      await expect(value).toBeHidden();
      await expect(button(page, 'Client')).toBeDisabled();
      expect(await axeViolationsInBothThemes(page)).toEqual([]);
      await tap(choices.first());
      await expect(page.getByText('Correct.')).toBeInViewport(WHOLE);
      await expect(value).toHaveValue('draft');
      await expect(button(page, 'Send')).toBeInViewport(WHOLE);
    });
  });
