/** "Write to an isolated leader", which shows a lost write with one click. */
import type { Page } from '@playwright/test';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { pausedLink } from '../support/paused-link.ts';
import { expect, Playground, test } from '../support/playground.ts';
import { LOADS_PAGE } from '../support/shared-tab.ts';

const ITEM = 'Write to an isolated leader';
const SLOW = { timeout: 90_000 };

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const item = (page: Page) => page.getByRole('menuitem', { name: ITEM });
const openMenu = (page: Page) => button(page, 'Partition the network').click();
const repair = (page: Page) => button(page, 'Repair everything').click();
const entries = (page: Page, member?: string) =>
  page
    .locator('.log-card')
    .getByRole('row', { name: member ?? /^etcd-/ })
    .locator('[aria-label*="fruit=fig"]');

async function write(page: Page): Promise<void> {
  await openMenu(page);
  await item(page).click();
}

async function expectLostWrite(playground: Playground, leader: string): Promise<void> {
  const { page, answers } = playground;
  await expect(answers).toContainText(/put fruit fig → Error: .*may still be applied/, SLOW);
  await expect(page.locator('.cluster-view-drawing .client')).toContainText('timed out');
  await expect(page.locator('.what-happened')).toContainText('put fruit fig timed out', SLOW);
  await expect(entries(page)).toHaveCount(1);
  await expect(entries(page, leader)).toHaveAttribute('aria-label', /not committed/);
  await expect(playground.headline).toContainText(new RegExp(`^(?!${leader})\\S+ is leader`), SLOW);
  await repair(page);
  await expect(entries(page, leader)).toHaveAttribute('aria-label', /^overwritten/, SLOW);
  await expect(answers).toContainText('The write was lost', SLOW);
  await playground.setSpeed('2×');
  await button(page, 'Get').click();
  await playground.requestForm.getByLabel('Consistency').selectOption('serializable');
  const count = await page.locator('.member-button').count();
  for (const name of Array.from({ length: count }, (_, at) => `etcd-${at + 1}`))
    await expect(await playground.request('get', 'fruit', { through: name })).toContainText(
      `No such key · from ${name}`,
    );
}

for (const [title, speed, setUp] of [
  ['at the automatic speed @ci', 'adaptive', ''],
  ['at 10×', '10', ''],
  ['with five members', '2', 'play new --nodes 5 --seed 3'],
  ['in the Raft paper preset', '2', 'play new --preset paper --seed 3'],
] as const)
  test(`the write is lost ${title}`, async ({ playground, page }) => {
    await playground.openCluster(7);
    if (setUp !== '') {
      await playground.begin(() => playground.type(setUp));
      await playground.type('sleep 1; echo ready');
      await expect(playground.output).toContainText(/ready[^]*ready/, SLOW);
      await playground.openRequests();
    }
    await page.getByLabel('Speed').selectOption(speed);
    const { leader } = await playground.waitForLeader();
    await write(page);
    await expect(page.getByLabel('Speed')).toHaveValue(speed);
    await expectLostWrite(playground, leader);
  });

test('it waits while paused, and Undo takes back both commands', async ({ playground, page }) => {
  await playground.openCluster(7);
  const { leader } = await playground.waitForLeader();
  await playground.pause();
  await write(page);
  await expect(playground.answers).toContainText('put fruit fig');
  await expect(playground.headline).toContainText('partitioned');
  await expect(button(page, 'Pause')).toBeHidden();
  await page.keyboard.press('Control+z');
  await expect(playground.headline).not.toContainText('partitioned');
  await expect(playground.answers).not.toContainText('put');
  await playground.requestForm.getByLabel('Value').fill('fig');
  await write(page);
  await playground.resume();
  await expectLostWrite(playground, leader);
});

test('an early repair commits the write, and the page says so', async ({ playground, page }) => {
  await playground.openCluster(7);
  await playground.pause();
  await write(page);
  await expect(playground.headline).toContainText('partitioned');
  // Stepping cannot miss the moment, however slow the machine is.
  await expect(async () => {
    await button(page, 'Step').click();
    await expect(playground.answers).toContainText('1 of 2 copies written', { timeout: 300 });
  }).toPass({ intervals: [0] });
  await repair(page);
  await playground.resume();
  await expect(playground.answers).toContainText('put fruit fig → OK');
  await expect(entries(page)).toHaveCount(3);
  await expect(page.locator('.what-happened')).toContainText(/succeeded|committed/);
});

