/** A Break Raft puzzle between two moves. */
import { test } from './fixtures.ts';

test('draws the waiting messages of two candidates', async ({ page, expectVisuals }) => {
  await page.goto('?page=course/puzzles/two-leaders');
  for (const name of ['S1', 'S2']) {
    await page.getByRole('button', { name: `${name}, follower` }).click();
    await page.getByRole('button', { name: 'Fire election timer' }).click();
    await page.getByRole('button', { name: `${name}, candidate` }).waitFor();
  }
  await expectVisuals('puzzle', ['board']);
});
