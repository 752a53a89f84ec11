/** Tests for lessons with a `picture:` in their header, such as the examples. */

import { expect, it } from 'vitest';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const LESSON = `lesson: Read
picture: value x, log
play new --nodes 1 --seed 7
play until leader --within 10s
etcdctl put x fig
see: A client reads.
pace: 1
play run 2s
etcdctl get x
understand: It got the value.`;

async function open(): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  expect(await page.controller.openLesson('', LESSON, 0)).toEqual({ type: 'ok' });
  return page;
}

const linesOf = ({ lesson }: Page) => lesson?.illustration?.transcript.map(({ line }) => line);

it('opens the log, lists the setup, and keeps the output in the summary', async () => {
  const page = await open();
  await page.controller.skipStep();
  await page.controller.nextStep();
  expect(page.lesson?.guided).toBeUndefined();
  expect(page.lesson).toMatchObject({
    stepIndex: 1,
    panels: ['log'],
    heard: [{ answer: 'x\nfig\n' }],
  });
  expect(linesOf(page)).toEqual(['etcdctl put x fig', 'etcdctl get x']);
});

it('drops the planned responses once the learner changes the run', async () => {
  const page = await open();
  await page.run('etcdctl put x pear');
  expect(linesOf(page)).toEqual(['etcdctl put x fig']);
});

it.each([
  ['pace: 1', 'picture: log', 'picture: cannot be in both the header and a step'],
  ['value x', 'no-cluster', 'picture: can hide the cluster only in a step'],
])('rejects replacing %s with %s', (from, to, message) => {
  expect(readLesson(LESSON.replace(from, to))).toEqual({ type: 'error', line: 2, message });
});
