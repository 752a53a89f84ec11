/** The page must learn that a step has ended, wherever in a slice of real time the end falls. */
import { globSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { nonEmpty } from '#base/testing/non-empty.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const MINUTE = 60_000_000;
const SLICES = [1, 16, 100, 500];
const FILES = nonEmpty(
  globSync('content/{lessons,scenarios,experiments,known-issues}/**/*.play').sort(),
  'lessons',
);

async function expectEachStepToEnd(file: string, sliceMillis: number): Promise<void> {
  const page = await new Page(new FakeStorage(), { sliceMillis }).boot();
  const { controller } = page;
  expect(await controller.openLesson(file, readFileSync(file, 'utf8'), 0)).toEqual({ type: 'ok' });
  await page.until(() => page.lesson !== undefined, MINUTE);
  const steps = page.lesson?.stepCount ?? 0;
  for (let stepIndex = 0; stepIndex < steps; stepIndex++) {
    await page.until(() => page.lesson?.stepIndex === stepIndex, MINUTE);
    if (page.lesson?.phase === 'asking') await controller.answerLesson('');
    else if (page.lesson?.phase === 'doing') await controller.showWay();
    else await controller.controlAnimation({ type: 'start' });
    await page.tab.passUntil(() => page.lesson?.phase === 'standing', 10 * MINUTE);
    expect(page.lesson).toMatchObject({ stepIndex, phase: 'standing' });
    expect(page.frame.playing).toBe(false);
    await controller.nextStep();
  }
  // Some examples show a member's panic.
  expect(page.notices.filter((one) => one.type === 'engine-failed' && !one.member)).toEqual([]);
}

describe.each(SLICES)('with slices of %i ms', (sliceMillis) => {
  it('ends a step whose last command is a partition', () =>
    expectEachStepToEnd('src/runtime/course/testdata/ends-after-a-partition.play', sliceMillis));

  it.each(sampleEvery(100, FILES))('ends each step of %s', (file) =>
    expectEachStepToEnd(file, sliceMillis),
  );
});
