/** Browser tests for the Course page, its paths, saved progress and links to numbered lessons. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { beatOf } from '#protocol/course/beats.ts';
import { SHORT_PATH_LESSONS } from '#protocol/course/outline.ts';
import { axeViolations } from '../support/accessibility.ts';
import { LESSON_PATIENCE, LessonCard } from '../support/lesson-card.ts';
import { expect, test } from '../support/playground.ts';
import { LOADS_PAGE } from '../support/shared-tab.ts';

// A reused page has a `scope` parameter, which would appear in the addresses checked here.
test.use(LOADS_PAGE);

const readJson = (path: string): unknown => JSON.parse(readFileSync(path, 'utf8'));
const { lessons } = readJson('src/web/shared/course/catalog.json') as {
  lessons: { name: string; stepCount: number }[];
};
const stepsOf = (name: string): number =>
  lessons.find((each) => each.name === name)?.stepCount ?? 0;

const row = (page: Page, title: string): Locator =>
  page.getByRole('listitem').getByRole('link', { name: title });

/** A link to a lesson's last step does not complete it without the earlier steps. */
async function storeProgressBeforeLastStep(page: Page, names: readonly string[]): Promise<void> {
  const atLastStep = names.map(
    (name) => [name, { beat: beatOf(name, stepsOf(name) - 1) - 1, done: false }] as const,
  );
  await page.goto('?page=course');
  await page.evaluate(
    (stored) => localStorage.setItem('etcd-playground.course.2', stored),
    JSON.stringify({ version: 2, lessons: Object.fromEntries(atLastStep) }),
  );
}

test('the Course page opens a lesson, and saves and loads the progress @ci', async ({ page }) => {
  const lesson = new LessonCard(page);
  await page.goto('?page=course');
  await expect(page.getByRole('link', { name: /^Start: What are etcd/ })).toBeVisible();
  const link = row(page, 'Replicating and committing');
  await expect(link).toHaveAttribute('href', '?lesson=replicating-a-write');
  await expect(link).toHaveAccessibleName(/\d min ?, lesson 4 on your path$/);
  await page.getByRole('radio', { name: 'The full course' }).check();
  await expect(link).toHaveAccessibleName(/lesson 7 on your path$/);
  await link.click();
  await lesson.isSeen();
  await lesson.next.click();
  await lesson.isAt(2);
  await page.goBack();
  await expect(link).toContainText('step 2 of');
  await expect(page.getByRole('link', { name: /^Continue: Replicating/ })).toBeVisible();
  expect(await axeViolations(page)).toEqual([]);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save progress' }).click();
  const file = await (await download).path();

  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await expect(link).toHaveAttribute('href', '?lesson=replicating-a-write');
  await page.locator('input[type=file]').setInputFiles(file);
  await expect(link).toHaveAttribute('href', '?lesson=replicating-a-write&beat=2');
  await expect(page.getByRole('radio', { name: 'The full course' })).toBeChecked();
});

