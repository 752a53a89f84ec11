import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';

import { rehearseLesson } from '#runtime/course/rehearse-lesson.ts';
import { playLessonSync } from '#runtime/lessons/check-lesson.ts';
import type { Lesson } from '#runtime/lessons/lesson.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

const SECOND = 1_000_000;
const PENDING = readFileSync(new URL('testdata/pending-command.play', import.meta.url), 'utf8');

function lessonOf(text: string): Lesson {
  const read = readLesson(text);
  if (read.type === 'error') throw new Error(read.message);
  return read.lesson;
}

const stands = (page: Page) =>
  page.until(() => page.lesson?.phase === 'standing' && !page.frame.playing, 120 * SECOND);

afterEach(() => void vi.restoreAllMocks());

describe('a step that ends with a command pending', () => {
  it('is what the example contains', () => {
    const [first] = playLessonSync(lessonOf(PENDING)).steps;
    expect(first?.spec.commands.at(-1)?.at).toBe((first?.to ?? NaN) + 1);
  });

  it('continues in the same cluster', async () => {
    const page = await new Page(new FakeStorage()).boot();
    await page.controller.openLesson('', PENDING, 0);
    await stands(page);
    const { generation } = page.frame.run;
    await page.controller.nextStep();
    await page.controller.answerLesson('2');
    await stands(page);
    expect(page.lesson).toMatchObject({ stepIndex: 1, right: '2', isAnew: false });
    expect(page.frame.run.generation).toBe(generation);
    await page.controller.play();
    await page.run('etcdctl --endpoints 127.0.0.1:2479 get sold --print-value-only');
    expect(page.output()).toMatch(/^1$/m);
  });

  it.each([
    ['a question', PENDING],
    ['a hidden section', PENDING.replace('predict:', '---\nplay run 1ms\npredict:')],
    ['a task', PENDING.replace('predict:', 'do: Wait.\ngoal: dead etcd-1\nplay run 1s\npredict:')],
    ['the end', PENDING.replace(/predict:.*/s, '')],
  ])('can be followed by %s', async (_, text) => {
    expect(await rehearseLesson(lessonOf(text))).toEqual([]);
  });
});

it('plays a question whose learner has left a command in the future', async () => {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.openLesson('', PENDING, 1);
  const { now } = page.frame;
  await page.controller.play();
  await page.run('sleep 0.5; etcdctl version');
  await page.controller.seek(now);
  await page.controller.play();
  await page.controller.answerLesson('2');
  await stands(page);
  expect(page.lesson).toMatchObject({ stepIndex: 1, right: '2' });
});

it.each([
  ['entry 2 on etcd-1, copies 2, commit-majority', undefined],
  ['votes etcd-2', 'etcd-2 has no tally for a vote'],
  ['entry 2 on etcd-2', 'etcd-2 has no tally for entry 2'],
  ['read etcd-1', 'etcd-1 has no tally for a read'],
  ['copies 3', 'no log has entry 3'],
  ['win', 'no member applies the rule win'],
])('checks a step that ends on %s', async (ending, problem) => {
  const lesson = lessonOf(`lesson: Test
play new --preset paper --nodes 3 --seed 7
play timeout etcd-1
play until "commit >= 1 on all" --within 10s
see: A write
picture: roles, log
ends-on: ${ending}
etcdctl put x fig`);
  expect((await rehearseLesson(lesson)).map(({ message }) => message)).toEqual(
    problem === undefined ? [] : [expect.stringContaining(problem)],
  );
});

it('reports the step at which the page would fail', async () => {
  vi.spyOn(Simulator.prototype, 'scheduleTentative').mockImplementation(() => {
    throw new Error('broken');
  });
  expect(await rehearseLesson(lessonOf(PENDING))).toEqual([
    { type: 'error', line: 13, message: 'the page cannot play this step: broken' },
  ]);
});
