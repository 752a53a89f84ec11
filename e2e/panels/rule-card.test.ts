import { axeViolations } from '../support/accessibility.ts';
import { LessonCard } from '../support/lesson-card.ts';
import { expect, test } from '../support/playground.ts';
import { expectToFitProjectors } from '../support/projector.ts';
import { LOADS_PAGE } from '../support/shared-tab.ts';

test.use(LOADS_PAGE);

test('a rule links to its step, which lights it up only after the answer', async ({
  playground: { page },
}) => {
  await page.goto('./?page=course/rules&section=win');
  const link = page.getByRole('link', { name: /^Lesson: / });
  await expect(link).toBeInViewport();
  expect(await axeViolations(page)).toEqual([]);
  await link.click();

  const lesson = new LessonCard(page);
  await lesson.isAt(4);
  await expect(lesson.card).toHaveAttribute('data-phase', 'asking');
  await expect(lesson.card.locator('.lesson-rules')).toHaveCount(0);
  await lesson.finishStep();
  const lit = lesson.card.locator('[data-lit=now]').last();
  await expect(lit).toHaveText(/a majority.* etcd-1$/);
  await expect(lit).toBeInViewport();

  await lesson.button(/^Rule card/).click();
  const card = page.getByRole('dialog', { name: 'Rule card' });
  await expect(card.locator('[data-rule=win]')).toBeVisible();
  await expect(card.locator('[data-rule=truncate]')).toHaveCount(0);
  await card.getByRole('button', { name: /^All / }).click();
  await expect(card.locator('[data-rule=truncate]')).toBeVisible();
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: 'Present' }).click();
  await expectToFitProjectors(page, 'a lit rule');
  await expect(lit).toBeInViewport();
});
