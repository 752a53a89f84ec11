import type { Locator } from '@playwright/test';
import { expect, test } from '../support/playground.ts';

test('a double click on a fault or repair acts once @ci', async ({ playground, page }) => {
  await playground.openCluster(7);
  const { leader } = await playground.waitForLeader();
  await playground.openPanel('Terminal');
  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  const echoes = async (command: string): Promise<number> =>
    (await playground.terminal.innerText()).split(`play ${command}`).length - 1;

  await button('Kill the leader').dblclick();
  await expect(button(`Restart ${leader}`)).toBeVisible();
  await button('Repair everything').dblclick();
  await expect(button(`Kill ${leader}`)).toBeVisible();
  await expect(page.locator('.last-error')).toBeHidden();
  await expect.poll(() => echoes('heal')).toBe(1);

  // A slower second click finds Restart in the place of Kill.
  await button(`Kill ${leader}`).click();
  await button(`Restart ${leader}`).hover();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await playground.drawn();
  await expect(playground.lastLine).toHaveText(`play kill ${leader}`);
  await button(`Restart ${leader}`).click();
  await expect(button(`Kill ${leader}`)).toBeVisible();
});

test('a double click deletes one bookmark, and Undo restores it @ci', async ({
  playground,
  page,
}) => {
  await playground.openCluster(3);
  await playground.waitForLeader();
  await playground.pause();
  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  const deletes = page.getByRole('button', { name: /^Delete Bookmark/ });
  const list = page.getByRole('button', { name: /^1 branch · / });
  for (const count of [1, 2, 3]) {
    await playground.timeline.focus();
    await playground.bookmark();
    await expect(list).toContainText(`${count} bookmark`);
  }
  await list.click();

  await button('Delete Bookmark 1').click();
  await expect(deletes).toHaveCount(2);
  // The next row can move under the pointer between the two clicks.
  await button('Delete Bookmark 2').hover();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await button('Delete Bookmark 3').press('Enter');
  await expect(button('Delete Bookmark 3')).toBeHidden();
  await expect(deletes).toHaveCount(1);

  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await button('Undo deleting Bookmark 1').dblclick();
  await expect(deletes).toHaveCount(3);
});
