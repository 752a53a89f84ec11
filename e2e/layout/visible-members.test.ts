/** Checks that short windows and a presenter's member card leave all three members in view. */
import type { Page } from '@playwright/test';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { pausedLink } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';
import { EVERY_FRAME } from '../support/projector.ts';

const LINK = pausedLink(newRunSpec(7, defaultRunOptions()), 3_000_000, {});

/** Phones in landscape, and laptops at 200% zoom. */
const SHORT = [
  [568, 320],
  [667, 320],
  [740, 360],
  [812, 300],
  [844, 340],
  [932, 380],
  [512, 384],
  [640, 360],
  [683, 325],
  [720, 450],
  [960, 480],
] as const;
const PROJECTORS = [
  [1024, 768],
  [1280, 720],
  [1366, 650],
  [1920, 1080],
] as const;

/** Counts the members whose disc and text are neither covered nor scrolled out of view. */
const countWholeMembers = (page: Page): Promise<number> =>
  page.locator('.member-button').evaluateAll(async (members) => {
    // The drawing follows a resize one render later.
    await new Promise((resolve) => {
      requestAnimationFrame(() => requestAnimationFrame(resolve));
    });
    return members.filter((member) =>
      [...member.querySelectorAll('.disc, text')].every((part) => {
        const { left, right, top, bottom } = part.getBoundingClientRect();
        return [
          document.elementFromPoint(left + 2, top + 2),
          document.elementFromPoint(right - 2, bottom - 2),
        ].every((hit) => hit?.matches('.cluster-view-area *:not(.member-card, .member-card *)'));
      }),
    ).length;
  });

async function expectWholeMembers(page: Page, message: string): Promise<void> {
  await expect.poll(() => countWholeMembers(page), { ...EVERY_FRAME, message }).toBe(3);
}

for (const locale of ['en-US', 'zh-CN']) {
  test.describe(locale, () => {
    test.use({ locale });

    test.beforeEach(async ({ page }) => {
      await page.goto(`./#${LINK}`);
      await expect(page.locator('.timeline-slider[aria-valuetext^="3.000"]')).toBeVisible();
    });

    test('a short window shows three whole members on a first visit', async ({ page }) => {
      await expect(page.locator('.introduction')).toBeVisible();
      for (const [width, height] of SHORT) {
        await page.setViewportSize({ width, height });
        await expectWholeMembers(page, `${width} × ${height}`);
      }
    });

    test("a member's card hides no member in presentation mode", async ({ page }) => {
      await page.keyboard.press('w');
      await expect(page.locator('.presentation-leave')).toBeVisible();
      for (const [width, height] of PROJECTORS) {
        await page.setViewportSize({ width, height });
        for (const key of '123') {
          await page.keyboard.press(key);
          const card = page.getByRole('region', { name: `etcd-${key}`, exact: true });
          await expect(card).toBeInViewport({ ratio: 0.99 });
          await expectWholeMembers(page, `etcd-${key} at ${width} × ${height}`);
        }
      }
    });
  });
}
