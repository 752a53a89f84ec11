import type { Locator, Page } from '@playwright/test';
import { axeViolations, axeViolationsInBothThemes } from '../support/accessibility.ts';
import { expect, test, type Playground } from '../support/playground.ts';

/** Returns the element's bottom edge in px, or Infinity if it is not visible. */
async function endOf(what: Locator): Promise<number> {
  const box = await what.boundingBox();
  return box === null ? Infinity : box.y + box.height;
}

/** Returns the element's right edge in px, or Infinity if it is not visible. */
async function rightOf(what: Locator): Promise<number> {
  const box = await what.boundingBox();
  return box === null ? Infinity : box.x + box.width;
}

/** Returns the page's horizontal overflow in px. */
const tooWide = async (page: Page): Promise<number> =>
  page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);

/** Page states to test, each with the steps to reach it. */
const STATES: readonly (readonly [string, (playground: Playground) => Promise<void>])[] = [
  ['at first sight', async () => undefined],
  [
    'with requests, details, the terminal and a chosen member',
    async (playground) => {
      await playground.request('put', 'foo', { value: 'bar' });
      await expect(playground.answers).toContainText('OK');
      await playground.openPanel('Details');
      await playground.openPanel('Terminal');
      await playground.member('etcd-1').locator('.disc').click();
    },
  ],
  [
    'with the menu of a member',
    async (playground) => {
      const { page } = playground;
      await playground.member('etcd-2').focus();
      await page.keyboard.press('Shift+F10');
      await expect(page.getByRole('menu')).toBeVisible();
    },
  ],
  [
    'with the ring as a table',
    async (playground) => {
      const { page } = playground;
      await playground.bookmark();
      await page.keyboard.press('a');
      await expect(page.getByRole('region', { name: 'Cluster table' })).toBeVisible();
    },
  ],
  [
    'with the space-time diagram and the log',
    async (playground) => {
      await playground.page.keyboard.press('v');
      await expect(
        playground.page.getByRole('region', { name: /^Space-time diagram/ }),
      ).toBeVisible();
    },
  ],
  [
    'with the reasons and the life of a request',
    async (playground) => {
      const { page } = playground;
      await playground.request('put', 'foo', { value: 'bar' });
      await expect(playground.answers).toContainText('OK');
      await page.getByRole('button', { name: /^Why is .* the leader/ }).click();
      await page.getByText('Request lifecycle').click();
      const option = page
        .getByLabel('Request to inspect')
        .locator('option', { hasText: 'put foo bar' });
      await expect(option).toHaveCount(1);
      await page
        .getByLabel('Request to inspect')
        .selectOption((await option.getAttribute('value')) ?? '');
      await expect(
        page.getByRole('region', { name: 'Why', exact: true }).getByRole('heading'),
      ).toHaveText(/^Why .*put foo bar/);
      await expect(page.getByRole('rowheader', { name: /^response/ })).toBeAttached();
    },
  ],
  [
    'with everything about a member',
    async (playground) => {
      const { page } = playground;
      await playground.openPanel('Details');
      await page.getByRole('tab', { name: 'Member', exact: true }).click();
      await page
        .getByRole('group', { name: 'Member', exact: true })
        .getByRole('button', { name: 'etcd-1' })
        .click();
      for (const section of ['Process log', 'State and queues'])
        await page.getByText(section).click();
      await expect(page.getByRole('searchbox', { name: 'Search the log' })).toBeVisible();
    },
  ],
  [
    'with what must hold',
    async (playground) => {
      await playground.openPanel('Details');
      await playground.page.getByRole('tab', { name: 'Safety', exact: true }).click();
      await expect(playground.page.getByText(/^Every guarantee has held so far/)).toBeVisible();
    },
  ],
];

test.describe('accessibility', () => {
  for (const [index, [state, prepare]] of STATES.entries()) {
    const tag = index === 0 ? '@ci' : [];
    test(`axe finds no violations ${state}`, { tag }, async ({ playground, page }) => {
      await playground.open();
      await prepare(playground);
      await playground.pause();
      expect(await axeViolationsInBothThemes(page)).toEqual([]);
    });
  }

  test('axe finds no violations in dialogs', async ({ playground, page }) => {
    await playground.open();
    await playground.pause();
    for (const open of [
      async () => page.keyboard.press('Control+k'),
      async () => page.keyboard.press('Shift+B'),
      async () => page.keyboard.press('?'),
      async () => page.getByRole('button', { name: 'New cluster' }).click(),
      async () => page.getByRole('button', { name: 'Share' }).click(),
    ]) {
      await open();
      await expect(page.getByRole('dialog')).toBeVisible();
      // The page behind the dialog is unreachable and is tested separately.
      expect(await axeViolationsInBothThemes(page, '[role=dialog], dialog')).toEqual([]);
      await page.keyboard.press('Escape');
      await expect(page.getByRole('dialog')).toBeHidden();
    }
  });

  test('the page switches to Chinese and remains accessible @ci', async ({ playground, page }) => {
    await playground.open();
    const heights = (): Promise<readonly number[]> =>
      page
        .locator('.cluster-bar .button, .request-form .button, .timeline-card .button')
        .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().height));
    const inEnglish = await heights();
    expect(inEnglish).not.toEqual([]);
    await page.getByRole('button', { name: 'Language: 中文' }).click();
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    // Taller buttons would be clipped by their row.
    expect(await heights()).toEqual(inEnglish);
    await expect(playground.headline).toHaveAttribute('aria-label', /任期/);
    await page.reload();
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    await expect(playground.headline).toHaveAttribute('aria-label', /任期/);
    expect(await axeViolations(page)).toEqual([]);
  });
});

