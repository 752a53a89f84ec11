/** One search finds every kind of topic, from every page. */
import type { Page } from '@playwright/test';
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

const button = (page: Page) => page.getByRole('button', { name: 'Search', exact: true });
const rows = (page: Page) => page.getByRole('dialog').getByRole('option');
const chosen = (page: Page) => page.getByRole('dialog').getByRole('option', { selected: true });

async function search(page: Page, query: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.keyboard.type(query);
}

test('each kind of result opens at its place, and search opens from there @ci', async ({
  playground,
  page,
}) => {
  await playground.openCluster(1);
  await button(page).click();
  await page.keyboard.type('split vote');
  await expect(chosen(page)).toHaveText(/^Split votes.*Lesson$/);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/lesson=split-votes/);

  // A guided lesson keeps control of its cluster.
  await search(page, 'play kill etcd-1');
  await expect(rows(page).first()).toBeVisible();
  await expect(rows(page).filter({ hasText: 'play kill etcd-1' })).toHaveCount(0);
  await page.keyboard.press('Escape');

  await search(page, 'split brain');
  await rows(page)
    .filter({ hasText: /^split brainGlossary/ })
    .click();
  await expect(page.locator('.course-terms [aria-current] dt')).toHaveText('split brain');
  await expect(page.locator('.course-terms [aria-current]')).toBeInViewport();

  await search(page, 'answer a what-if');
  await expect(chosen(page)).toContainText('Manual');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'Answer a what-if question' })).toBeInViewport();

  await search(page, 'forgotten vote\n');
  await expect(page).toHaveURL(/page=course\/puzzles\/forgotten-vote/);
  await search(page, 'retry writes twice\n');
  await expect(page).toHaveURL(/lesson=issue-18424/);
});

test(
  'a late index moves neither the text nor the highlight',
  FRESH_BROWSER,
  async ({ playground, page }) => {
    const { promise: held, resolve: release } = Promise.withResolvers<void>();
    await page.route(/\/site-index[^/]*\.js$/, (route) => held.then(() => route.continue()));
    await playground.openCluster(1);
    await search(page, 'partition');
    await expect(chosen(page)).toBeVisible();
    await page.keyboard.press('ArrowDown');
    const id = await rows(page).nth(1).getAttribute('id');
    const loading = page.getByText('Loading more results…');
    await expect(loading).toBeInViewport();
    release();
    await expect(rows(page).nth(1)).toContainText('Network partitions');
    await expect(loading).toBeHidden();
    await expect(chosen(page)).toHaveId(String(id));
    await expect(page.getByRole('combobox', { name: 'Search' })).toHaveValue('partition');
  },
);

test(
  'a named run comes first, and opens from any page unless another tab has it',
  FRESH_BROWSER,
  async ({ playground, page, context }) => {
    const name = 'Split vote 网络的分区';
    await playground.openCluster(1, { nodes: 5 });
    await page.getByRole('button', { name: 'Runs', exact: true }).click();
    const row = page.getByRole('dialog').getByRole('listitem').first();
    await row.getByRole('textbox').fill(name);
    await row.getByRole('textbox').press('Enter');
    await expect(row.locator('strong')).toHaveText(name);

    const other = await context.newPage();
    await other.goto('./?page=docs');
    await button(other).click();
    await other.getByRole('combobox', { name: 'Search' }).fill('网络分区');
    await expect(chosen(other)).toHaveText(`${name}In another tab`);
    await other.keyboard.press('Enter');
    await expect(other.getByText('That run is open in another tab.')).toBeVisible();
    await other.close();

    for (const [address, heading] of [
      ['./?lesson=split-votes', /^Split votes/],
      ['./?page=docs', /^Guide$/],
    ] as const) {
      await page.goto(address);
      await expect(page.getByRole('heading', { name: heading })).toBeVisible();
      await button(page).click();
      await page.getByRole('combobox', { name: 'Search' }).fill('split vote');
      await expect(rows(page).nth(1)).toHaveText(/^Split votes.*Lesson$/);
      await expect(chosen(page)).toHaveText(`${name}Your run`);
      await page.keyboard.press('Enter');
      await expect(playground.member('etcd-5')).toBeVisible();
      await expect(page).toHaveTitle(new RegExp(name));
      await expect(page).not.toHaveURL(/lesson=|page=/);
    }
  },
);

test('the Search button fits in the header at every width', async ({ playground, page }) => {
  await playground.openCluster(1);
  for (const width of [320, 360, 761, 941, 991, 1241, 1366]) {
    await page.setViewportSize({ width, height: 650 });
    await expect(button(page)).toBeInViewport();
    const overflow = await page.locator('.site-header').evaluate((header) => {
      const edge = header.clientWidth - Number.parseFloat(getComputedStyle(header).paddingRight);
      const ends = [...header.querySelectorAll('button')].map(
        (each) => each.getBoundingClientRect().right,
      );
      return Math.max(...ends) - edge;
    });
    expect(overflow, `at ${width} px`).toBeLessThan(1);
  }
});
