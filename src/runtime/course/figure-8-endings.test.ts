import { expect, it } from 'vitest';
import { englishOf } from '#node/cli/testing/course-files.ts';
import { assertDefined } from '#base/assert.ts';
import { namedRefusals, namedTallies } from '#protocol/step-ending.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

/** Returns the last frame of a step of the lesson, counting from 1. */
async function endOf(step: number) {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.openLesson('figure-8', englishOf('figure-8'), step - 1);
  await page.controller.skipStep();
  await page.until(() => page.lesson?.phase === 'standing' && !page.frame.playing, 60_000_000);
  const { ending } = assertDefined(page.lesson?.guided, () => 'a guided step');
  const { frame, feed } = page;
  return {
    copies: ending.copies,
    tallies: namedTallies(ending.tallies, frame, feed),
    refusals: [...namedRefusals(ending.tallies, frame.members, feed)],
  };
}

it('ends the election of etcd-5 on its votes and on the refusal', async () => {
  expect(await endOf(5)).toMatchObject({
    copies: [],
    tallies: [{ member: 'etcd-5', subject: 'vote', counted: 3, refused: 1, outcome: 'reached' }],
    refusals: [['etcd-2', 'etcd-5']],
  });
});

it('ends the indirect commit on the copies of the entry from the current term', async () => {
  expect(await endOf(7)).toMatchObject({
    copies: [3],
    tallies: [{ entry: { index: 3, term: 4 }, counted: 3, voters: 5, outcome: 'reached' }],
  });
});
