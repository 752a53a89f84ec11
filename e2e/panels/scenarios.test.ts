/** Tests for the Examples page, whose cards open just before the event that they show. */
import { axeViolations } from '../support/accessibility.ts';
import { expect, Playground, test } from '../support/playground.ts';
import { FRESH_BROWSER, LOADS_PAGE } from '../support/shared-tab.ts';

// A reused page has a `scope` parameter, which would appear in the addresses checked here.
test.use(LOADS_PAGE);

test('a scenario is found by name, opens just before its event, and explains it', async ({
  playground,
  page,
}) => {
  await playground.open();
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Commands' }).fill('scenarios');
  await page.keyboard.press('Enter');
  const scenario = page.getByRole('listitem', { name: 'Leader failure' });
  await expect(scenario).toContainText(/wins the election for the next term.*\d+ s/);
  const link = scenario.getByRole('link', { name: 'Leader failure' });
  await expect(link).toHaveAttribute('href', '?lesson=leader-killed');
  expect(await axeViolations(page)).toEqual([]);
  await scenario.getByRole('button', { name: 'QR code' }).click();
  await expect(scenario.getByRole('img', { name: 'QR code for “Leader failure”' })).toBeVisible();
  await page.keyboard.press('Escape');
  // The picture is part of the link.
  await scenario.click({ position: { x: 100, y: 60 } });
  const panel = page.getByRole('region', { name: 'Lesson' });
  await expect(panel).toContainText('The arcs around etcd-2 and etcd-3', { timeout: 30_000 });
  await expect(playground.member('etcd-1')).toHaveAccessibleName(/down/, { timeout: 30_000 });
  // The client's subsequent request and its response.
  await expect(panel.getByText('etcdctl get x')).toBeVisible({ timeout: 60_000 });
  await panel.getByRole('button', { name: /^Next/ }).click();
  await expect(panel).toContainText('etcd-3 is the leader of term 2');
  // The summary keeps the output, and the picture shows it too.
  await expect(panel).toContainText('$ etcdctl get x');
  await expect(page.getByRole('list', { name: 'Requests and faults' })).toContainText('get x fig');
  await expect(panel).toContainText('Up next: Two leaders', { timeout: 30_000 });
  await expect(panel.getByRole('button', { name: 'Next example' })).toBeEnabled();
  await page.goBack();
  await expect(link).toBeVisible();
  await page.goForward();
  await expect(panel).toContainText('etcd-3 is the leader of term 2');
});

test(
  'the Help and Share dialogs lead to the examples, and a copied link opens in another tab @ci',
  FRESH_BROWSER,
  async ({ playground, page }) => {
    await page.addInitScript(() => {
      Object.defineProperty(navigator.clipboard, 'writeText', {
        value: (text: string) => ((globalThis as { copied?: string }).copied = text),
      });
    });
    await playground.open();
    await page.getByRole('button', { name: 'Help' }).click();
    await page.getByRole('button', { name: 'Examples: scenarios and experiments' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Examples');
    await page.goBack();
    await page.getByRole('button', { name: 'Share' }).click();
    await page.getByRole('link', { name: 'Examples: scenarios and experiments' }).click();
    const scenario = page.getByRole('listitem', { name: 'Commit without a quorum' });
    await scenario.getByRole('button', { name: 'Copy link' }).click();
    await expect(page.getByText('Copied.')).toBeVisible();
    const link = (await page.evaluate(() => (globalThis as { copied?: string }).copied)) ?? '';
    const other = new Playground(await page.context().newPage());
    await other.page.goto(link);
    await expect(other.headline).toHaveAccessibleName(/^Guarantee violated at /, {
      timeout: 60_000,
    });
  },
);
