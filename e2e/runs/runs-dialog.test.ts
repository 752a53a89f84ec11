/** Tests for the Runs dialog. */
import type { Locator, Page } from '@playwright/test';
import { axeViolationsInBothThemes } from '../support/accessibility.ts';
import { expect, Playground, test } from '../support/playground.ts';
import { FRESH_BROWSER, LOADS_PAGE } from '../support/shared-tab.ts';

test.use(LOADS_PAGE);

const runsButton = (page: Page): Locator => page.getByRole('button', { name: 'Runs', exact: true });
const dialogOf = (page: Page): Locator => page.getByRole('dialog', { name: 'Runs' });
const rowsOf = (page: Page): Locator => page.getByRole('dialog').getByRole('listitem');
const rowWith = (page: Page, hasText: string): Locator => rowsOf(page).filter({ hasText });
const buttonIn = (row: Locator, name: string): Locator =>
  row.getByRole('button', { name, exact: true });

async function put(playground: Playground, value: string): Promise<void> {
  await expect(await playground.request('put', 'owner', { value })).toContainText('OK');
}

async function rename(row: Locator, name: string): Promise<void> {
  await row.getByRole('textbox').fill(name);
  await row.getByRole('textbox').press('Enter');
  await expect(row.locator('strong')).toHaveText(name);
}

/** Stores a run with three members, and leaves a changed run with five open. */
async function makeTwoRuns(playground: Playground): Promise<void> {
  await playground.open();
  await put(playground, 'earlier');
  await playground.begin(() => playground.type('play new --nodes 5 --seed 7'));
  await playground.setSpeed('1×');
  await put(playground, 'later');
}

test('lists, renames and opens runs with the keyboard', async ({ playground, page }) => {
  await makeTwoRuns(playground);
  await runsButton(page).press('Enter');
  await expect(dialogOf(page)).toContainText('keeps it until you delete it');
  await expect(rowsOf(page)).toHaveText([
    /^New cluster open in this tab5 members.*\d (Ki)?Bchanged .*\d:\d\d/,
    /^New cluster 3 members.*\d (Ki)?Bchanged .*\d:\d\d/,
  ]);
  expect(await axeViolationsInBothThemes(page, 'dialog')).toEqual([]);

  const earlier = rowWith(page, '3 members');
  await expect(earlier).toContainText(
    /etcdseed \d+\.\d{3} s1 branch.*Last action: .*owner earlier/,
  );
  await page.getByRole('searchbox', { name: 'Filter' }).focus();
  // The focus passes Delete unnamed runs, and the first row's name and Delete.
  for (let presses = 0; presses < 4; presses++) await page.keyboard.press('Tab');
  await page.keyboard.type('Tuesday demo');
  await page.keyboard.press('Enter');
  await expect(earlier).toHaveText(/^Tuesday demo New cluster3 members/);
  await expect(earlier.getByRole('textbox')).toBeFocused();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(dialogOf(page)).toBeHidden();
  await expect(runsButton(page)).toBeFocused();
  await expect(playground.runLine).toContainText('3 members');
  await expect(playground.answers).toContainText('earlier');

  await expect(page).toHaveTitle('Tuesday demo · etcd playground');
  await expect(page.getByText('Time is paused.')).toBeVisible();
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(page.getByText('Time is paused.')).toBeHidden();

  await page.reload();
  await expect(page).toHaveTitle('Tuesday demo · etcd playground');
  await runsButton(page).click();
  await expect(rowsOf(page)).toHaveText([/^Tuesday demo open in this tab/, /5 members/]);
});

