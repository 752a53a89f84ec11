/**
 * Checks that nothing is clipped or covered across window sizes, panel combinations and both
 * languages (see geometry.ts). Each size uses one page with a paused run.
 */
import type { Page } from '@playwright/test';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { findLayoutDefects, controlBounds } from '../support/geometry.ts';
import { expect, FULL_MOTION, test } from '../support/playground.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';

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
/** Panel combinations to test, as shortcut keys. */
const OPEN = ['', 'l', 'n', 'ln', 'e', 't', 'lnt', 'lnet', 'v', 'a'] as const;

/** Returns a link to a run paused after three writes. */
function pausedRunLink(nodes: number): string {
  const commands = [1, 2, 3].map((at) =>
    etcdctlAt(at * 500_000, 'put', `/registry/pods/default/web-${at}`, 'running'),
  );
  return pausedLink(
    { ...newRunSpec(7, { ...defaultRunOptions(), nodes }), commands },
    3_000_000,
    {},
  );
}
const FEW = pausedRunLink(3);
const MANY = pausedRunLink(5);

async function open(page: Page, link: string, query = ''): Promise<void> {
  await page.goto(`./${query}#${link}`);
  await expect(page.locator('.timeline-slider[aria-valuetext^="3.000"]')).toBeVisible({
    timeout: 60_000,
  });
}

async function press(page: Page, keys: string): Promise<void> {
  for (const key of keys) {
    // Shortcuts are ignored while a field has focus.
    await page.evaluate(() =>
      document.activeElement instanceof HTMLElement ? document.activeElement.blur() : undefined,
    );
    await page.keyboard.press(key);
  }
}

/**
 * Closes all panels. On small screens opening one panel closes another, so repeating the shortcuts
 * would not restore the layout.
 */
async function closePanels(page: Page): Promise<void> {
  const open = page.locator('.panel-buttons [aria-pressed="true"]');
  while ((await open.count()) > 0) await open.first().click();
}

/**
 * Polls until the layout has no defects. A panel may still be loading, or a drawing may still be
 * resizing.
 */
async function expectNoFaults(page: Page, what: string): Promise<void> {
  await expect
    .poll(async () => findLayoutDefects(page), { message: what, timeout: 20_000 })
    .toEqual([]);
}

for (const [width, height] of SIZES) {
  test.describe(`${width} × ${height}`, () => {
    test.use({ viewport: { width, height } });

    test('all content is reachable and readable, and a notice causes no layout shift', async ({
      page,
    }) => {
      await open(page, FEW);
      for (const language of ['English', 'Chinese']) {
        for (const keys of OPEN) {
          await press(page, keys);
          await expectNoFaults(page, `${language}, open: ${keys}`);
          // On phones, the legend is in the help dialog.
          if (width > 1000 && !/[va]/.test(keys))
            await expect(page.locator('.cluster-view-top > .legend'), keys).toBeInViewport({
              ratio: 1,
            });
          await press(page, keys.replaceAll(/[let]/g, ''));
          await closePanels(page);
        }
        await page.locator('.page-tools [lang]').click();
      }
      const before = await controlBounds(page);
      await press(page, 'b');
      await expect(page.locator('.branches-button')).toHaveCount(1);
      await page.keyboard.press('Control+z');
      await expect(page.locator('.notice')).toBeVisible({ timeout: 20_000 });
      await expectNoFaults(page, 'a notice');
      const after = await controlBounds(page);
      const both = Object.keys(before).filter((name) => name in after);
      expect(both.length).toBeGreaterThan(10);
      for (const name of both) expect.soft(after[name], name).toBe(before[name]);
    });
  });
}

test("a short window shows the whole ring and every member's log", async ({ page, playground }) => {
  await playground.openCluster(7);
  await playground.openPanel('Log');
  await page.setViewportSize({ width: 1280, height: 600 });
  await expect(page.locator('.log-names li').nth(2)).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('region', { name: 'Cluster view' })).toBeInViewport({ ratio: 1 });
});

