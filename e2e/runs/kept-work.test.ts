/** Generated problems, shared code and lesson files stay through a reload and Back. */
import { readFileSync } from 'node:fs';
import { deflateSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { LESSON_PATIENCE, LessonCard } from '../support/lesson-card.ts';
import { expect, test } from '../support/playground.ts';
import { LOADS_PAGE } from '../support/shared-tab.ts';

test.use(LOADS_PAGE);

const button = (page: Page, name: string) => page.getByRole('button', { name });

for (const [part, shown] of [
  ['worksheet', '.worksheet'],
  ['practice', '.practice-exercise'],
] as const) {
  const seeded = new RegExp(`page=course/${part}/[a-z]+-\\w+-[\\d-]+$`);

  test(`a new ${part} page keeps its problems after a reload and Back`, async ({
    page,
    playground,
  }) => {
    await page.goto(part === 'practice' ? './?page=course' : './?page=course/teachers');
    const start = page.url();
    await page.locator(`a[href$="course/${part}"]`).click();
    await expect(page).toHaveURL(seeded);
    const address = page.url();
    await expect(page.locator(shown).locator('svg').first()).toBeVisible(LESSON_PATIENCE);
    const problems = (await page.locator(shown).textContent()) ?? '';
    await page.reload();
    await expect(page.locator(shown)).toHaveText(problems, LESSON_PATIENCE);
    await playground.goTo('Docs');
    await page.goBack();
    await expect(page.locator(shown)).toHaveText(problems, LESSON_PATIENCE);
    await expect(page).toHaveURL(address);
    await page.goBack();
    await expect(page).toHaveURL(start);
  });

  test(`a bad ${part} link is reported, and its substitute gets an address`, async ({ page }) => {
    await page.goto(`./?page=course/${part}/nonsense`);
    await expect(page).toHaveURL(seeded);
    await expect(page.getByRole('alert')).toContainText('nonsense');
  });
}

/** Follows a link to a lesson, and goes back. */
async function visitLesson(page: Page, within = page.locator('body')): Promise<void> {
  await within.locator('a[href*="lesson="]').first().click();
  await new LessonCard(page).isAt(1);
  await page.goBack();
}

test.describe('Build Raft', () => {
  const VOTES_TWICE = readFileSync(
    'testdata/build-raft/partial/step1-elections-only.js',
    'utf8',
  ).replace(' && persistent.votedFor === null', '');

  test('returns to a shared copy and its results after its lesson', async ({ page }) => {
    const link = `./?page=build-raft#code=${deflateSync(VOTES_TWICE).toString('base64url')}&step=1`;
    await page.goto(link);
    await button(page, 'Run tests').click();
    const failure = page.locator('.raft-failed');
    await expect(failure).toBeVisible(LESSON_PATIENCE);
    await visitLesson(page, failure);
    await expect(page).toHaveURL(link);
    await expect(page.getByRole('note')).toContainText('Shared copy');
    await expect(failure).toBeVisible();
    await page.reload();
    await expect(page.getByRole('note')).toContainText('Shared copy');
  });

  test('returns to a failure file, and reports that a reload closed it', async ({
    page,
    playground,
  }) => {
    await page.goto('./?page=build-raft');
    await page
      .locator('input[type=file][accept*=json]')
      .setInputFiles('testdata/build-raft/saved/failure-1.json');
    await expect(page.getByRole('note')).toContainText('failure-1.json');
    await playground.goTo('Docs');
    await page.goBack();
    await expect(page.getByRole('note')).toContainText('failure-1.json');
    await page.reload();
    await expect(page.getByRole('alert')).toContainText('your own code is shown');
    await button(page, 'Dismiss').click();
    await expect(page.getByRole('alert')).toHaveCount(0);
  });
});

test.describe('a lesson file', () => {
  const lessonAbout = (topic: string): string => `lesson: Mine
play new --nodes 3 --seed 7
play until leader --within 10s
see: First, ${topic}.
picture: roles
play run 10ms
see: Second, ${topic}.
play run 10ms
understand: That is all.`;

  async function openAtSecondStep(page: Page): Promise<LessonCard> {
    const lesson = new LessonCard(page);
    await page.goto('./?page=course/teachers');
    const chooser = page.waitForEvent('filechooser');
    await button(page, 'Open a lesson file').click();
    const buffer = Buffer.from(lessonAbout('figs'));
    await (await chooser).setFiles({ name: 'mine.play', mimeType: 'text/plain', buffer });
    await lesson.isAt(1);
    await lesson.advanceTo(2);
    return lesson;
  }

  test('stays at its step after a reload, Back and Forward', async ({ page, playground }) => {
    const lesson = await openAtSecondStep(page);
    await page.reload();
    await lesson.isAt(2);
    await playground.goTo('Playground');
    await expect(lesson.card).toBeHidden();
    await page.goBack();
    await lesson.isAt(2);
    await page.goForward();
    await expect(lesson.card).toBeHidden();
    await page.reload();
    await expect(playground.runLine).toBeVisible();
    await page.goBack();
    await lesson.isAt(2);
    await page.goBack();
    await expect(page).toHaveURL(/course\/teachers$/);
  });

  test('comes back after another file', async ({ page }) => {
    const lesson = await openAtSecondStep(page);
    const dataTransfer = await page.evaluateHandle((text) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([text], 'mine.play'));
      return transfer;
    }, lessonAbout('kiwis'));
    await page.dispatchEvent('body', 'drop', { dataTransfer });
    await expect(lesson.text).toContainText('First, kiwis');
    await page.goBack();
    await expect(lesson.text).toContainText('Second, figs');
    await page.goForward();
    await expect(lesson.text).toContainText('First, kiwis');
  });

  test('is deleted with all stored data, and then reported as missing', async ({
    page,
    playground,
  }) => {
    const lesson = await openAtSecondStep(page);
    const stored = () => page.evaluate(() => JSON.stringify([sessionStorage, history.state]));
    expect(await stored()).toContain('figs');
    await playground.goTo('Playground');
    await expect(lesson.card).toBeHidden();
    await button(page, 'Help, legend and shortcuts').click();
    await button(page, 'Delete all stored data').click();
    await button(page, 'Confirm deletion').click();
    await expect.poll(stored).not.toContain('figs');
    await page.goBack();
    await expect(page.getByRole('alert')).toContainText('lesson file is not stored');
    expect(await stored()).not.toContain('figs');
  });

  test('is reported as missing after a reload if it was not stored', async ({
    page,
    playground,
  }) => {
    const lesson = await openAtSecondStep(page);
    await page.evaluate(() => sessionStorage.clear());
    await page.reload();
    await expect(page.getByRole('alert')).toContainText('lesson file is not stored');
    await expect(playground.member('etcd-1')).toBeVisible();
    await lesson.import(lessonAbout('figs'));
    await lesson.isAt(1);
    await expect(page.getByRole('alert')).toHaveCount(0);
  });
});