test('deletes a run only after a confirmation', async ({ playground, page }) => {
  await makeTwoRuns(playground);
  await runsButton(page).click();
  const earlier = rowWith(page, '3 members');
  for (const cancel of ['Escape', 'Enter']) {
    await buttonIn(earlier, 'Delete').press('Enter');
    await expect(buttonIn(earlier, 'Cancel')).toBeFocused();
    await page.keyboard.press(cancel);
    await expect(buttonIn(earlier, 'Delete run')).toBeHidden();
    await expect(buttonIn(earlier, 'Delete')).toBeFocused();
  }
  for (const key of ['Enter', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(rowsOf(page)).toHaveText([/5 members/]);
  await expect(rowsOf(page)).toBeFocused();

  await buttonIn(rowsOf(page), 'Delete').click();
  await expect(rowsOf(page)).toContainText('A new cluster will take its place.');
  await buttonIn(rowsOf(page), 'Delete run').click();
  await expect(rowsOf(page)).toHaveText([/open in this tab3 members/]);
  await expect(rowsOf(page)).toBeFocused();
  await page.reload();
  await runsButton(page).click();
  await expect(rowsOf(page)).toHaveText([/open in this tab3 members/]);
});

test('lists named runs first, filters, and deletes the unnamed', async ({ playground, page }) => {
  await makeTwoRuns(playground);
  for (const seed of [8, 9]) {
    await playground.begin(() => playground.type(`play new --nodes 1 --seed ${seed}`));
    await playground.setSpeed('1×');
    await put(playground, `value-${seed}`);
  }
  const offer = page.getByRole('button', { name: 'Restore previous cluster' });
  await expect(offer).toBeVisible();
  await runsButton(page).click();
  await rename(rowWith(page, 'earlier'), 'Demo');
  // A row stays in its place until the dialog is opened again.
  await expect(rowsOf(page)).toHaveText([/value-9/, /value-8/, /later/, /^Demo/]);
  await page.keyboard.press('Escape');
  await runsButton(page).click();
  await expect(rowsOf(page)).toHaveText([/value-9/, /^Demo/, /value-8/, /later/]);

  const filter = page.getByRole('searchbox', { name: 'Filter' });
  await filter.fill('DEMO');
  await expect(rowsOf(page)).toHaveCount(1);
  await rename(rowsOf(page), 'Lecture');
  await expect(rowsOf(page).getByRole('textbox')).toBeFocused();
  await filter.fill('later members');
  await expect(rowsOf(page)).toHaveText([/5 members/]);
  await buttonIn(dialogOf(page), 'Delete unnamed runs').click();
  await expect(dialogOf(page)).toContainText('2 unnamed runs, including 1 that the filter hides?');
  await buttonIn(dialogOf(page), 'Delete 2 unnamed runs').click();
  await expect(dialogOf(page)).toContainText('No runs match the filter.');
  await filter.clear();
  await expect(rowsOf(page)).toHaveText([/value-9/, /^Lecture/]);
  await page.keyboard.press('Escape');
  await expect(dialogOf(page)).toBeHidden();
  await expect(offer).toBeHidden();
});

test('asks the browser to keep a named run', FRESH_BROWSER, async ({ playground, page }) => {
  await page.addInitScript(() => {
    // The user never answers the browser's question.
    navigator.storage.persist = () => new Promise(() => sessionStorage.setItem('asked', 'yes'));
  });
  const asked = () => page.evaluate(() => sessionStorage.getItem('asked'));
  await playground.open();
  await runsButton(page).click();
  expect(await asked()).toBeNull();
  await rename(rowsOf(page), 'Demo');
  expect(await asked()).toBe('yes');
  await page.keyboard.press('Escape');
  await playground.goTo('Examples');
  await expect(page).not.toHaveTitle(/Demo/);
});

test('saves an unchanged link once it has a name', async ({ playground, page }) => {
  await playground.openCluster(7);
  await page.keyboard.press('Control+k');
  await page.keyboard.type('runs');
  await page.keyboard.press('Enter');
  const link = rowWith(page, 'Shared link');
  await expect(link).toContainText('This run is not saved.');
  await expect(link.getByRole('button')).toHaveCount(0);
  await rename(link, 'From a colleague');
  await expect(link).not.toContainText('not saved');
  await expect(link.getByRole('textbox')).toBeFocused();
  await expect(buttonIn(link, 'Delete')).toBeVisible();
});

test('leads from an example back to a stored run', async ({ playground, page }) => {
  await playground.open();
  await put(playground, 'mine');
  await playground.goTo('Examples');
  await page.locator('a[href="?lesson=leader-killed"]').first().click();
  await expect(page.getByRole('button', { name: 'Open in the playground' })).toBeVisible();
  await runsButton(page).click();
  await expect(rowsOf(page)).toHaveText([/^Example: Leader failure open in this/, /^New cluster/]);
  await buttonIn(rowsOf(page), 'Open').click();
  await expect(playground.answers).toContainText('mine');
  await expect(page).not.toHaveURL(/lesson=/);
});

test('offers an example’s link, and names only a copy of its cluster', async ({ page }) => {
  await page.goto('./?lesson=leader-killed');
  const leave = page.getByRole('button', { name: 'Open in the playground' });
  await expect(leave).toBeVisible();
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByRole('button', { name: 'Save trace' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Save run' })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await runsButton(page).click();
  const row = rowWith(page, 'Example: Leader failure');
  await expect(buttonIn(row, 'Copy link')).toBeVisible();
  await expect(row.getByRole('textbox')).toHaveCount(0);
  await page.keyboard.press('Escape');

  await leave.click();
  await runsButton(page).click();
  await expect(row).toContainText(/a copy of the cluster from [\d.]+ s/);
  await rename(row, 'My copy');
  await expect(page).toHaveTitle(/^My copy/);
});

test('follows a run in another tab', FRESH_BROWSER, async ({ playground, page, context }) => {
  await playground.open();
  await runsButton(page).click();
  await expect(rowsOf(page)).toHaveCount(1);
  const other = new Playground(await context.newPage());
  await other.openCluster(7);
  await put(other, 'other');
  await runsButton(other.page).click();
  // Headless tabs never lose the focus.
  const link = rowWith(page, 'Shared link');
  const afterReturning = (check: () => Promise<void>): Promise<void> =>
    expect(async () => {
      await page.evaluate(() => window.dispatchEvent(new Event('focus')));
      await check();
    }).toPass();
  const briefly = { timeout: 1_000 };
  await afterReturning(() => expect(link).toContainText('open in another tab', briefly));
  await expect(link.getByRole('button')).toHaveCount(0);
  await rename(rowWith(other.page, 'Shared link'), 'Elsewhere');
  await afterReturning(() => expect(link.getByRole('textbox')).toHaveValue('Elsewhere', briefly));
  await other.page.close();
  await afterReturning(() => expect(buttonIn(link, 'Open')).toBeVisible(briefly));
});

test('fits a 320 px phone in Chinese', async ({ playground, page }) => {
  await makeTwoRuns(playground);
  await page.getByRole('button', { name: 'Language: 中文' }).click();
  await page.setViewportSize({ width: 320, height: 568 });
  await page.getByRole('button', { name: '菜单' }).click();
  await page.getByRole('button', { name: '运行记录' }).click();
  const earlier = rowWith(page, '3 个成员');
  await rename(earlier, 'W'.repeat(100));
  await buttonIn(earlier, '删除').click();
  await expect(buttonIn(earlier, '删除运行')).toBeInViewport({ ratio: 0.9 });
  const dialog = page.getByRole('dialog', { name: '运行记录' });
  expect(await dialog.evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
});

test('says so if the browser blocks storage', FRESH_BROWSER, async ({ playground, page }) => {
  const refuse = `IDBFactory.prototype.open = () => { throw new DOMException('refused', 'SecurityError'); };\n`;
  await page.route('**/assets/*.js', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: refuse + (await response.text()) });
  });
  await playground.open();
  await runsButton(page).click();
  await expect(dialogOf(page).getByRole('alert')).toContainText('Your runs could not be listed.');
  await page.keyboard.press('Escape');
  await put(playground, 'still running');
  await page.unrouteAll({ behavior: 'wait' });
});

test('is not offered in an embed', async ({ playground, page }) => {
  await page.goto('./?embed');
  await playground.waitForLeader();
  await expect(runsButton(page)).toHaveCount(0);
  await page.keyboard.press('Control+k');
  await expect(page.locator('#palette-newCluster')).toBeAttached();
  await expect(page.locator('#palette-runs')).toHaveCount(0);
});

test('a dialog closes on a click outside it, but not on a drag across its edge', async ({
  playground,
  page,
}) => {
  await playground.open();
  await page.keyboard.press('?');
  const dialog = page.getByRole('dialog');
  const inside = () => dialog.getByRole('heading').first().hover();
  const outside = () => page.mouse.move(4, 4);
  for (const [press, release] of [
    [inside, outside],
    [outside, inside],
  ] as const) {
    await press();
    await page.mouse.down();
    await release();
    await page.mouse.up();
    await expect(dialog).toBeVisible();
  }
  await page.mouse.click(4, 4);
  await expect(dialog).toBeHidden();
});
