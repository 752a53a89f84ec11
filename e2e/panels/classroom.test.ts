/** The presenter's tools: detours, the QR code, the spotlight and positions. */

import { axeViolationsInBothThemes } from '../support/accessibility.ts';
import { LESSON_PATIENCE, LessonCard } from '../support/lesson-card.ts';
import { expect, test } from '../support/playground.ts';

test('a question keeps its hands through a detour, a QR code and a spotlight', async ({ page }) => {
  const lesson = new LessonCard(page);
  await lesson.open('quorum', 3);
  await page.keyboard.press('w');
  const votes = page.getByRole('spinbutton', { name: 'Votes for answer 2' });
  await votes.fill('14');
  await page.keyboard.press('d');
  await expect(page.getByRole('button', { name: 'Back to step 3' })).toBeVisible();
  await expect(page).toHaveURL(/lesson=quorum&beat=3$/);
  expect(await axeViolationsInBothThemes(page, '.detour-bar')).toEqual([]);
  // The clicked button has the focus, but Space still runs the cluster.
  await page.locator('.presenter-row').getByRole('button', { name: 'Put' }).click();
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: /^Pause/ })).toBeVisible();
  await page.keyboard.press('d');
  await lesson.isAt(3);

  await page.keyboard.press('q');
  await expect(page.getByRole('dialog')).toContainText('?lesson=quorum&beat=3');
  await expect(page.getByRole('dialog')).toContainText('works only on this computer');
  expect(await axeViolationsInBothThemes(page, 'dialog')).toEqual([]);
  await page.keyboard.press('q');

  // The number arrives before the spotlight's code.
  await page.keyboard.type('s2');
  const light = page.locator('.spotlight');
  await expect(light).toHaveAttribute('data-target', 'etcd-2');
  await page.keyboard.press('Escape');
  await expect(light).toHaveCount(0);
  await expect(votes).toHaveValue('14');
});

test('a link to the position of Figure 7 opens with the typed logs', async ({ page }) => {
  await page.goto('./?page=analyze/reachability&section=figure-7');
  await page.getByRole('button', { name: 'Share this position' }).click();
  const link = page.getByRole('textbox', { name: 'Link', exact: true });
  const address = await link.inputValue(LESSON_PATIENCE);
  await page.goto('about:blank');
  await page.goto(address);
  await expect(page.locator('.headline')).toContainText(/etcd.1 .* term.8/, LESSON_PATIENCE);
  const terms = (member: string) => page.locator(`[data-entry^="${member} "] .entry-chip`);
  await expect(terms('etcd-2')).toHaveText('111445566'.split(''));
  await expect(terms('etcd-7')).toHaveText('11122233333'.split(''));
  await expect(page.getByRole('button', { name: 'Start an election on etcd-5' })).toBeEnabled();
});

test('a position survives a reload, and has a short address until it changes', async ({ page }) => {
  await page.goto('./?page=analyze/reachability&section=figure-7');
  await page.getByRole('button', { name: 'Present this position' }).click();
  await expect(page.locator('.presenter-row')).toBeVisible(LESSON_PATIENCE);
  await expect(page.locator('.what-happened')).toContainText('from this position');
  const terms = page.locator('[data-entry^="etcd-7 "] .entry-chip');
  await page.reload();
  await expect(terms).toHaveText('11122233333'.split(''), LESSON_PATIENCE);
  await expect(page.locator('.detour-bar')).toBeAttached();

  await page.goto('./?position=figure-7');
  await expect(terms).toHaveText('11122233333'.split(''), LESSON_PATIENCE);
  const dialog = page.getByRole('dialog');
  await page.keyboard.press('q');
  await expect(dialog).toContainText('Scan to continue');
  await expect(dialog).not.toContainText('too long');
  await page.keyboard.press('q');
  await page.getByRole('button', { name: 'Start an election on etcd-5' }).click();
  await expect(page.locator('.what-happened')).not.toContainText('from this position');
  await page.keyboard.press('q');
  await expect(dialog).toContainText('too long');
});
