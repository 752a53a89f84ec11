/** Tests for presentation and embed modes. */
import type { Locator } from '@playwright/test';
import { axeViolations } from '../support/accessibility.ts';
import { findLayoutDefects } from '../support/geometry.ts';
import { LessonCard } from '../support/lesson-card.ts';
import { expect, type Playground, test } from '../support/playground.ts';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { pausedLink } from '../support/paused-link.ts';
import { expectToFitProjectors } from '../support/projector.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

/** Returns the rendered font size in px, including CSS zoom. */
const renderedFontSize = (locator: Locator): Promise<number> =>
  locator.evaluate(
    (element) =>
      Number.parseFloat(getComputedStyle(element).fontSize) *
      (element as Element & { currentCSSZoom: number }).currentCSSZoom,
  );

for (const viewport of [
  { width: 1024, height: 768 },
  { width: 1440, height: 900 },
  { width: 1920, height: 1080 },
]) {
  test.describe(`presentation mode at ${viewport.width} × ${viewport.height}`, () => {
    test.use({ viewport });

    test('enlarges the headline, members and timeline to be readable from a distance', async ({
      playground,
      page,
    }) => {
      await playground.open();
      await page.getByRole('button', { name: 'Present' }).click();
      await expect
        .poll(async () => renderedFontSize(playground.headline))
        .toBeGreaterThanOrEqual(Math.floor(0.04 * viewport.height));
      const stage = page.getByRole('region', { name: 'Cluster view' });
      await expect
        .poll(async () => renderedFontSize(stage.locator('.member-name').first()))
        .toBeGreaterThanOrEqual(40);
      await expect
        .poll(async () => renderedFontSize(stage.locator('.member-role').first()))
        .toBeGreaterThanOrEqual(30);
      await expect
        .poll(async () => renderedFontSize(stage.locator('.term-number').first()))
        .toBeGreaterThanOrEqual(56);
      const link = await stage
        .locator('.link')
        .first()
        .evaluate(
          (element) =>
            Number.parseFloat(getComputedStyle(element).strokeWidth) *
            (element as Element & { currentCSSZoom: number }).currentCSSZoom,
        );
      expect(link).toBeGreaterThanOrEqual(2);
      await expect
        .poll(async () =>
          renderedFontSize(page.getByRole('region', { name: 'Time' }).locator('text').first()),
        )
        .toBeGreaterThanOrEqual(Math.floor(0.02 * viewport.height));
      // All members fit in the cluster view, and nothing scrolls.
      const inside = async (): Promise<boolean> =>
        stage.evaluate((card) => {
          const box = card.getBoundingClientRect();
          return [...card.querySelectorAll('.member-button')].every((member) => {
            const own = member.getBoundingClientRect();
            return (
              own.left >= box.left &&
              own.right <= box.right &&
              own.top >= box.top - 1 &&
              own.bottom <= box.bottom + 1
            );
          });
        });
      // The cluster view is redrawn after its card is resized.
      await expect(stage.locator('.member-button')).toHaveCount(3);
      await expect.poll(inside).toBe(true);
      await expect
        .poll(async () => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth))
        .toBe(true);
      expect(await axeViolations(page)).toEqual([]);
      await page.keyboard.press('Escape');
      await expect(page.getByRole('button', { name: 'Present' })).toBeVisible();
    });
  });
}

test('seven members fit a projector, and Put sends fresh values to a chosen member', async ({
  playground,
  page,
}) => {
  await page.goto(
    `./#${pausedLink(newRunSpec(7, { ...defaultRunOptions(), nodes: 7 }), 3_000_000, {})}`,
  );
  await expect.poll(() => playground.seconds(), { timeout: 60_000 }).toBe(3);
  const { leader } = await playground.waitForLeader();
  await page.keyboard.press('w');
  await expectToFitProjectors(page, 'connected');
  const row = page.locator('.presenter-row');
  const member = row.getByRole('combobox', { name: 'Member' });
  const put = row.getByRole('button', { name: 'Put' });
  const stepUntilStored = async (entry: string, copies: number): Promise<void> => {
    // The clicker works while the list has the focus.
    await member.focus();
    const step = async (): Promise<number> => {
      await page.keyboard.press('PageDown');
      await playground.drawn();
      return page.locator('.log-card [data-entry]', { hasText: entry }).count();
    };
    await expect.poll(step, { intervals: [50], timeout: 60_000 }).toBe(copies);
  };
  await put.click();
  await stepUntilStored('x=fig', 7);
  await put.focus();
  for (const key of ['p', leader.slice(-1), 'Enter']) await page.keyboard.press(key);
  await expect(page.locator('.side-title').first()).toBeVisible();
  await member.selectOption(leader);
  await put.click();
  await stepUntilStored('x=pear', 1);
  await expect(member).toHaveValue(leader);
  await expectToFitProjectors(page, 'partitioned');
});

