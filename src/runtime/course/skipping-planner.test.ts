import { describe, expect, it } from 'vitest';

import { sampleEvery } from '#base/testing/sampling.ts';
import { COURSE_LESSONS, courseLesson, courseText } from '#node/cli/testing/course-files.ts';
import { planLesson } from '#runtime/course/plan-lesson.ts';
import { SkippingPlanner } from '#runtime/course/skipping-planner.ts';
import type { Lesson } from '#runtime/lessons/lesson.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';

const { environment } = new TestTab(new FakeStorage());

const twoClusters = (first: string, second = 'etcdctl put b "x$A"'): string => `lesson: Two
play new --nodes 1 --seed 1
play run 2s
see: First.
picture: roles
${first}
---
play new --nodes 1 --seed 2
play run 2s
see: Second.
${second}`;

/** Compares each step with a full simulation, last to first. Returns the most steps skipped. */
async function expectSameSteps(lesson: Lesson): Promise<number> {
  const whole = await planLesson(lesson, environment);
  expect(whole.problem).toBeUndefined();
  const planner = new SkippingPlanner(lesson, environment);
  const { steps } = await planner.through(Infinity);
  for (const [index, step] of [...whole.steps.entries()].toReversed())
    expect((await planner.through(index)).steps[index], `step ${index}`).toEqual(step);
  return steps.filter((step) => step === undefined).length;
}

describe('planning a step in a later cluster', () => {
  it.each([
    ['skips plain play commands', twoClusters('# A comment\nplay kill default'), 1],
    ['skips etcdctl, which takes a process number', twoClusters('etcdctl put a 1'), 1],
    ['skips a named client, which takes none', twoClusters('&anna etcdctl put a 1\nwait anna'), 1],
    ['keeps a conditional command', twoClusters('etcdctl get a && etcdctl get b'), 0],
    ['keeps a variable', twoClusters('A=1'), 0],
    ['keeps a command behind a play command', twoClusters('play run 1s; A=1'), 0],
    ['keeps a substitution', twoClusters('etcdctl put a x$(etcdctl get a)'), 0],
    ['keeps the lines that history prints', twoClusters('play run 1s', 'history'), 0],
  ])('%s', async (_, text, skipped) => {
    const read = readLesson(text);
    if (read.type === 'error') throw new Error(read.message);
    expect(await expectSameSteps(read.lesson)).toBe(skipped);
  });

  const withClusters = COURSE_LESSONS.filter((name) =>
    /^play new[^]*^play new/m.test(courseText(name)),
  );
  it.each(sampleEvery(30, withClusters))('gives the same steps in %s', async (name) => {
    await expectSameSteps(courseLesson(name));
  });

  it('still reports an error in an earlier cluster of an imported file', async () => {
    const { controller } = await new Page(new FakeStorage()).boot();
    const opened = await controller.openLesson('', twoClusters('play kill etcd-9'), 1);
    expect(opened).toMatchObject({ type: 'error', line: 6 });
  });
});

/** Opens a late step of Figure 8, and returns the page's state after each of several actions. */
async function tour(name: string): Promise<readonly unknown[]> {
  const page = await new Page(new FakeStorage()).boot();
  const { controller } = page;
  const states: unknown[] = [];
  for (const [stepIndex, act] of [
    [7, () => controller.openLesson(name, courseText('figure-8'), 7)],
    [7, () => controller.answerLesson('1')],
    [7, () => controller.skipStep()],
    [7, () => controller.controlAnimation({ type: 'seek', at: page.frame.now - 35_000 })],
    [5, () => controller.goToStep(5)],
    [5, () => controller.skipStep()],
    [6, () => controller.nextStep()],
    [6, () => controller.attemptTask(['play heal'])],
  ] as const) {
    await act();
    expect(page.lesson?.stepIndex).toBe(stepIndex);
    states.push([{ ...page.lesson, name: '' }, page.frame, await controller.share()]);
  }
  expect(page.notices).toEqual([]);
  return states;
}

it('answers, rewinds, goes back and shares alike whether or not a cluster was skipped', async () => {
  // A lesson without a name is an imported file, which is simulated in full.
  expect(await tour('figure-8')).toEqual(await tour(''));
});
