import { expect, test } from '../support/playground.ts';

test.use({ viewport: { width: 1280, height: 720 }, hasTouch: true });

test("a member's card closes on a click elsewhere, unless the click inspects the member", async ({
  playground,
  page,
}) => {
  await playground.openCluster(1);
  await playground.request('watch', 'fruit');
  await expect(await playground.request('put', 'fruit', { value: 'fig' })).toContainText('OK');
  const card = page.locator('.member-card');
  const disc = playground.member('etcd-1').locator('.disc');
  await disc.click();
  await page.getByRole('heading', { name: /^Why .*etcd-1/ }).click();
  // Selects text, and releases the mouse outside the panel.
  await page.mouse.down();
  await page.mouse.move(4, 4);
  await page.mouse.up();
  await expect(card).toBeVisible();
  await expect(page.locator('.key-table table')).toBeInViewport({ ratio: 0.99 });
  for (const each of await page.locator('.member-button .disc').all()) await each.hover();
  await playground.requestForm.getByRole('button', { name: 'Send' }).click();
  await expect(card).toBeHidden();
  await expect(playground.answers).toContainText('revision 3');
  await expect(playground.answers).toBeInViewport({ ratio: 0.99 });

  await disc.tap();
  await playground.pause();
  await page.locator('.transport-buttons').getByRole('button', { name: /^Step/ }).last().click();
  await page.getByRole('tab', { name: 'Member' }).click();
  await page.getByRole('tab', { name: 'Events' }).click();
  await expect(card).toBeVisible();
  await page.locator('.cluster-view-drawing').tap({ position: { x: 4, y: 4 } });
  await expect(card).toBeHidden();

  await disc.click();
  const views = page.locator('.cluster-bar > .segmented > *');
  await views.last().click();
  await views.first().click();
  await expect(card).toBeVisible();
  await page.getByRole('button', { name: 'Partition the network' }).click();
  await page.getByRole('menuitem', { name: 'Isolate the leader' }).click();
  await expect(card).toBeHidden();
});

test('the confirmation for removing the last member scrolls into view', async ({
  playground,
  page,
}) => {
  await playground.openCluster(1);
  await playground.member('etcd-1').press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Add or remove members' }).click();
  const row = page.locator('.member-row').last();
  await row.getByRole('button', { name: /^Remove/ }).click();
  await expect(row.locator('.data-note button')).toBeInViewport({ ratio: 0.99 });
});
