/**
 * Tests for scenarios, which are hidden until requested, open just before the event they show, and
 * can be shared as QR codes.
 */
import { axeViolations } from '../support/accessibility.ts';
import { expect, Playground, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

test('a scenario is found by name, opens just before its event, and explains it', async ({
  playground,
  page,
}) => {
  await playground.open();
  await expect(page.getByText('Scenarios')).toBeHidden();
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Commands' }).fill('scenarios');
  await page.keyboard.press('Enter');
  const dialog = page.getByRole('dialog', { name: 'Scenarios' });
  const scenario = dialog.getByRole('listitem', { name: 'Leader failure' });
  await expect(scenario).toContainText('requests votes and becomes leader in the next term');
  await scenario.getByRole('button', { name: 'QR code' }).click();
  await expect(scenario.getByRole('img', { name: 'QR code for “Leader failure”' })).toBeVisible();
  expect(await axeViolations(page)).toEqual([]);
  // The QR code fills the screen. Escape closes only the code, not the dialog.
  await page.keyboard.press('Escape');
  await scenario.getByRole('button', { name: 'Open' }).click();
  await expect(dialog).toBeHidden({ timeout: 30_000 });
  const panel = page.getByRole('region', { name: 'Lesson' });
  await expect(panel).toContainText('Watch the arcs of the other two');
  await expect(playground.member('etcd-1')).toHaveAccessibleName(/down/, { timeout: 30_000 });
  // The client's subsequent request and its response.
  await expect(panel.getByText('etcdctl get a')).toBeVisible({ timeout: 60_000 });
  await panel.getByRole('button', { name: /^Next/ }).click();
  await expect(panel).toContainText('Another member leads the next term');
  await expect(panel.getByRole('button', { name: 'Next: Two leaders' })).toBeEnabled({
    timeout: 30_000,
  });
});

test(
  'scenarios are listed in the Help and Share dialogs, and a copied link opens in another tab',
  FRESH_BROWSER,
  async ({ playground, page }) => {
    await page.addInitScript(() => {
      Object.defineProperty(navigator.clipboard, 'writeText', {
        value: (text: string) => ((globalThis as { copied?: string }).copied = text),
      });
    });
    await playground.open();
    await page.getByRole('button', { name: 'Help' }).click();
    await page.getByRole('button', { name: 'Scenarios: short guided demos' }).click();
    await page
      .getByRole('dialog', { name: 'Scenarios' })
      .getByRole('button', { name: 'Close' })
      .click();
    await page.getByRole('button', { name: 'Share' }).click();
    await page.getByRole('button', { name: 'Scenarios: short guided demos' }).click();
    const scenario = page
      .getByRole('dialog', { name: 'Scenarios' })
      .getByRole('listitem', { name: 'A safety violation' });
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
