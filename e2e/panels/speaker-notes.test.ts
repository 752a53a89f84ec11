/** Counts a show of hands from the speaker's window. */
import { LESSON_PATIENCE, LessonCard } from '../support/lesson-card.ts';
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

test(
  'counts typed in the notes reveal nothing, and survive a reload',
  FRESH_BROWSER,
  async ({ page }) => {
    const lesson = new LessonCard(page);
    const counts = lesson.card.getByRole('spinbutton');
    const expectCounts = async (...values: readonly string[]): Promise<void> => {
      for (const [at, value] of values.entries())
        await expect(counts.nth(at)).toHaveValue(value, LESSON_PATIENCE);
    };
    await page.goto('?lesson=quorum&beat=3&lecture=quorum');
    await expectCounts('');

    await test.step('an n in a field stays text', async () => {
      await lesson.card.evaluate((card) => card.prepend(document.createElement('textarea')));
      const field = lesson.card.locator('textarea');
      await field.press('n');
      await expect(field).toHaveValue('n');
      await field.evaluate((element) => element.remove());
      expect(page.context().pages()).toHaveLength(1);
    });

    const [notes] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('n')]);
    const noted = notes.getByRole('spinbutton');
    await expect(noted.first()).toBeVisible();
    await notes.keyboard.type('112\n31\n');
    await expectCounts('12', '31');
    await expect(lesson.card).toHaveAttribute('data-phase', 'asking');

    await page.reload();
    await expectCounts('12', '31');
    await expect(noted.first()).toHaveValue('12');
    await notes.keyboard.type('19');
    await expectCounts('9', '31');
    await expect(lesson.card).toHaveAttribute('data-phase', 'asking');

    // The clicker works while a count has the focus.
    await notes.keyboard.press('PageDown');
    await expect(lesson.card).toContainText('Correct.', LESSON_PATIENCE);
    await page.reload();
    await expect(lesson.card).toContainText('Correct.', LESSON_PATIENCE);
    await expectCounts('9', '31');

    await page.keyboard.press('R');
    await expect(lesson.card).toHaveAttribute('data-phase', 'asking');
    await page.reload();
    await expectCounts('9', '31');
    // The notes reconnect after a saved answer would have been submitted.
    await expect(noted.first()).toBeEditable();
  },
);
