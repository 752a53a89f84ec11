/**
 * Checks that nothing is clipped or covered across window sizes, panel combinations and both
 * languages (see geometry.ts). Each size uses one page with a paused run.
 */
import type { Page } from '@playwright/test';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { findLayoutDefects, controlBounds } from '../support/geometry.ts';
import { LessonCard } from '../support/lesson-card.ts';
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
/** Views of the playground, each with the shortcut keys that open it and that leave it. */
const VIEWS = [
  ['', ''],
  ['l', 'l'],
  ['e', 'n'],
  ['t', 'n'],
  ['lt', 'ln'],
  ['v', 'v'],
  ['a', 'a'],
] as const;

/** Returns a link to a run paused after three writes. */
function pausedRunLink(nodes: number): string {
  // After Undo, the caption may quote the second write. On a phone, a long key would enlarge it.
  const keys = ['/registry/pods/default/web-1', 'web-2', '/registry/pods/default/web-3'];
  const commands = keys.map((key, at) => etcdctlAt((at + 1) * 500_000, 'put', key, 'running'));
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
    // The terminal swallows shortcuts while it loads.
    await expect(page.locator('[data-selected="terminal"]:not(:has(.terminal))')).toHaveCount(0);
  }
}

async function switchLanguage(page: Page): Promise<void> {
  const menu = page.locator('.site-menu-button');
  const hasMenu = await menu.isVisible();
  if (hasMenu) await menu.click();
  const before = (await page.locator('html').getAttribute('lang')) ?? '';
  await page.locator('.page-tools [lang]').click();
  await expect(page.locator('html')).not.toHaveAttribute('lang', before);
  if (hasMenu) await menu.click();
}

/**
 * Polls until the layout has no defects. A panel may still be loading, or a drawing may still be
 * resizing.
 */
async function expectNoFaults(page: Page, what: string): Promise<void> {
  await expect.poll(async () => findLayoutDefects(page), what).toEqual([]);
}

/** The ring follows a change in its area's size one render later. */
async function waitForFittedRing(page: Page): Promise<void> {
  const misfit = (): Promise<number> =>
    page.locator('.cluster-view-place').evaluate((place) => {
      const ring = place.querySelector('.cluster-view-drawing')?.getBoundingClientRect();
      return Math.abs(place.clientHeight - (ring?.height ?? Infinity));
    });
  await expect.poll(misfit).toBeLessThan(1);
}

for (const [index, [width, height]] of SIZES.entries()) {
  test.describe(`${width} × ${height}`, { tag: index === 0 ? '@ci' : [] }, () => {
    test.use({ viewport: { width, height } });

    test('all content is reachable and readable, and a notice causes no layout shift', async ({
      page,
    }) => {
      await open(page, FEW);
      for (const language of ['English', 'Chinese']) {
        for (const [keys, back] of VIEWS) {
          await press(page, keys);
          await expectNoFaults(page, `${language}, open: ${keys}`);
          await press(page, back);
        }
        for (const tab of ['rules', 'member', 'data', 'safety', 'why']) {
          await page.locator(`[data-tab="${tab}"]`).click();
          await expect(page.locator(`[data-selected="${tab}"] [role="tabpanel"]`)).not.toBeEmpty();
          await expectNoFaults(page, `${language}, tab: ${tab}`);
        }
        await switchLanguage(page);
      }
      await waitForFittedRing(page);
      // On a scrolled phone, a notice goes above the status bar, which moves down to stay in view.
      const main = page.getByRole('main');
      await main.evaluate((own) => own.scrollTo(0, 0));
      const before = await controlBounds(page);
      await press(page, 'b');
      await page.keyboard.press('Escape');
      await page.keyboard.press('Control+z');
      await expect(page.locator('.notice')).toBeVisible();
      await waitForFittedRing(page);
      const after = await controlBounds(page);
      const both = Object.keys(before).filter((name) => name in after);
      expect(both.length).toBeGreaterThan(10);
      for (const name of both) expect.soft(after[name], name).toBe(before[name]);
      await main.evaluate((own) => own.scrollTo(0, own.scrollHeight));
      await expect(page.locator('.notice')).toBeInViewport({ ratio: 0.99 });
      if (width < height) await expect(page.locator('.headline')).toBeInViewport({ ratio: 0.99 });
      await expectNoFaults(page, 'a notice');
    });
  });
}

const PEER_URL = 'http://127.0.0.1:3380';
const CLIENT_URL = 'http://127.0.0.1:3379';
const START_SECOND_CLUSTER = [
  'etcd',
  '--name=copy',
  `--initial-cluster=copy=${PEER_URL}`,
  `--listen-peer-urls=${PEER_URL}`,
  `--initial-advertise-peer-urls=${PEER_URL}`,
  `--listen-client-urls=${CLIENT_URL}`,
  `--advertise-client-urls=${CLIENT_URL}`,
  '2> copy.log &',
].join(' ');

