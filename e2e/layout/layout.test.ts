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
  const commands = [1, 2, 3].map((at) =>
    etcdctlAt(at * 500_000, 'put', `/registry/pods/default/web-${at}`, 'running'),
  );
  return standingLink(
    { ...newRunSpec(7, { ...defaultRunOptions(), nodes }), commands },
    3_000_000,
    {},
  );
}
const FEW = standing(3);
const MANY = standing(5);

async function open(page: Page, link: string, query = ''): Promise<void> {
  await page.goto(`./${query}#${link}`);
  await expect(page.locator('.timeline-slider[aria-valuetext^="3.000"]')).toBeVisible({
    timeout: 60_000,
  });
}

async function press(page: Page, keys: string): Promise<void> {
  for (const key of keys) {
    // What is typed into a field is no key of the page.
    await page.evaluate(() =>
      document.activeElement instanceof HTMLElement ? document.activeElement.blur() : undefined,
    );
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

    test('everything can be reached and read, and nothing moves when something is told', async ({
      page,
    }) => {
      await open(page, FEW);
      for (const language of ['English', 'Chinese']) {
        for (const keys of OPEN) {
          await press(page, keys);
          await expectNoFaults(page, `${language}, open: ${keys}`);
          // A phone has its legend in the help.
          if (width > 1000 && !/[va]/.test(keys))
            await expect(page.locator('.cluster-view-top > .legend'), keys).toBeInViewport({
              ratio: 1,
            });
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

test('a window that is made low shows the whole ring and the log of every member', async ({
  page,
  playground,
}) => {
  await playground.openCluster(7);
  await playground.openPanel('Log');
  await page.setViewportSize({ width: 1280, height: 600 });
  await expect(page.locator('.log-names li').nth(2)).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('region', { name: 'Stage' })).toBeInViewport({ ratio: 1 });
});

test('the safety panel, a typed line and the card of a member fit a low window', async ({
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

test('on a phone each hint leads to where its result is', async ({ page, playground }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  // Its leader is etcd-3, so the line of a put names an endpoint and takes two rows.
  await playground.openCluster(7);
  const next = page.getByRole('region', { name: 'What to do next' });
  await next.getByRole('button', { name: 'Not now' }).click();
  await next.getByRole('button', { name: 'Put a key' }).click();
  await expect(playground.answers.getByText('OK')).toBeInViewport({ ratio: 0.9 });
  await next.getByRole('button', { name: 'Show the logs' }).click();
  await expect(page.locator('.log-card')).toBeInViewport({ ratio: 0.9 });
  await next.getByRole('button', { name: /^Kill/ }).click();
  await expect(page.getByRole('region', { name: 'Stage' })).toBeInViewport({ ratio: 0.9 });
});

const PROJECTORS = [
  [1280, 800],
  [1280, 720],
  [1024, 768],
  [1440, 900],
] as const;
/** The first is the size that “Share” proposes. */
const FRAMES = [
  [800, 520],
  [800, 600],
  [640, 480],
  [1000, 400],
  [360, 520],
] as const;

/** Opens each in each size, and closes it again. */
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
  test(`a room sees the whole ring of ${members}, whatever else is open`, async ({ page }) => {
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

  test(`inside another page the whole ring of ${members} is seen, whatever its size`, async ({
    page,
  }) => {
    await open(page, link, '?embed');
    await walk(page, FRAMES, { n: '.request-form' });
  });
}

test('a room that asks why sees the answer in the place of the terminal', async ({
  page,
  playground,
}) => {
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
  test(`a room sees every member of the scenario ${scenario} with its name, beside what is said of it`, async ({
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
