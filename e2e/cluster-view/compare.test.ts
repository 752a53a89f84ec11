/** Tests for comparing two branches side by side. */
import { axeViolations } from '../support/accessibility.ts';
import { expect, test } from '../support/playground.ts';

test('comparing two branches shows where they diverge and how they differ', async ({
  playground,
  page,
}) => {
  await playground.open();
  await playground.request('put', 'foo', { value: 'first' });
  await expect(playground.answers).toContainText('OK');
  // Let the first branch run for a while so that it is longer than the second.
  await playground.setSpeed('2×');
  const put = await playground.seconds();
  await expect.poll(async () => playground.seconds()).toBeGreaterThan(put + 3);
  await playground.pause();
  await page.keyboard.press('Control+z');
  await expect(page.getByText(/is kept as branch|taken back/)).toBeVisible();
  const second = await playground.request('put', 'foo', { value: 'second' });
  await playground.resume();
  await expect(second).toContainText('OK');
  await playground.pause();
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await expect(page.getByRole('dialog')).toContainText('only the current branch');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: /branches/ }).click();
  await expect(page.getByRole('dialog', { name: 'Branches' })).toContainText(
    /put foo first.*put foo second/,
  );
  await page
    .getByRole('button', { name: /^Compare with current/ })
    .first()
    .click();
  const dialog = page.getByRole('dialog', { name: 'Branch comparison' });
  await expect(dialog.getByText(/They diverge at/)).toBeVisible();
  await expect(dialog.getByRole('code')).toHaveText([/put foo first$/, /put foo second$/]);
  await expect(dialog.getByRole('img', { name: /Both branches on one timeline/ })).toBeVisible();
  await expect(dialog.getByText(/log entr(y|ies) differ/).first()).toBeVisible();
  await expect(dialog).toContainText('where the shorter branch ends');
  await expect(dialog).toContainText('"second" (mod revision 2, version 1)');
  expect(await axeViolations(page)).toEqual([]);

  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Language: 中文' }).click();
  await page.getByRole('button', { name: /个分支/ }).click();
  await page
    .getByRole('button', { name: /^与当前分支比较/ })
    .first()
    .click();
  const tables = page.getByRole('dialog').getByRole('table');
  await expect(tables.last()).toContainText('"second"（修改于修订版本 2，版本 1）');
  const text = (await tables.allInnerTexts()).join(' ');
  expect(text.replaceAll(/etcd-\d|foo|first|second/g, '')).not.toMatch(/[a-z]/i);
});
