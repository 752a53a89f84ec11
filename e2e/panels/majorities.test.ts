import { axeViolations } from '../support/accessibility.ts';
import { LessonCard } from '../support/lesson-card.ts';
import { expect, test } from '../support/playground.ts';

test('two majorities come apart only if one stops being a majority', async ({ page }) => {
  const lesson = new LessonCard(page);
  await lesson.open('leader-completeness', 2);
  const verdict = page.getByRole('region', { name: 'Two majorities' }).getByRole('status');
  const votes = page.getByRole('group', { name: 'Voted for the new leader' }).getByRole('button');
  await votes.first().dragTo(votes.last());
  await expect(verdict).toContainText('etcd-3 is still in both');
  await votes.nth(2).click();
  await expect(verdict).toContainText('Too few votes');
  // After a click, these keys would control the lesson.
  for (const key of ['Tab', 'Shift+Tab', 'Space']) await page.keyboard.press(key);
  await page.keyboard.press('ArrowLeft');
  await expect(verdict).toContainText('etcd-2 is still in both');
  await page.keyboard.press('Enter');
  await expect(verdict).toContainText('Too few votes');
  await lesson.isAt(2);
  expect(await axeViolations(page)).toEqual([]);
});

test('a step shows two separate majorities, whatever the learner did before', async ({ page }) => {
  const lesson = new LessonCard(page);
  await lesson.open('joining-and-leaving');
  await page.getByText('old / joint').click();
  await lesson.advanceTo(2);
  await expect(page.locator('.majority-verdict')).toContainText('Two leaders in one term!');
});

test('in a lecture, tiles keep the arrows only if reached by keyboard', async ({ page }) => {
  await page.goto('./?lesson=election-restriction&beat=11&lecture=raft');
  const tiles = page.locator('.majority-row').last().getByRole('button');
  await tiles.first().dragTo(tiles.last());
  await expect(page.locator('.step-card')).toHaveAttribute('data-phase', 'standing');
  const step = page.url();
  for (const key of ['Tab', 'Tab', 'ArrowLeft']) await page.keyboard.press(key);
  await expect(tiles.nth(1)).toHaveAttribute('aria-pressed', 'true');
  await expect(page).toHaveURL(step);
  await tiles.nth(1).dragTo(tiles.first());
  await page.keyboard.press('ArrowRight');
  await expect(page).not.toHaveURL(step);
});
