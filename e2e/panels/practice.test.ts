/** Answers a generated problem, and prints a worksheet. */
import { axeViolationsInBothThemes } from '../support/accessibility.ts';
import { expect, test } from '../support/playground.ts';

test('a problem is answered by keyboard, explained, proved and scored', async ({ page }) => {
  // The logs are 1113, 111 and 1.
  await page.goto('./?page=course/practice/election-1-0');
  await page.getByRole('checkbox', { name: 'S1' }).focus();
  for (const key of ['Space', 'ArrowDown', 'ArrowDown', 'Space', 'Tab', 'Enter'])
    await page.keyboard.press(key);
  await expect(page.getByText('S3 loses with 1 of 3 votes')).toBeVisible();
  await expect(page.getByRole('link', { name: /^Rule: / }).last()).toHaveAttribute(
    'href',
    /course\/rules&section=up-to-date/,
  );
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await page.getByRole('button', { name: 'Show me' }).first().click();
  await expect(page.getByRole('dialog', { name: 'S2 starts an election' })).toBeVisible();
  await page.reload();
  await expect(page.getByText('Elections: 0 of 1 correct')).toBeVisible();
  await page.getByRole('button', { name: 'Skip', exact: true }).click();
  await expect(page.getByRole('heading', { name: 'Which entries are safe?' })).toBeFocused();
});

test('possible logs are explained by a history that can be played', async ({ page }) => {
  await page.goto('./?page=course/practice/possible-1-1');
  const check = page.getByRole('button', { name: 'Check', exact: true });
  await page.getByRole('button', { name: 'Impossible' }).click();
  await expect(check).toBeDisabled();
  await page.getByRole('radio', { name: /^Logs that share an entry/ }).check();
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await check.click();
  await expect(page.getByText('Log Matching holds.')).toBeVisible();
  await expect(page.getByText('wins the election for term 1')).toBeVisible();
  await page.getByRole('button', { name: 'Show me' }).click();
  await expect(page.getByRole('dialog', { name: /^A history/ })).toBeVisible();
});

test('a worksheet prints alone, with its key on a new page', async ({ page }) => {
  await page.goto('./?page=course/worksheet/mixed-1-4-7');
  await page.getByLabel('Seed').press('End');
  const entries = await page.evaluate(() => history.length);
  await page.keyboard.type('12');
  const key = page.locator('.worksheet section', { hasText: 'Answer key for seed 712' });
  await expect(key.getByRole('article')).toHaveCount(4);
  expect(await page.evaluate(() => history.length)).toBe(entries);
  await page.emulateMedia({ media: 'print' });
  await expect(key).toHaveCSS('break-before', 'page');
  await expect(page.getByRole('button')).toHaveCount(0);
});
