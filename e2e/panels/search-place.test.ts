/** Opening a search result loses neither the student's place nor the lecturer's. */
import type { Page } from '@playwright/test';
import { LESSON_PATIENCE, LessonCard } from '../support/lesson-card.ts';
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER, LOADS_PAGE } from '../support/shared-tab.ts';

test.use(LOADS_PAGE);

async function lookUp(page: Page, title: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Search' }).fill(title);
  await page
    .getByRole('option', { name: new RegExp(`^${title}.*(Lesson|Example)$`, 'i') })
    .first()
    .click();
}

test('a lookup keeps the place after a reload, Back and in a second tab', async ({
  page,
  context,
}) => {
  const lesson = new LessonCard(page);
  const other = await context.newPage();
  const expectPlace = async (address: RegExp): Promise<void> => {
    await other.goto('./?page=course');
    await expect(other.getByRole('link', { name: /^Continue/ })).toHaveAttribute('href', address);
  };
  await lesson.open('partitions', 2);
  await lookUp(page, 'Network partitions');
  await lesson.isAt(1);
  await page.goBack();
  await lesson.isAt(2);

  await lookUp(page, 'Split votes');
  await expect(page).toHaveURL(/lesson=split-votes/, LESSON_PATIENCE);
  await page.reload();
  await lesson.isAt(1);
  await other.goto(page.url().replace('split-votes&beat=1', 'partitions&beat=99'));
  await new LessonCard(other).finishStep();
  await expectPlace(/lesson=partitions&beat=2$/);
  await page.goBack();
  await lesson.isAt(2);
  await page.goForward();
  await lesson.isAt(1);
  await expectPlace(/lesson=partitions&beat=2$/);

  await lesson.advanceTo(2);
  await expect(page).toHaveURL(/lesson=split-votes&beat=\d+$/);
  await lookUp(page, 'Network partitions');
  await lesson.isAt(1);
  await lesson.advanceTo(2);
  await lesson.advanceTo(3);
  await expectPlace(/lesson=partitions&beat=3$/);
});

for (const [title, name] of [
  ['A retry writes twice', 'issue-18424'],
  ['Network partitions', 'partitions'],
] as const)
  test(`a lecture's lookup of ${name} reloads, and Back returns to the slide`, async ({ page }) => {
    const lesson = new LessonCard(page);
    const slide = /\?lesson=partitions&beat=2&lecture=partitions.quorum$/;
    await page.goto('./?lesson=partitions&beat=2&lecture=partitions.quorum');
    await lesson.isAt(2);
    for (const reloads of [false, true]) {
      await lookUp(page, title);
      await expect(page).toHaveURL(new RegExp(`lesson=${name}&beat=1&lookup=1$`), LESSON_PATIENCE);
      if (reloads) await page.reload();
      await expect(page).toHaveTitle(new RegExp(title, 'i'), LESSON_PATIENCE);
      await expect(page.getByText('does not exist')).toHaveCount(0);
      await page.goBack();
      await lesson.isAt(2);
      await expect(page).toHaveURL(slide);
    }
  });

test(
  'Search keeps its text when a linked lesson finishes loading',
  FRESH_BROWSER,
  async ({ page }) => {
    const { promise: held, resolve: release } = Promise.withResolvers<void>();
    await page.route(/\/lesson-files[^/]*\.js$/, (route) => held.then(() => route.continue()));
    await page.goto('./?lesson=partitions');
    await page.getByRole('button', { name: 'Search', exact: true }).click();
    await page.getByRole('combobox', { name: 'Search' }).fill('split');
    release();
    await expect(page.locator('.step-card')).toBeVisible(LESSON_PATIENCE);
    await page.keyboard.type(' vote');
    await expect(page.getByRole('combobox', { name: 'Search' })).toHaveValue('split vote');
  },
);