for (const [name, nodes, members] of [
  ['1 member', 1, 1],
  ['3 members', 3, 3],
  ['5 members', 5, 5],
  ['7 members', 7, 7],
  ['9 members', 9, 9],
  ['a second cluster', 3, 4],
] as const) {
  test(`a laptop shows the whole first screen with ${name} without scrolling`, async ({
    page,
    playground,
  }) => {
    await open(page, pausedRunLink(nodes));
    if (members > nodes) {
      await page.getByLabel('Speed').selectOption('1');
      await playground.resume();
      await playground.type(START_SECOND_CLUSTER);
      await expect(playground.member('copy')).toHaveAccessibleName(/leader/);
      await playground.pause();
      await playground.openRequests();
    }
    // A single member has no network to partition.
    const faults = ['Kill the leader', 'Repair everything', 'More faults'];
    if (members > 1) faults.push('Partition the network');
    const perMember = ['.disc', '.member-role', '.term-number', '.member-indexes', '.kill-button']
      .map((part) => page.getByRole('region', { name: 'Cluster view' }).locator(part))
      .concat(page.locator('.log-name'));
    const parts = [
      page.getByRole('link', { name: /^New to Raft/ }),
      playground.headline,
      ...faults.map((label) => page.getByRole('button', { name: label })),
      page.getByRole('region', { name: 'Cluster view' }),
      page.getByRole('region', { name: 'Raft log' }),
      page.locator('.log-name').last(),
      playground.requestForm,
      page.locator('.request-command'),
      page.locator('.key-table'),
      page.locator('.event-list').getByText('Why?').first(),
      ...['Terminal', 'Data', 'Member', 'Safety'].map((tab) =>
        page.getByRole('tab', { name: tab }),
      ),
      page.getByRole('region', { name: 'Time' }),
    ];
    for (const [width, height] of SIZES.slice(0, 2)) {
      await page.setViewportSize({ width, height });
      await expectNoFaults(page, `${width} × ${height}`);
      for (const part of perMember) await expect(part).toHaveCount(members);
      for (const part of parts) await expect(part).toBeInViewport({ ratio: 0.99 });
      const column = page.locator('.column').first();
      expect(await column.evaluate((own) => own.scrollHeight - own.clientHeight)).toBe(0);
    }
  });
}

test('the card of the lowest member is fully visible in Chinese', async ({ page }) => {
  await open(page, FEW);
  await switchLanguage(page);
  await press(page, '2');
  await expect(page.locator('.member-card')).toBeInViewport({ ratio: 1 });
});

test("a short window shows the whole ring and every member's log", async ({ page, playground }) => {
  await playground.openCluster(7);
  await page.setViewportSize({ width: 1280, height: 600 });
  await expect(page.locator('.log-name').nth(2)).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('region', { name: 'Cluster view' })).toBeInViewport({ ratio: 1 });
});

test('the safety panel, a long command and the member card fit a short window', async ({
  page,
  playground,
}) => {
  await page.setViewportSize({ width: 1280, height: 600 });
  await open(page, FEW);
  await page.getByRole('tab', { name: 'Safety' }).click();
  await expect(page.getByRole('tabpanel', { name: 'Safety' }).getByRole('table')).toHaveCount(1);
  await expectNoFaults(page, 'safety');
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

test('a phone shows the cluster, the log and the request form together @ci', async ({
  page,
  playground,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, FEW);
  for (const name of ['Cluster view', 'Raft log', 'Time'])
    await expect(page.getByRole('region', { name })).toBeInViewport({ ratio: 0.99 });
  await expect(playground.requestForm).toBeInViewport({ ratio: 0.99 });
  await playground.resume();
  const response = await playground.request('put', 'foo', { value: 'bar' });
  await expect(response.getByText('OK')).toBeInViewport({ ratio: 0.9 });
  await expect(page.getByRole('region', { name: 'Raft log' })).toBeInViewport({ ratio: 0.99 });
});

for (const [width, height] of [
  [1280, 720],
  [390, 844],
] as const) {
  test(`an unguided lesson shows its text, the cluster and a panel together at ${width} × ${height}`, async ({
    playground,
    page,
  }) => {
    await playground.open();
    await new LessonCard(page).importUnguidedTask();
    await page.setViewportSize({ width, height });
    for (const [key, panel] of Object.entries({ n: '.request-form', t: '.terminal' })) {
      await press(page, key);
      for (const part of [panel, '.lesson-text', '.cluster-view-card', '.panel-buttons'])
        await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
      await expectNoFaults(page, panel);
    }
    // The client is open behind the terminal, so its button brings it to the front.
    await page.getByRole('button', { name: 'Client', exact: true, pressed: false }).click();
    await expect(page.locator('.request-form')).toBeVisible();
  });
}

test('a guided lesson keeps its picture beside its text on a small phone in landscape', async ({
  page,
}) => {
  await page.setViewportSize({ width: 568, height: 320 });
  await page.goto('./?lesson=terms-and-elections&beat=1');
  await expect(page.locator('.picture-area')).toBeVisible();
  const text = await page.locator('.guided-step').boundingBox();
  const picture = await page.locator('.picture-area').boundingBox();
  expect(picture?.x).toBeGreaterThan((text?.x ?? NaN) + (text?.width ?? NaN));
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
    await expect(page.locator('.log-card')).toBeVisible();
    await walk(page, PROJECTORS, {
      n: '.request-form',
      e: '.event-list',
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
    await expect(page.getByRole('button', { name: /^(Next|Finish)/ })).toBeEnabled({
      timeout: 60_000,
    });
    await press(page, 'w');
    await expect(page.locator('.presentation-leave')).toBeVisible();
    await page.setViewportSize({ width: 1280, height: 800 });
    await expect(page.locator(part).first()).toBeInViewport({ ratio: 0.9 });
    await walk(page, PROJECTORS, {});
  });
}