test('an example fits a projector with its log, and a clicker follows its steps', async ({
  page,
}) => {
  const card = new LessonCard(page);
  await card.open('two-leaders', 2);
  await card.finishStep();
  await page.keyboard.press('w');
  await expectToFitProjectors(page, 'the summary');
  await expect(page.locator('.log-card')).toBeVisible();
  await page.keyboard.press('PageUp');
  await card.isAt(1);
});

test('a presentation clicker steps through an election one state change at a time', async ({
  playground,
  page,
}) => {
  await playground.open();
  await playground.pause();
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  const { leader, term } = await playground.waitForLeader();
  await page.keyboard.press(leader.slice(-1));
  await page.keyboard.press('k');
  await expect(playground.member(leader)).toHaveAccessibleName(/down/);
  await playground.toggleTimeMenu();
  await expect(page.getByLabel('Step size')).toHaveValue('state');
  await playground.toggleTimeMenu();
  // The timeline may have focus, and it handles these keys differently outside presentation mode.
  await playground.timeline.focus();
  let presses = 0;
  const ledTerm = async (): Promise<number> =>
    Number(
      /is leader in term (\d+)/.exec(
        (await playground.headline.getAttribute('aria-label')) ?? '',
      )?.[1] ?? 0,
    );
  // About one election in a hundred is a split vote, so the leader may come from a later term.
  while ((await ledTerm()) <= term) {
    await playground.stepUntilLater(() => page.keyboard.press('PageDown'));
    await playground.drawn();
    expect(++presses).toBeLessThan(60);
  }
  expect(presses).toBeGreaterThan(1);
  // The headline can lag behind the clock, so the last press may have passed the election.
  for (let back = 0; (await ledTerm()) > term; back++) {
    expect(back).toBeLessThan(presses);
    await playground.stepUntilEarlier(() => page.keyboard.press('PageUp'));
    await playground.drawn();
  }
  await expect(playground.member(leader)).toHaveAccessibleName(/down/);
});

/** Presents a paused, healthy cluster, and returns its leader. */
async function presentPaused(playground: Playground): Promise<string> {
  await playground.open(pausedLink(newRunSpec(3, defaultRunOptions()), 3_050_000, {}));
  await expect.poll(() => playground.seconds()).toBe(3.05);
  const { leader } = await playground.waitForLeader();
  await playground.page.keyboard.press('w');
  await expect(playground.page.locator('.presenter-row')).toBeVisible();
  await expect(playground.page.locator('.log-card')).toBeVisible();
  return leader;
}

test('the picture keeps its place while a put is stepped to its commit', async ({
  playground,
  page,
}) => {
  await presentPaused(playground);
  const picture = page.getByRole('region', { name: 'Cluster view' });
  await expect(picture.locator('.member-button')).toHaveCount(3);
  await page.evaluate(() => document.fonts.ready.then(() => undefined));
  await playground.drawn();
  const before = await picture.boundingBox();
  await page.locator('.presenter-row').getByRole('button', { name: 'Put' }).click();
  const result = picture.locator('.client-result');
  await expect(result).toHaveText('waiting…');
  const places = new Set<string>();
  const step = async (): Promise<readonly string[]> => {
    places.add(JSON.stringify(await picture.boundingBox()));
    await page.keyboard.press('PageDown');
    await playground.drawn();
    return result.allTextContents();
  };
  await expect.poll(step, { intervals: [50], timeout: 60_000 }).toEqual(['→ OK']);
  expect([...places]).toEqual([JSON.stringify(before)]);
});

test('a put during an election says that it waits for a leader', async ({ playground, page }) => {
  // The client's text has the least room on this projector.
  await page.setViewportSize({ width: 1024, height: 768 });
  const leader = await presentPaused(playground);
  await page.keyboard.type(`${leader.slice(-1)}k`);
  await expect(playground.member(leader)).toHaveAccessibleName(/down/);
  await page.locator('.presenter-row').getByRole('button', { name: 'Put' }).click();
  await expect(page.locator('.client-result')).toHaveText('needs a leader');
});