for (const width of [390, 1280])
  test(`only the path’s lessons are listed at first, at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 664 });
    await page.goto('?page=course');
    const rows = page.getByRole('main').getByRole('listitem');
    await expect(rows).toHaveCount(6);
    await expect(rows.nth(1)).toBeInViewport();
    const topOf = async (part: Locator): Promise<number> => (await part.boundingBox())?.y ?? NaN;
    const puzzles = page.getByRole('link', { name: 'Break Raft' });
    expect(await topOf(puzzles)).toBeGreaterThan(await topOf(rows.last()));
    const chapter = page.getByRole('region', { name: /Leader election/ });
    await expect(chapter).toContainText('0 of 2 done');
    await page.getByRole('button', { name: 'Show all 45 lessons' }).click();
    await expect(chapter).toContainText('0 of 5 done');
    await expect(rows).toHaveCount(lessons.length);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
  });

test('the invitation starts the short path, and Next follows it', async ({ page, playground }) => {
  const lesson = new LessonCard(page);
  await page.goto('?page=course');
  await page.getByRole('radio', { name: 'Operating etcd' }).check();
  await playground.goTo('Playground');
  await page.getByRole('link', { name: /^New to Raft/ }).click();
  await expect(page).toHaveURL(/\?lesson=what-is-etcd&beat=1$/, LESSON_PATIENCE);
  await lesson.open('split-votes', stepsOf('split-votes'));
  await lesson.isSeen();
  await lesson.next.click();
  await expect(page).toHaveURL(/\?lesson=replicating-a-write&beat=1$/, LESSON_PATIENCE);
});

test('the invitation is gone once the short path is done', async ({ page, playground }) => {
  test.slow();
  const lesson = new LessonCard(page);
  await storeProgressBeforeLastStep(page, SHORT_PATH_LESSONS);
  for (const name of SHORT_PATH_LESSONS) {
    await lesson.open(name, stepsOf(name));
    await lesson.isSeen();
  }
  await playground.goTo('Playground');
  await playground.waitForLeader();
  await expect(page.getByRole('link', { name: /^New to Raft/ })).toBeHidden();
});

test('the end of the short path offers the full course', async ({ page, playground }) => {
  const lesson = new LessonCard(page);
  await storeProgressBeforeLastStep(page, ['election-restriction']);
  await lesson.open('election-restriction', stepsOf('election-restriction'));
  await lesson.isSeen();
  const end = page.getByRole('region', { name: 'What to do next' });
  await expect(end.getByRole('link')).toHaveText([/^Recap/, /^One more twist/, /^The full course/]);
  await expect(end.locator('small')).toHaveText([/^\d+ min$/, /^[\d.]+ hours left$/]);
  await end.getByRole('link', { name: 'The full course' }).click();
  await expect(page).toHaveURL(/\?lesson=what-is-etcd&beat=1$/, LESSON_PATIENCE);
  await playground.goTo('Course');
  await expect(page.getByRole('radio', { name: 'The full course' })).toBeChecked();
});

for (const [path, name] of [
  [/^Raft in/, 'election-restriction'],
  [/^Raft in/, 'figure-8'],
  [/^The full course/, 'final-quiz'],
  [/^Operating etcd/, 'quiz-running-etcd'],
] as const)
  test(`a phone shows what to do after ${name} without scrolling`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    await page.goto('?page=course');
    await page.getByRole('radio', { name: path }).check();
    await new LessonCard(page).open(name, stepsOf(name));
    const end = page.getByRole('region', { name: 'What to do next' });
    await expect(end).toBeInViewport({ ratio: 0.99, ...LESSON_PATIENCE });
  });

test('progress in the numbered lessons counts for their successors @ci', async ({ page }) => {
  await page.goto('?page=course');
  await page.evaluate(
    (stored) => localStorage.setItem('etcd-playground.course', stored),
    readFileSync('testdata/progress/storage-1.json', 'utf8'),
  );
  await page.reload();
  await expect(row(page, 'Terms and the first election')).toContainText('done');
  await expect(row(page, 'Network partitions')).toContainText('started');
  await expect(page.getByRole('link', { name: /^Continue: Replicating/ })).toHaveAttribute(
    'href',
    '?lesson=replicating-a-write',
  );
});

test('a link to a numbered lesson ignores its step and is corrected in place @ci', async ({
  page,
}) => {
  await page.goto('?page=course');
  await page.goto('?lesson=08-one-put&beat=99');
  await new LessonCard(page).isAt(1);
  await expect(page).toHaveURL(/\?lesson=replicating-a-write&beat=1$/);
  await expect(page.getByRole('alert')).toHaveCount(0);
  await page.goBack();
  await expect(page).toHaveURL(/\?page=course$/);
});

test('the glossary finds a term and links to its lesson, which defines it', async ({ page }) => {
  await page.goto('?page=course');
  await page.getByRole('link', { name: 'Glossary' }).click();
  await expect(page).toHaveURL(/\?page=course\/glossary$/);
  await page.getByRole('searchbox', { name: 'Find a term' }).fill('key-value');
  await expect(page.getByRole('term')).toHaveText(['key-value store']);
  expect(await axeViolations(page)).toEqual([]);
  await page.getByRole('link', { name: 'What are etcd and Raft?' }).click();
  await page.locator('dfn', { hasText: 'key-value store' }).hover(LESSON_PATIENCE);
  await expect(page.locator('.word-card')).toContainText('stores each value under a name');
});

test('a teacher repairs a linked plan, reorders it and prints it', async ({ page }) => {
  await page.goto('?lecture=quorum.qourum');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('For teachers');
  const planner = page.getByRole('region', { name: 'Plan your own lecture' });
  await expect(planner.getByRole('alert')).toContainText('does not exist: “qourum”');
  expect(await axeViolations(page)).toEqual([]);
  await planner.getByRole('button', { name: 'Add', exact: true }).click();
  const down = planner.getByRole('button', { name: 'Move down: Quorum' });
  await down.press('Enter');
  await expect(page).toHaveURL(/page=course\/teachers&lecture=what-is-etcd\.quorum$/);
  await expect(down).toBeFocused();
  await expect(planner.getByRole('status')).toHaveText(/^Total: \d\d minutes$/);
  await planner.getByRole('button', { name: 'Plan and questions' }).click();
  await expect(page.getByRole('button', { name: 'Print' })).toBeEnabled(LESSON_PATIENCE);
  await expect(page.locator('.step-picture[src]')).toHaveCount(2);
  expect(await axeViolations(page)).toEqual([]);
  await expect(page.getByRole('dialog').getByRole('article')).toHaveText([
    /What are etcd and Raft\?/,
    /Quorum and cluster size/,
  ]);
});

test('lessons, puzzles and practice warn while the storage is full', async ({ page }) => {
  await page.goto('?page=course');
  await page.evaluate(() => {
    for (let size = 2 ** 23, count = 0; size >= 1; count++)
      try {
        localStorage.setItem(`${count}`, 'x'.repeat(size));
      } catch {
        size /= 2;
      }
  });
  const warning = page.getByRole('alert').filter({ hasText: 'storage is full or blocked' });
  for (const query of ['lesson=quorum', 'page=course/practice', 'page=course/puzzles']) {
    await page.goto(`?${query}`);
    await expect(warning).toBeVisible(LESSON_PATIENCE);
  }
  await page.getByRole('link', { name: /^Start: / }).click();
  await expect(page.locator('.puzzle').locator(warning)).toBeVisible(LESSON_PATIENCE);
  await page.goto('?page=course');
  await expect(warning).toBeVisible();
  await expect(page.getByText('Your progress is stored')).toBeHidden();
});

test('the link to the final quiz returns to the saved step', async ({ page }) => {
  await storeProgressBeforeLastStep(page, ['final-quiz']);
  await page.reload();
  await page.getByRole('link', { name: 'Final quiz', exact: true }).click();
  await new LessonCard(page).isAt(stepsOf('final-quiz'));
});
