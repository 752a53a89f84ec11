/** Tests for the Branches dialog. */
import { axeViolations } from '../support/accessibility.ts';
import { expect, test, type Playground } from '../support/playground.ts';

/** Leaves the run paused on a second branch. The first branch contains a put that was undone. */
async function branchOff(playground: Playground): Promise<void> {
  const { page } = playground;
  await playground.open();
  await playground.request('put', 'a', { value: '1' });
  await expect(playground.answers).toContainText('OK');
  await playground.pause();
  await page.keyboard.press('Control+z');
  await expect(page.getByRole('button', { name: '2 branches' })).toBeVisible();
}

test('renames, switches and deletes branches in an accessible dialog', async ({
  playground,
  page,
}) => {
  await branchOff(playground);
  await playground.bookmark();
  await page.getByRole('button', { name: /^2 branches · 1 bookmark/ }).click();
  const dialog = page.getByRole('dialog', { name: 'Branches' });
  const branches = dialog.getByRole('list').first().getByRole('listitem');
  await expect(branches).toHaveCount(2);
  expect(await axeViolations(page)).toEqual([]);
  const left = branches.filter({ has: page.getByRole('button', { name: /^Compare/ }) });
  await left.getByRole('textbox').fill('with the put');
  await left.getByRole('textbox').blur();
  await expect(dialog.getByText('with the put').first()).toBeVisible();
  const before = await playground.seconds();
  await dialog.getByRole('button', { name: /^Switch.*with the put/ }).click();
  await expect.poll(async () => playground.seconds()).toBeGreaterThan(before);
  await page.getByRole('button', { name: /^2 branches/ }).click();
  // The current branch cannot be deleted, so wait for the switch to finish.
  await expect(dialog.getByRole('listitem').filter({ hasText: 'with the put' })).toContainText(
    'current',
  );
  const remove = branches.getByRole('button', { name: /^Delete: / });
  await remove.click();
  await expect(dialog).toContainText(/Delete “Branch \d” with its bookmarks\?/);
  await page.keyboard.press('Escape');
  await expect(remove).toBeFocused();
  await expect(branches).toHaveCount(2);
  await remove.click();
  await dialog.getByRole('button', { name: 'Delete branch' }).click();
  await expect(branches).toHaveCount(1);
  await expect(branches).toBeFocused();
});

test('a click counts if the button moves while pressed, but not if the mouse is dragged off it', async ({
  playground,
  page,
}) => {
  await branchOff(playground);
  const button = page.getByRole('button', { name: /^2 branches/ });
  const box = await button.boundingBox();
  if (box === null) throw new Error('the button has no place');
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 300, y - 200, { steps: 3 });
  await page.mouse.up();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.mouse.move(x, y);
  await page.mouse.down();
  // Simulate a layout shift that moves the button out from under the mouse.
  await button.evaluate((element) => {
    element.style.transform = 'translateY(-60px)';
  });
  await page.mouse.up();
  await expect(page.getByRole('dialog', { name: 'Branches' })).toBeVisible();
});

test('keeps a named branch and its bookmark through 40 actions that are undone', async ({
  playground,
  page,
}) => {
  await branchOff(playground);
  await playground.bookmark();
  const list = page.getByRole('button', { name: /^\d+ branches/ });
  await list.click();
  const dialog = page.getByRole('dialog', { name: 'Branches' });
  const name = dialog.getByRole('listitem').filter({ hasText: 'Branch 2' }).getByRole('textbox');
  await name.fill('demo');
  await name.press('Enter');
  await dialog.getByRole('button', { name: 'Switch: Branch 1' }).click();
  await expect(playground.answers).toContainText('OK');
  const kill = page.getByRole('button', { name: 'Kill the leader' });
  for (let count = 0; count < 40; count++) {
    await kill.press('Enter');
    await expect(playground.headline).toContainText('down');
    await page.keyboard.press('Control+z');
    await expect(playground.headline).not.toContainText('down');
  }
  await expect(list).toHaveText(/^40 branches · 1 bookmark/);
  await list.click();
  await expect(dialog.getByRole('button', { name: 'Switch: demo' })).toBeVisible();
});