test('the safety panel, a long command and the member card fit a short window', async ({
  page,
  playground,
}) => {
  await page.setViewportSize({ width: 1280, height: 600 });
  await open(page, FEW);
  await press(page, 'e');
  await page.getByRole('tab', { name: 'Safety' }).click();
  await expect(page.getByRole('table')).toHaveCount(1);
  await expectNoFaults(page, 'safety');
  await press(page, 'e');
  await playground.type(
    `echo ${Array.from({ length: 12 }, (_, at) => `--key-${'x'.repeat(at)}`).join(' ')} > /dev/null`,
  );
  await expect(playground.output).toContainText('/dev/null');
  await expectNoFaults(page, 'a line');
  await press(page, 't');
  await page.setViewportSize({ width: 853, height: 400 });
  await press(page, '1');
  const details = page.locator('.member-card').getByRole('button', { name: 'Details' });
  await details.focus();
  await expect(details).toBeInViewport({ ratio: 0.9 });
  await expect(page.locator('.member-card')).toBeInViewport({ ratio: 1 });
});

test('on a phone, each hint scrolls its result into view', async ({ page, playground }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  // With this seed etcd-3 is the leader, so the put command includes an endpoint and wraps to two
  // lines.
  await playground.openCluster(7);
  const next = page.getByRole('region', { name: 'Suggested next step' });
  await next.getByRole('button', { name: 'Not now' }).click();
  await next.getByRole('button', { name: 'Put a key' }).click();
  await expect(playground.answers.getByText('OK')).toBeInViewport({ ratio: 0.9 });
  await next.getByRole('button', { name: 'Show the logs' }).click();
  await expect(page.locator('.log-card')).toBeInViewport({ ratio: 0.9 });
  await next.getByRole('button', { name: /^Kill/ }).click();
  await expect(page.getByRole('region', { name: 'Cluster view' })).toBeInViewport({ ratio: 0.9 });
});

const PROJECTORS = [
  [1280, 800],
  [1280, 720],
  [1024, 768],
  [1440, 900],
] as const;
/** Embed sizes. The first is the one that the Share dialog suggests. */
const FRAMES = [
  [800, 520],
  [800, 600],
  [640, 480],
  [1000, 400],
  [360, 520],
] as const;

/** Opens and closes each panel at each size, checking the layout. */
async function walk(
  page: Page,
  sizes: readonly (readonly [number, number])[],
  opened: Readonly<Record<string, string>>,
): Promise<void> {
  for (const [width, height] of sizes) {
    await page.setViewportSize({ width, height });
    await expectNoFaults(page, `${width} × ${height}`);
    for (const [key, part] of Object.entries(opened)) {
      await press(page, key);
      await expect(page.locator(part)).toHaveCount(1);
      await expectNoFaults(page, `${width} × ${height}, open: ${key}`);
      await press(page, key);
    }
  }
}

for (const [members, link] of Object.entries({ three: FEW, five: MANY })) {
  test(`presentation mode shows the whole ring of ${members} members with any panel open`, async ({
    page,
  }) => {
    await open(page, link);
    await press(page, 'w');
    await expect(page.locator('.presentation-leave')).toBeVisible();
    await walk(page, PROJECTORS, {
      l: '.log-card',
      n: '.request-form',
      e: '.why-answer',
      t: '.terminal',
    });
    await press(page, 'p');
    await expect(page.locator('.choosing')).toBeVisible();
    await walk(page, PROJECTORS, {});
  });

  test(`an embed shows the whole ring of ${members} members at any size`, async ({ page }) => {
    await open(page, link, '?embed');
    await walk(page, FRAMES, { n: '.request-form' });
  });
}

test('in presentation mode, an explanation replaces the terminal', async ({ page, playground }) => {
  await open(page, FEW);
  await press(page, 'wt');
  await expect(playground.terminal).toBeVisible();
  await playground.member('etcd-2').locator('.disc').click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Why/ }).first().click();
  await expect(page.getByRole('heading', { name: /^Why .*etcd-2/ })).toBeInViewport();
  await expect(playground.terminal).toBeHidden();
});

for (const [scenario, part] of Object.entries({
  'two-leaders': '.cut',
  'log-truncated': '.log-card',
})) {
  test(`presentation mode shows every member's name next to the text of scenario ${scenario}`, async ({
    page,
  }) => {
    await page.goto(`./?lesson=${scenario}&beat=2`);
    await expect(page.locator('.lesson-next')).toBeEnabled({ timeout: 60_000 });
    await press(page, 'w');
    await expect(page.locator('.presentation-leave')).toBeVisible();
    await page.setViewportSize({ width: 1280, height: 800 });
    await expect(page.locator(part).first()).toBeInViewport({ ratio: 0.9 });
    await walk(page, PROJECTORS, {});
  });
}
