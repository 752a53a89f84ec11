/** Tests for opening known etcd issues from the list and by link. */

import { KNOWN_ISSUE_IDS } from '../../src/protocol/known-issues.ts';
import { expect, test } from '../support/playground.ts';

test('a known issue opens from the list and links to the upstream report', async ({
  playground,
  page,
}) => {
  await playground.open();
  await page.getByRole('button', { name: 'Help' }).click();
  await page.getByRole('button', { name: 'Known etcd bugs and pitfalls' }).click();
  const bugs = page.getByRole('region', { name: 'etcd bugs and pitfalls' });
  await expect(bugs.getByRole('heading', { level: 2 })).toBeInViewport();
  await expect(bugs.getByRole('listitem')).toHaveCount(KNOWN_ISSUE_IDS.length);
  const card = bugs.getByRole('listitem', { name: 'Comparing a missing key' });
  await expect(card.getByRole('link', { name: 'Issue 10566' })).toHaveAttribute(
    'href',
    'https://github.com/etcd-io/etcd/issues/10566',
  );
  await card.getByRole('link', { name: 'Comparing a missing key' }).click();
  const panel = page.getByRole('region', { name: 'Lesson' });
  await expect(panel).toContainText('etcdctl get seat', { timeout: 60_000 });
  await panel.getByRole('button', { name: /^Next/ }).click();
  await expect(panel.getByRole('link', { name: 'etcd issue 10566' })).toBeVisible();
  await panel.getByRole('link', { name: 'All examples' }).last().click();
  await expect(bugs.getByRole('heading', { level: 2 })).toBeInViewport();
});

test('a link to a known issue opens it at the relevant step @ci', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 600 });
  await page.goto('?lesson=issue-9563&beat=1');
  const panel = page.getByRole('region', { name: 'Lesson' });
  await expect(panel).toContainText('a healthy cluster lost its leader', { timeout: 60_000 });
  await expect(panel.getByRole('button', { name: /^Next/ })).toBeEnabled({ timeout: 60_000 });
  // An explanation taller than the panel is scrolled to its top.
  await panel.getByRole('button', { name: /^Next/ }).click();
  await expect(panel.getByRole('link', { name: 'etcd issue 9563' })).toBeAttached();
  await expect(panel.locator('.lesson-text > p').first()).toBeInViewport({ ratio: 1 });
});
