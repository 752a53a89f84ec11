/** Tests for the Analyze page and the sample of each tool. */

import { axeViolations } from '../support/accessibility.ts';
import { expect, test } from '../support/playground.ts';
import { LOADS_PAGE } from '../support/shared-tab.ts';

// A reused page has a `scope` parameter, which would appear in the addresses checked here.
test.use(LOADS_PAGE);

test('the sample logs are explained, and the report survives a visit to the playground', async ({
  playground,
  page,
}) => {
  await page.goto('./?page=analyze/logs');
  await page.getByRole('button', { name: 'Try the sample logs' }).click();
  const cause = page.getByText('etcd-1’s disk was slow → its Raft loop blocked');
  await expect(cause).toBeVisible({ timeout: 60_000 });
  await expect(page.getByRole('region', { name: 'Most likely cause' })).toContainText(
    /disk of etcd-1.*fdatasync/s,
  );
  await expect(page.locator('.incident-legend li')).toHaveText(['started', 'slow disk']);
  await expect(page).toHaveURL(/\?page=analyze\/logs$/);
  await expect(page).toHaveTitle(/^What is wrong with my etcd\? · /);
  expect(await axeViolations(page)).toEqual([]);
  await page.getByRole('button', { name: 'Reproduce it in the playground' }).click();
  await expect(playground.member('etcd-1')).toBeVisible({ timeout: 60_000 });
  await page.goBack();
  await expect(cause).toBeVisible();
  await page.getByRole('button', { name: 'Remove all' }).click();
  await expect(page.getByRole('button', { name: 'Try the sample logs' })).toBeVisible();
});

test('an unknown tool lists the others, whose samples give results', async ({ page }) => {
  await page.goto('./?page=analyze/nothing');
  const main = page.getByRole('main');
  await expect(main).toContainText('There is no tool named “nothing”.');
  expect(await axeViolations(page)).toEqual([]);

  await page.getByRole('link', { name: 'Check a client history' }).click();
  await page.getByRole('button', { name: 'Try the sample history' }).click();
  await expect(main.getByRole('status')).toHaveText(
    'Not linearizable: Carol read "red" after Bob had already read "green". 0 of 5 operations had no known outcome.',
    { timeout: 60_000 },
  );
  await expect(main.locator('.operation-impossible text')).toContainText('read color → "red"');
  await expect(main.getByRole('listitem').filter({ hasText: 'Carol' })).toContainText('red');
  expect(await axeViolations(page)).toEqual([]);

  await page.getByRole('link', { name: 'Connect to a live cluster' }).click();
  await expect(main.getByRole('button', { name: /^Copy etcd-playground / })).toHaveCount(2);
  expect(await axeViolations(page)).toEqual([]);
});

test('the picture of Figure 8 shows the members after the chosen step', async ({ page }) => {
  await page.goto('./?page=analyze/reachability');
  await page.getByRole('button', { name: 'Try Figure 8 of the Raft paper' }).click();
  const steps = page.getByRole('list', { name: 'Steps' });
  const current = steps.locator('[aria-current=step]');
  await expect(current).toContainText('S1 wins the election for term 1', { timeout: 60_000 });
  await expect(page.getByText(/^Entry 2 \(term 2\) is on three of five/)).toBeInViewport();
  await expect(page.getByText('Yes. These steps lead to this state:')).toBeInViewport();
  const logOf = (name: string) =>
    page
      .getByRole('row', { name, exact: true })
      .getByRole('cell', { name: /^index/ })
      .locator('text');
  await expect(logOf('S1')).toHaveText(['1']);
  await expect(logOf('S3')).toHaveCount(0);
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(current).toContainText('S1 replicates entry 1 (term 1) to S2 and S3.');
  await expect(logOf('S3')).toHaveText(['1']);

  await steps.getByRole('button', { name: /overwrites conflicting entries on S3/ }).click();
  await expect(logOf('S3')).toHaveText(['1', '2']);
  await page.getByRole('button', { name: 'Previous' }).click();
  await expect(logOf('S3')).toHaveText(['1', '3']);
  expect(await axeViolations(page)).toEqual([]);
});
