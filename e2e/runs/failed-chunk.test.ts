import { Playground } from '../support/playground.ts';
import { FRESH_BROWSER, test } from '../support/shared-tab.ts';
import { expect } from '@playwright/test';

test('the page keeps working when a dialog and a panel fail to load, and a reload recovers', FRESH_BROWSER, async ({ page }) => {
  const missing = /\/assets\/(?:ShareDialog|Terminal)-[^/]*\.js$/;
  await page.route(missing, (route) => route.fulfill({ status: 404 }));
  const playground = new Playground(page);
  await playground.open();

  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('alert')).toContainText('could not be displayed');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await page.getByRole('button', { name: 'Help, legend and keys' }).click();
  await expect(dialog).toContainText('Legend');
  await dialog.getByRole('button', { name: 'Close' }).click();

  await playground.openPanel('Terminal');
  const message = page.getByRole('main').getByRole('alert');
  await expect(message).toContainText('could not be displayed');
  await expect(await playground.request('put', 'a', { value: '1' })).toContainText('OK');

  await page.unroute(missing);
  await message.getByRole('button', { name: 'Reload' }).click();
  await expect(playground.terminal).toBeVisible();
});
