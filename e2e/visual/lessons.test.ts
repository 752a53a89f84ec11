/** Steps of guided lessons, paused at a question. */
import { LessonCard } from '../support/lesson-card.ts';
import { FULL_MOTION } from '../support/playground.ts';
import { test } from './fixtures.ts';

test.use(FULL_MOTION);

test('draws a write on its way to the followers', async ({ page, expectVisuals }) => {
  await new LessonCard(page).open('replicating-a-write', 2);
  await expectVisuals('lesson-write', ['picture']);
});
