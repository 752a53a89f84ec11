/**
 * Tests for "Find the point of no return", which replays the run in the background and draws an
 * outcome's decision points on the timeline.
 */

import { axeViolations } from '../support/accessibility.ts';
import { expect, test } from '../support/playground.ts';

test("attributes an election to the leader's death and to timeouts randomized much earlier", async ({
  playground,
  page,
}) => {
  await playground.openCluster(7);
  const { leader } = await playground.waitForLeader();
  await playground.openPanel('Details');
  await playground.type('play kill leader');
  await playground.waitForLeader({ after: 2 });
  await playground.pause();
  await page.getByRole('button', { name: /^Why is etcd-\d the leader\?$/ }).click();
  await page.getByRole('button', { name: 'Find the point of no return' }).click();
  const answer = page.getByRole('region', { name: 'Find the point of no return' });
  await expect(answer.getByRole('heading')).toHaveText(/^etcd-\d won the election in term 3$/);
  // The cluster stays visible during the analysis.
  await expect(playground.member(leader)).toBeVisible();
  // The channel for the result must survive garbage collection.
  await page.requestGC();
  const death = answer.getByRole('listitem').filter({ hasText: 'play kill leader' });
  await expect(death).toContainText(
    'Without this command or later faults, the chance of this outcome is 0%. With the command, it is 100%.',
    {
      timeout: 120_000,
    },
  );
  await expect(answer.getByRole('table', { name: 'if the same commands follow' })).toBeAttached();
  await expect(page.locator('.timeline-decided .decided-untouched')).toBeVisible();
  await death.getByRole('button', { name: 'Rewind to just before' }).click();
  await expect(page.getByText(/^In the past: /)).toBeVisible();
  // At that time the leader is still alive.
  await expect(playground.member(leader)).toHaveAccessibleName(/leader, term 2/);
  await answer.getByRole('button', { name: 'Close result' }).click();
  await expect(page.locator('.timeline-decided')).toHaveCount(0);
});

test('a violation can be analyzed from the Safety panel on a phone, and the analysis canceled', async ({
  playground,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await playground.openCluster(1, { broken: ['compact-tombstone'] });
  for (const line of [
    'etcdctl put a 1',
    'etcdctl del a',
    'etcdctl compact 3',
    'etcdctl watch a --rev=3 &',
    'etcdctl put a 2',
  ])
    await playground.type(line);
  await playground.openPanel('Details');
  await page.getByRole('tab', { name: 'Safety' }).click();
  const ask = page.getByRole('button', { name: 'Find the point of no return' });
  await ask.click();
  const answer = page.getByRole('region', { name: 'Find the point of no return' });
  await answer.getByRole('button', { name: 'Cancel' }).click();
  await expect(answer).toBeHidden();
  await ask.click();
  await expect(answer.locator('.decided-steps > li').first()).toContainText(
    /^The command at [\d.]+\ss: etcdctl compact 3/,
    { timeout: 120_000 },
  );
  await expect(page.locator('.timeline-decided')).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
});

test('a scenario offers the analysis and shows the result in its panel', async ({ page }) => {
  await page.goto('./?page=analyze');
  await page.getByRole('link', { name: 'See an election that was decided early' }).click();
  const panel = page.getByRole('region', { name: 'Lesson' });
  await panel.getByRole('button', { name: /^Next/ }).click({ timeout: 60_000 });
  await panel.getByRole('button', { name: 'Find the point of no return' }).click();
  await expect(panel).toContainText(
    'This was decided by random timing at 0.715 s and “play kill leader” at 3.852 s together.',
    { timeout: 120_000 },
  );
  await expect(panel.locator('.decided-mark')).toHaveText(['1', '2']);
  await expect(panel.locator('.decided-chart')).toBeInViewport();
  await expect(panel).toContainText('from 33% to 100%, if the same commands follow.');
  await panel.getByText('Events at this moment').click();
  await expect(panel.getByText('etcd-2 voted for etcd-3')).toBeVisible();
  expect(await axeViolations(page)).toEqual([]);
});
