/**
 * Compares the rendered page across the six ways to reach a moment. Set `ROUTE_SEEDS=1-100` for a
 * longer search.
 */
import type { Page } from '@playwright/test';
import { seedRange } from '#base/testing/sampling.ts';
import { collectPageErrors, expect, Playground, test } from '../support/playground.ts';
import { caughtUp, randomJourney, step } from '../support/random-journey.ts';
import { stopPainting } from '../support/without-painting.ts';

const MOMENT = {
  time: '.clock',
  headline: '.headline',
  members: '.member-place .member-button',
  clients: '.cluster-view-drawing .client-button',
  log: '.log-card',
  responses: '.client-responses li > div',
  watches: '.client-watches',
};
/** In the past, the timeline also shows what comes later. */
const PRESENT = {
  ...MOMENT,
  timeline: '.timeline-drawing .band, .timeline-mark > title, .past-notice',
};

/** Returns each part's words and the classes of its shapes. Notices can change the geometry. */
const rendered = (page: Page, parts: Readonly<Record<string, string>>) =>
  page.evaluate(async (selectors) => {
    const folded = '.client-item > button[aria-expanded="false"]';
    for (const button of document.querySelectorAll<HTMLElement>(folded)) button.click();
    await Promise.resolve();
    const describe = (node: Node): string[] =>
      node instanceof Element
        ? [
            node instanceof SVGElement ? node.classList.value : '',
            node.getAttribute('aria-label') ?? '',
            ...[...node.childNodes].flatMap(describe),
          ].filter(Boolean)
        : [node.textContent ?? ''];
    return Object.fromEntries(
      Object.entries(selectors).map(([name, selector]) => [
        name,
        [...document.querySelectorAll(selector)].flatMap(describe),
      ]),
    );
  }, parts);

async function switchBranch(playground: Playground): Promise<void> {
  const { page } = playground;
  await page.locator('.branches-button').click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Switch/ })
    .click();
  await caughtUp(playground);
}

// The seeds share the recipient's loaded page.
test.describe.configure({ mode: 'default' });
let recipient: Playground;
let recipientErrors: readonly string[];
test.beforeAll(async ({ browser }) => {
  recipient = new Playground(await browser.newPage());
  recipientErrors = collectPageErrors(recipient.page);
});
test.afterAll(() => recipient.page.close());

for (const seed of seedRange('ROUTE_SEEDS', '3-4'))
  test(`journey ${seed} looks the same by every route @full`, async ({ playground, page }) => {
    await page.goto('./');
    await stopPainting(page);
    await randomJourney(playground, seed);
    await playground.timeline.focus();
    await playground.bookmark();
    await page.getByRole('button', { name: 'Share' }).click();
    const link = await page.locator('.share-address').first().inputValue();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: /^Save run/ }).click(),
    ]);
    await page.keyboard.press('Escape');

    // Either page may still be rendering, so the first comparison reads both again.
    await recipient.page.goto(link);
    await stopPainting(recipient.page);
    let live: Record<string, string[]> = {};
    await expect(async () => {
      live = await rendered(page, PRESENT);
      expect(await rendered(recipient.page, PRESENT), 'link').toEqual(live);
    }).toPass({ timeout: 60_000 });
    for (const part of ['time', 'headline', 'members', 'clients', 'log', 'timeline'])
      expect(live[part], part).not.toEqual([]);
    const expectSame = (route: string, shown: Page): Promise<void> =>
      expect.poll(() => rendered(shown, PRESENT), route).toEqual(live);

    await recipient.timeline.press('Home');
    await expect(recipient.page.locator('.past-notice')).toBeVisible();
    await recipient.page.getByRole('button', { name: 'Share' }).click();
    await recipient.page
      .getByRole('dialog')
      .locator('[type="file"]')
      .setInputFiles(await download.path());
    await expectSame('run file', recipient.page);
    expect(recipientErrors).toEqual([]);

    await page.reload();
    await expectSame('reload', page);

    await switchBranch(playground);
    await expect.poll(() => rendered(page, PRESENT)).not.toEqual(live);
    await switchBranch(playground);
    await expectSame('branch', page);

    await step(playground, 4);
    await page.locator('.strip-flag').press('Enter');
    await caughtUp(playground);
    const { timeline: _, ...moment } = live;
    await expect.poll(() => rendered(page, MOMENT), 'rewind').toEqual(moment);
  });
