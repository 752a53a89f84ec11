/**
 * Nothing is cut off or covered, whatever is open, in both languages: a walk over the sizes of windows, by geometry
 * (geometry.ts). One page for each size stays open, and time stands in it.
 */
import type { Page } from '@playwright/test';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { findFaults, placesOf } from '../support/geometry.ts';
import { expect, FULL_MOTION, test } from '../support/playground.ts';
import { etcdctlAt, standingLink } from '../support/standing-link.ts';

test.use(FULL_MOTION);

const SIZES = [
  [1440, 900],
  [1280, 720],
  [1280, 600],
  [1024, 768],
  [1024, 730],
  [853, 400],
  [390, 844],
  [844, 390],
  [320, 640],
] as const;
/** Keys of the panels that are open together. */
const OPEN = ['', 'l', 'n', 'ln', 'e', 't', 'lnt', 'lnet', 'v', 'a'] as const;

/** Standing still after three writes. */
function standing(nodes: number): string {
  const commands = [1, 2, 3].map((at) => etcdctlAt(at * 500_000, 'put', `/registry/pods/default/web-${at}`, 'running'));
  return standingLink({ ...newRunSpec(7, { ...defaultRunOptions(), nodes }), commands }, 3_000_000, {});
}
const FEW = standing(3);
const MANY = standing(5);

async function open(page: Page, link: string): Promise<void> {
  await page.goto(`./#${link}`);
  await expect(page.locator('.tape-slider[aria-valuetext^="3.000"]')).toBeVisible({ timeout: 60_000 });
}

async function press(page: Page, keys: string): Promise<void> {
  for (const key of keys) {
    // What is typed into a field is no key of the page.
    await page.evaluate(() => (document.activeElement instanceof HTMLElement ? document.activeElement.blur() : undefined));
    await page.keyboard.press(key);
  }
}

/** On a small page one panel closes another: by keys alone one does not come back to where one was. */
async function closePanels(page: Page): Promise<void> {
  const open = page.locator('.panel-buttons [aria-pressed="true"]');
  while ((await open.count()) > 0) await open.first().click();
}

/** The page comes to be without faults: a panel may still be loaded, and a drawing follows its new size. */
async function expectNoFaults(page: Page, what: string): Promise<void> {
  await expect.poll(async () => findFaults(page), { message: what, timeout: 20_000 }).toEqual([]);
}

for (const [width, height] of SIZES) {
  test.describe(`${width} × ${height}`, () => {
    test.use({ viewport: { width, height } });

    test('everything can be reached and read, and nothing moves when something is told', async ({ page }) => {
      await open(page, FEW);
      for (const language of ['English', 'Chinese']) {
        for (const keys of OPEN) {
          await press(page, keys);
          await expectNoFaults(page, `${language}, open: ${keys}`);
          await press(page, keys.replaceAll(/[let]/g, ''));
          await closePanels(page);
        }
        await page.locator('.page-tools [lang]').click();
      }
      const before = await placesOf(page);
      await press(page, 'b');
      await expect(page.locator('.branches-button')).toHaveCount(1);
      await page.keyboard.press('Control+z');
      await expect(page.locator('.notice')).toBeVisible({ timeout: 20_000 });
      await expectNoFaults(page, 'a notice');
      const after = await placesOf(page);
      const both = Object.keys(before).filter((name) => name in after);
      expect(both.length).toBeGreaterThan(10);
      for (const name of both) expect.soft(after[name], name).toBe(before[name]);
    });
  });
}

test('a window that is made low shows the whole ring and the log of every member', async ({ page, playground }) => {
  await playground.openCluster(7);
  await playground.openPanel('Log');
  await page.setViewportSize({ width: 1280, height: 600 });
  await expect(page.locator('.log-names li').nth(2)).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('region', { name: 'Stage' })).toBeInViewport({ ratio: 1 });
});

for (const [width, height] of [
  [1280, 800],
  [1440, 900],
] as const) {
  test.describe(`a room that looks at ${width} × ${height}`, () => {
    test.use({ viewport: { width, height } });

    for (const [members, link] of Object.entries({ three: FEW, five: MANY })) {
      test(`sees the whole ring of ${members}, whatever else is open`, async ({ page }) => {
        await open(page, link);
        await press(page, 'w');
        await expect(page.locator('.room-leave')).toBeVisible();
        await expectNoFaults(page, 'the ring');
        await press(page, 'l');
        await expect(page.locator('.log-card')).toHaveCount(1);
        await expectNoFaults(page, 'the ring and the log');
      });
    }
  });
}