test('it uses the form without changing it, and shows its commands', async ({
  playground,
  page,
}) => {
  await playground.openCluster(7);
  await playground.pause();
  const form = playground.requestForm;
  const key = form.getByLabel('Key', { exact: true });
  await key.fill('-my key');
  await form.getByLabel('Value').fill("it's; mine");
  await form.getByRole('combobox', { name: 'Member' }).selectOption('etcd-1');
  await button(page, 'Get').click();
  await openMenu(page);
  await expect(page.getByRole('menuitem').nth(1)).toHaveText(ITEM);
  await item(page).hover();
  await expect(page.locator('.menu-line')).toContainText(
    "play isolate etcd-3 && etcdctl --endpoints=127.0.0.1:2579 put -- '-my key'",
  );
  await item(page).click();
  await expect(playground.answers).toContainText("put -my key it's; mine → Sent to etcd-3");
  await expect(button(page, 'Get')).toHaveAttribute('aria-pressed', 'true');
  await expect(form.getByRole('combobox', { name: 'Member' })).toHaveValue('etcd-1');
  await key.fill('');
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('isolated');
  await page.getByRole('option', { name: ITEM }).click();
  await expect(playground.answers).toContainText('put fruit fig');
  await button(page, 'Put').click();
  await expect(key).toHaveValue('');
  await expect(form.getByLabel('Value')).toHaveValue("it's; mine");
});

test('it needs a leader and room for a request', async ({ playground, page }) => {
  await playground.openCluster(7);
  await playground.pause();
  const send = button(page, 'Send');
  await expect(async () => {
    await send.dispatchEvent('click');
    await expect(send).toBeDisabled({ timeout: 100 });
  }).toPass({ intervals: [0] });
  await openMenu(page);
  await expect(item(page)).toBeDisabled();
  await item(page).dispatchEvent('click');
  await page.keyboard.press('Escape');
  await button(page, 'Kill the leader').click();
  await expect(playground.headline).toContainText('No leader');
  await expect(playground.headline).not.toContainText('partitioned');
  await openMenu(page);
  await expect(page.getByRole('menuitem', { name: 'Heal the network' })).toBeVisible();
  await expect(page.getByRole('menuitem', { name: /leader/ })).toHaveCount(0);
});

test.describe('on a new page', () => {
  test.use(LOADS_PAGE);

  async function copyLink(page: Page): Promise<string> {
    await button(page, 'Share').click();
    await button(page, 'Copy link').click();
    await expect(page.getByText('Copied.')).toBeVisible();
    await page.keyboard.press('Escape');
    return page.evaluate(() => navigator.clipboard.readText());
  }
  const traceOf = (link: string) => /&head=([^&]+)/.exec(link)?.[1];

  test('a reload and a link replay it with the same trace hash', async ({ playground, page }) => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await playground.open();
    await playground.setSpeed('10×');
    await write(page);
    await expect(playground.answers).toContainText('Error');
    await playground.pause();
    const result = await playground.answers.innerText();
    const link = await copyLink(page);
    expect(traceOf(link)).toMatch(/\w{8}/);
    const other = new Playground(await page.context().newPage());
    await page.reload();
    await other.page.goto(link);
    for (const each of [playground, other]) {
      await expect(each.answers).toHaveText(result, { useInnerText: true });
      await each.page.bringToFront();
      expect(traceOf(await copyLink(each.page))).toBe(traceOf(link));
    }
  });

  for (const [query, width, height] of [
    ['', 360, 640],
    ['', 740, 340],
    ['?embed', 480, 320],
  ] as const)
    test(`every item of the menu is reachable at ${width} × ${height}`, async ({ page }) => {
      await page.setViewportSize({ width, height });
      await page.goto(
        `./${query}#${pausedLink(newRunSpec(7, defaultRunOptions()), 3_000_000, {})}`,
      );
      await expect(page.locator('.timeline-slider')).toHaveAttribute('aria-valuenow', '3000');
      await openMenu(page);
      const items = page.getByRole('menuitem');
      await expect(items).toHaveCount(6);
      await page.mouse.move(0, 0);
      await page.keyboard.press('Home');
      if (height >= 340)
        await expect(page.locator('.menu-line button')).toBeInViewport({ ratio: 0.99 });
      for (const each of await items.all()) {
        await expect(each).toBeFocused();
        await expect(each).toBeInViewport({ ratio: 0.99 });
        await page.keyboard.press('ArrowDown');
      }
      await item(page).click();
      await expect(page.locator('.cluster-view-drawing .client')).toContainText('fruit');
    });
});
