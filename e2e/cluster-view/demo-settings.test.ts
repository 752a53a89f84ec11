/** The controls that set up a demo: the cluster's size, the preset and a lesson's steps. */

import { axeViolations } from '../support/accessibility.ts';
import { LessonCard } from '../support/lesson-card.ts';
import { expect, test } from '../support/playground.ts';

test('names the settings that differ from the preset, and restores it', async ({
  playground,
  page,
}) => {
  await playground.open();
  await expect(page.locator('.preset-switch [aria-pressed=true]')).toHaveText('etcd 3.5');
  await page.getByRole('button', { name: 'New cluster' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('radio')).toHaveCount(9);
  await dialog.getByLabel('4 members').check();
  await dialog.locator('summary').click();
  await dialog.getByLabel(/pre-?vote/i).uncheck();
  await dialog.getByRole('button', { name: 'Start' }).click();
  await expect(page.locator('.preset-changed')).toHaveText('etcd 3.5 PreVote off');
  await expect(page.locator('.preset-switch [aria-pressed=true]')).toHaveCount(0);
  await page.getByRole('button', { name: 'Restore the preset' }).click();
  await expect(page.locator('.preset-switch [aria-pressed=true]')).toHaveText('etcd 3.5');
  await expect(playground.runLine).toContainText('4 members');
});

test('jumps to a step by keyboard without completing the steps before it', async ({ page }) => {
  const lesson = new LessonCard(page);
  await lesson.open('quorum');
  const bar = page.getByRole('button', { name: 'Steps of this lesson' });
  const steps = page.getByRole('dialog').getByRole('listitem');
  await bar.press('Enter');
  await expect(steps.first().getByRole('button')).toBeFocused();
  expect(await axeViolations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(bar).toBeFocused();
  await bar.press('Enter');
  await expect(steps.first().getByRole('button')).toBeFocused();
  for (let moves = 0; moves < 4; moves++) await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await lesson.isAt(5);
  await bar.click();
  await expect(steps.nth(4).getByRole('button')).toHaveAttribute('aria-current', 'step');
  for (const skipped of [1, 2, 3])
    await expect(steps.nth(skipped).getByRole('img', { name: 'Done' })).toHaveCount(0);
});
