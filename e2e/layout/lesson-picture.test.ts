/** Browser tests for the layout and the cluster drawing of guided lessons. */
import type { Locator, Page } from '@playwright/test';
import { axeViolationsInBothThemes } from '../support/accessibility.ts';
import { LESSON_PATIENCE, LessonCard } from '../support/lesson-card.ts';
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

const pictureOf = (page: Page): Locator => page.getByRole('region', { name: 'Picture' });
const summaryOf = (page: Page): Locator =>
  pictureOf(page).getByRole('list', { name: 'Members and messages' });

test('a stopped member keeps its value when its step is opened directly', async ({ page }) => {
  const lesson = new LessonCard(page);
  await lesson.open('what-is-etcd', 3);
  await lesson.button('An error').click();
  await lesson.isSeen();
  await expect(summaryOf(page)).toHaveText('etcd, down, x: fig');
  await expect(page.locator('.picture-stage .client')).toContainText('context deadline exceeded');
  await lesson.open('what-is-etcd', 9);
  await expect(summaryOf(page)).toContainText('etcd-1, down, x: kiwi');
  await expect(summaryOf(page)).toContainText(/etcd-2, \w+, x: mango/);
});

test('a member can be chosen by keyboard, and the answer is marked', async ({ page }) => {
  const lesson = new LessonCard(page);
  await lesson.open('terms-and-elections', 2);
  const picture = pictureOf(page);
  const choice = picture.getByRole('button', { name: /^etcd-3/ });
  await choice.waitFor(LESSON_PATIENCE);
  expect(await axeViolationsInBothThemes(page, '.lesson-picture')).toEqual([]);
  await choice.press('Enter');
  await lesson.isSeen();
  await expect(picture.getByRole('img', { name: 'etcd-3: your answer' })).toBeVisible();
  await expect(picture.getByRole('img', { name: 'etcd-1: correct answer' })).toBeVisible();
  await expect(summaryOf(page)).toContainText('RequestVote · term 1 from etcd-1 to etcd-2');
});

test("a member's menu runs the task's action", async ({ page }) => {
  const lesson = new LessonCard(page);
  await lesson.open('what-is-etcd', 7);
  await page.getByRole('button', { name: 'Actions for etcd-1' }).click(LESSON_PATIENCE);
  await expect(page.getByRole('menuitem')).toHaveText(['Kill etcd-1']);
  await page.keyboard.press('Enter');
  await lesson.isSeen();
  await expect(summaryOf(page)).toContainText('etcd-1, down');
});

test('five members, their logs and the text fit on a phone in both languages', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const lesson = new LessonCard(page);
  await lesson.open('partitions', 3);
  const expectToFit = async (): Promise<void> => {
    await expect(page.locator('.member-place')).toHaveCount(5);
    for (const part of await page.locator('.member-place, .member-label > *, .picture-panel').all())
      await expect(part).toBeInViewport({ ratio: 0.99 });
    await expect(page.locator('.lesson-text')).toBeInViewport();
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollHeight)).toBe(664);
  };
  await expectToFit();
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('button', { name: /^Language/ }).click();
  await expect(page.locator('.member-label').first()).toContainText('领导者');
  await expectToFit();
});

test(
  'on a phone, the cluster has its final size in the first frame',
  FRESH_BROWSER,
  async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    // Measures before the first paint, because a resize observer corrects a wrong size afterward.
    await page.addInitScript(() => {
      new MutationObserver((_, observer) => {
        const stage = document.querySelector('.picture-stage');
        if (stage === null) return;
        observer.disconnect();
        const excess =
          stage.getBoundingClientRect().height - (stage.parentElement?.clientHeight ?? 0);
        document.body.dataset['excess'] = String(Math.round(excess));
      }).observe(document, { subtree: true, childList: true });
    });
    await new LessonCard(page).open('figure-8', 4);
    await expect(page.locator('body')).toHaveAttribute('data-excess', '0');
  },
);
