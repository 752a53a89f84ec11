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
  const dialog = page.getByRole('dialog', { name: 'etcd bugs and pitfalls' });
  await expect(dialog.getByRole('listitem')).toHaveCount(KNOWN_ISSUE_IDS.length);
  const defect = dialog.getByRole('listitem').filter({ hasText: 'Neither equal nor unequal' });
  await expect(defect.getByRole('link', { name: 'etcd issue 10566' })).toHaveAttribute(
    'href',
    'https://github.com/etcd-io/etcd/issues/10566',
  );
  await defect.getByRole('button', { name: 'Open' }).click();
  await expect(dialog).toBeHidden();
  const panel = page.getByRole('region', { name: 'Lesson' });
  await expect(panel).toContainText('etcdctl get a', { timeout: 60_000 });
  await panel.getByRole('button', { name: /^Next/ }).click();
  await expect(panel.getByRole('link', { name: 'etcd issue 10566' })).toBeVisible();
  await panel.getByRole('button', { name: 'All bugs and pitfalls' }).click();
  await expect(dialog).toBeVisible();
});

test('a link to a known issue opens it at the relevant step', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 600 });
  await page.goto('?lesson=issue-9563&beat=1');
  const panel = page.getByRole('region', { name: 'Lesson' });
  await expect(panel).toContainText('the healthy cluster lost its leader', { timeout: 60_000 });
  await expect(panel.getByRole('button', { name: /^Next/ })).toBeEnabled({ timeout: 60_000 });
  // An explanation taller than the panel is scrolled to its top.
  await panel.getByRole('button', { name: /^Next/ }).click();
  await expect(panel.getByRole('link', { name: 'etcd issue 9563' })).toBeAttached();
  await expect(panel.getByRole('heading', { level: 2 })).toBeInViewport({ ratio: 1 });
});
