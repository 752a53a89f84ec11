/** Tests for lessons with a `picture:` in their header, such as the examples. */

import { expect, it } from 'vitest';
import { labelsAt } from '#protocol/example-labels.ts';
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
label: stored x
on: default
when: key "x" exists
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

it('holds the first frame while the caption is read, but not in a replay', async () => {
  const page = await open();
  await page.until(() => page.lesson?.illustration?.readingMicros === 750_000, 1e5);
  const start = page.frame.now;
  expect(await page.until(() => page.frame.now > start, 2e6)).toBeGreaterThan(600_000);
  expect(page.lesson?.illustration?.readingMicros).toBe(0);
  await page.controller.goToStep(0);
  expect(await page.until(() => page.frame.now > start + 1e5, 2e6)).toBeLessThan(600_000);
});

it('skips the reading time on Play', async () => {
  const page = await open();
  const start = page.frame.now;
  await page.controller.play();
  expect(await page.until(() => page.frame.now > start, 2e6)).toBeLessThan(600_000);
});

it('shows a label from when it is true until the run leaves the lesson', async () => {
  const page = await open();
  const start = page.frame.now;
  const counts = () =>
    [0, start + 1, start + 3e6].map((at) => labelsAt(page.lesson?.illustration, at).length);
  expect(counts()).toEqual([0, 1, 0]);
  await page.run('etcdctl del x');
  expect(counts()).toEqual([0, 0, 0]);
});

it.each([
  ['key "x" exists', 'key "y" exists'],
  ['on: default', 'on: etcd-9'],
  ['on: default', 'on: entry 99 on default'],
])('fails if a label has %s replaced with %s', async (from, to) => {
  const page = await new Page(new FakeStorage()).boot();
  expect(await page.controller.openLesson('', LESSON.replace(from, to), 0)).toMatchObject({
    message: 'this label is never true',
  });
});

it.each([
  ['label: stored x\n', '', 'on: must follow a label:'],
  ['when: key "x" exists\n', '', 'label: needs a when:'],
  ['on: default', 'on: the leader', 'on: must be MEMBER, entry N on MEMBER or read on MEMBER'],
  ['picture: value x, log\n', '', 'label: needs a picture: in the header'],
])('rejects a label with %j replaced by %j', (from, to, message) => {
  expect(readLesson(LESSON.replace(from, to))).toMatchObject({ type: 'error', message });
});

it.each([
  ['pace: 1', 'picture: log', 'picture: cannot be in both the header and a step'],
  ['value x', 'no-cluster', 'picture: can hide the cluster only in a step'],
])('rejects replacing %s with %s', (from, to, message) => {
  expect(readLesson(LESSON.replace(from, to))).toEqual({ type: 'error', line: 2, message });
});
