import { expect, test } from '@playwright/test';
import { callHarness, HARNESS_URL } from '../support/call-harness.ts';

/**
 * Runs the same contract suite against members in workers as against members in one thread. The
 * traces must be byte-identical.
 */
test('members in workers satisfy the host contract @full', async ({ page }) => {
  test.slow();
  await page.goto(HARNESS_URL);
  const reports = await callHarness(page, 'contract', { type: 'contract' });
  expect(reports.filter((report) => report.error !== undefined)).toEqual([]);
  expect(reports.length).toBeGreaterThan(3);
});