test.describe('responsive layout', () => {
  test('the cluster view, headline and timeline are visible without horizontal scrolling', async ({
    playground,
    page,
  }) => {
    await playground.open();
    for (const [width, height] of [
      [1440, 900],
      [1024, 768],
      [390, 844],
    ] as const) {
      await page.setViewportSize({ width, height });
      await expect
        .poll(async () => tooWide(page), { message: `${width} × ${height}` })
        .toBeLessThanOrEqual(0);
      await expect(playground.headline).toBeInViewport();
      await expect(page.getByRole('region', { name: 'Time' })).toBeInViewport();
      for (const name of ['etcd-1', 'etcd-2', 'etcd-3'])
        await expect(playground.member(name)).toBeInViewport();
    }
  });

  test('a small phone has no horizontal overflow @ci', async ({ playground, page }) => {
    await page.setViewportSize({ width: 320, height: 640 });
    await playground.open();
    await playground.openPanel('Details');
    await expect(page.getByRole('tab', { name: 'Events' })).toBeVisible();
    const time = page.getByRole('region', { name: 'Time' });
    await time.getByRole('button', { name: 'More' }).click();
    for (const width of [320, 360]) {
      await page.setViewportSize({ width, height: 640 });
      await expect
        .poll(async () => tooWide(page), { message: `${width} px` })
        .toBeLessThanOrEqual(0);
      for (const name of ['Speed', 'Step size'])
        await expect
          .poll(async () => rightOf(time.getByLabel(name)), { message: name })
          .toBeLessThanOrEqual(width);
    }
  });

  test('the cluster view, log and terminal are all visible at 1024 × 768', async ({
    playground,
    page,
  }) => {
    await page.setViewportSize({ width: 1024, height: 768 });
    await playground.open();
    await playground.openPanel('Terminal');
    for (const name of ['Cluster view', 'Raft log', 'Terminal', 'Time']) {
      await expect(page.getByRole('region', { name, exact: true })).toBeInViewport({ ratio: 1 });
    }
    // The log must not extend behind the timeline.
    const timeline = async (): Promise<number> =>
      (await page.getByRole('region', { name: 'Time' }).boundingBox())?.y ?? 0;
    await expect
      .poll(
        async () =>
          (await endOf(page.getByRole('region', { name: 'Raft log', exact: true }))) -
          (await timeline()),
      )
      .toBeLessThanOrEqual(0);
  });

  test('the request form is fully visible next to the log and details at 1024 × 768', async ({
    playground,
    page,
  }) => {
    await page.setViewportSize({ width: 1024, height: 768 });
    await playground.open();
    await playground.request('put', 'a', { value: '1' });
    await expect(playground.answers).toContainText('OK');
    // It must not be covered or clipped by a card.
    const details = page.getByRole('region', { name: 'Details' });
    for (const part of [playground.requestForm, playground.answers]) {
      await expect(part).toBeInViewport({ ratio: 1 });
      await expect
        .poll(async () => (await endOf(part)) - ((await details.boundingBox())?.y ?? 0))
        .toBeLessThanOrEqual(0);
    }
    for (const region of ['Raft log', 'Cluster view'])
      await expect(page.getByRole('region', { name: region, exact: true })).toBeInViewport({
        ratio: 1,
      });
  });
});

test('the theme follows the system until the user chooses one', async ({ page, playground }) => {
  await page.goto('./');
  const root = page.locator('html');
  await expect(root).toHaveAttribute('data-theme', 'light');
  await page.emulateMedia({ colorScheme: 'dark' });
  await expect(root).toHaveAttribute('data-theme', 'dark');
  await page.getByRole('banner').getByRole('button', { name: /light/i }).click();
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    await playground.drawn();
    await expect(root).toHaveAttribute('data-theme', 'light');
  }
});