test('the link beside the QR code keeps the bookmarks', async ({ playground, page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await presentPaused(playground);
  await playground.bookmark();
  await expect(page.getByLabel('Bookmark 1: go to this bookmark').first()).toBeAttached();
  await page.keyboard.press('q');
  await page.getByRole('button', { name: 'Copy link' }).click();
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toContain('&marks=3050000.');
});

test('Escape closes a pop-up, then the spotlight, and then the presentation', async ({
  playground,
  page,
}) => {
  await presentPaused(playground);
  const [row, light] = [page.locator('.presenter-row'), page.locator('.spotlight')];
  const closeOnly = async (popup: Locator, kept: Locator): Promise<void> => {
    await expect(popup).toBeVisible();
    // A pop-up loses the focus if its focused control is removed.
    await page.locator(':focus').evaluateAll((all) => all.forEach((each) => each.blur()));
    await page.keyboard.press('Escape');
    await expect(popup).toBeHidden();
    await expect(kept).toBeAttached();
  };
  await playground.toggleTimeMenu();
  await closeOnly(page.getByLabel('Step size'), row);
  await page.keyboard.press('s');
  await expect(light).toBeAttached();
  await playground.toggleTimeMenu();
  await closeOnly(page.getByLabel('Step size'), light);
  await row.locator('[aria-haspopup="menu"]').first().click();
  await closeOnly(page.getByRole('menu'), light);
  await page.keyboard.press('q');
  await closeOnly(page.getByRole('dialog'), light);
  await page.keyboard.press('Escape');
  await expect(light).toHaveCount(0);
  await expect(row).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(row).toBeHidden();
});

test(
  'two embeds on one page have separate clusters and do not capture the scroll wheel',
  FRESH_BROWSER,
  async ({ page }) => {
    await page.goto('./');
    const embed = `${new URL('./', page.url()).href}?embed`;
    const frame = `<iframe src="${embed}" width="800" height="520"></iframe>`;
    await page.route('**/course.html', (route) =>
      route.fulfill({
        contentType: 'text/html',
        body: `${frame}${frame}<p style="height:3000px">`,
      }),
    );
    await page.goto('./course.html');
    for (const at of [0, 1]) {
      const inside = page.locator('iframe').nth(at).contentFrame();
      await expect(inside.getByRole('status', { name: /is leader in term/ })).toBeVisible({
        timeout: 60_000,
      });
      await expect(inside.getByText('Another tab')).toBeHidden();
      await expect(inside.getByRole('button', { name: 'Reset' })).toBeVisible();
    }
    await page.mouse.move(400, 250);
    await page.mouse.wheel(0, 100);
    await expect.poll(async () => page.evaluate(() => scrollY)).toBe(100);
    const [whole] = await Promise.all([
      page.waitForEvent('popup'),
      page
        .locator('iframe')
        .first()
        .contentFrame()
        .getByRole('button', { name: 'Open full page' })
        .click(),
    ]);
    await expect(whole.getByRole('button', { name: 'Share' })).toBeVisible({ timeout: 60_000 });
    expect(whole.url()).toContain('#run=');
  },
);

test('Reset restarts an embedded lesson', async ({ page }) => {
  const lesson = new LessonCard(page);
  await page.goto('./?lesson=what-is-etcd&embed');
  await lesson.isAt(1);
  await lesson.advanceTo(2);
  await page.getByRole('button', { name: 'Reset' }).click();
  await lesson.isAt(1);
  await expect(page).toHaveURL(/lesson=what-is-etcd/);
  await lesson.advanceTo(2);
});

test('an embed has its own cluster and shows only the cluster view, headline and timeline', async ({
  page,
}) => {
  await page.goto('./?embed');
  await expect(
    page.getByRole('banner').getByRole('status', { name: /is leader in term/ }),
  ).toBeVisible();
  await expect(page.getByRole('button', { name: 'Share' })).toBeHidden();
  await expect(page.getByRole('region', { name: 'Cluster view' })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Time' })).toBeVisible();
  expect(await axeViolations(page)).toEqual([]);
});

test('in presentation mode, the lesson prompt stays fully visible while selecting a partition', async ({
  playground,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await playground.open();
  await new LessonCard(page).importUnguidedTask();
  await page.getByRole('button', { name: 'Present' }).click();
  await page.keyboard.press('p');
  await expect(page.getByRole('button', { name: 'Cancel' })).toBeVisible();
  await expect.poll(async () => findLayoutDefects(page)).toEqual([]);
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true });

  test('the caption leaves room for Why?', async ({ playground, page }) => {
    await presentPaused(playground);
    await page.setViewportSize({ width: 390, height: 760 });
    const why = page.locator('.what-happened > button');
    const overlap = (button: HTMLElement): number =>
      button.offsetWidth -
      Number.parseFloat(getComputedStyle(button.parentElement ?? button).paddingRight);
    await expect.poll(() => why.evaluate(overlap)).toBeLessThanOrEqual(0);
  });
});
