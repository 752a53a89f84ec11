/** Tests the live cluster of the Build Raft page. */

import { readFileSync } from 'node:fs';
import { deflateSync } from 'node:zlib';
import { axeViolations } from '../support/accessibility.ts';
import { expect, test } from '../support/playground.ts';
import { LOADS_PAGE } from '../support/shared-tab.ts';

test.use(LOADS_PAGE);

/** A correct solution, except that a member throws when it restarts with entries in its log. */
const CODE = readFileSync('testdata/build-raft/correct/example.ts', 'utf8').replace(
  /^export function onStart.*$/m,
  "$& if (raft.persistent.log.length > 1) throw new Error('<b>no restarts</b>');",
);

test('a live cluster commits a write, rewinds, and stops at an exception', async ({ page }) => {
  await page.goto(`./?page=build-raft#code=${deflateSync(CODE).toString('base64url')}&step=2`);
  await page.getByRole('button', { name: 'Run in the playground' }).click();
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('fast');
  await page.getByRole('button', { name: 'Put' }).click();
  const committed = page.getByRole('cell', { name: /x="1", committed/ });
  await expect(committed).toHaveCount(3, { timeout: 60_000 });
  await expect(page.getByText(/^put x "1": acknowledged by s\d/)).toBeVisible();
  // Space pauses and resumes, although Put has the focus.
  for (const name of ['Play', 'Pause']) {
    await page.keyboard.press('Space');
    await expect(page.locator('.run-timeline').getByRole('button', { name })).toBeVisible();
  }
  await page.setViewportSize({ width: 1280, height: 720 });
  await expect(page.getByRole('listbox', { name: 'Events' })).toBeInViewport({ ratio: 0.99 });

  await page.getByRole('slider', { name: 'Timeline position' }).press('Home');
  const inspector = page.getByRole('region', { name: 'Selected event' });
  await expect(inspector).toContainText('onStart(state, ctx)');
  await expect(committed).toHaveCount(0);

  await page.getByRole('button', { name: 'Kill s2' }).click();
  await expect(page.getByRole('img', { name: 's2, down' })).toBeVisible();
  await page.getByRole('button', { name: 'Restart s2' }).click();
  await expect(page.getByRole('alert').filter({ hasText: '<b>no restarts</b>' })).toBeVisible();
  await expect(page.getByRole('img', { name: /^s2.*involved in the violation/ })).toBeVisible();
  expect(await axeViolations(page, { part: '.run-viewer, .run-timeline' })).toEqual([]);
});
