/** Tests which lesson a name opens, and which lesson follows it. */

import { readFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import type { CourseOutline } from '#protocol/course/catalog.ts';
import { PATIENCE, testPlayground } from '#web/store/testing/test-playground.ts';

const { renamed } = JSON.parse(
  new TextDecoder().decode(readFileSync('content/course.json')),
) as CourseOutline;
const lessons = { text: async (name: string) => `lesson: ${name}` };

it.each(Object.entries(renamed))('%s opens the first step of %s', async (old, name) => {
  const { actions, controller } = testPlayground({ lessons });
  const openLesson = vi.fn(async () => ({ type: 'ok' }) as const);
  controller.openLesson = openLesson;
  actions.openLesson(old, 3);
  await vi.waitFor(
    () => expect(openLesson).toHaveBeenCalledWith(name, `lesson: ${name}`, 0),
    PATIENCE,
  );
});

it.each([
  ['short', 'split-votes', 'replicating-a-write'],
  ['short', 'election-restriction', undefined],
  ['short', 'figure-8', undefined],
  ['short', 'quorum', 'prevote'],
  ['full', 'split-votes', 'quorum'],
  ['full', 'figure-8', 'leader-completeness'],
  ['full', 'final-quiz', undefined],
  ['operators', 'terms-and-elections', 'quorum'],
  ['operators', 'quiz-running-etcd', undefined],
  ['operators', 'kubernetes-objects', 'kubernetes-informers'],
  ['operators', 'rule-broken', 'break-forget-vote-on-restart'],
  ['full', 'break-watch-resume', undefined],
  ['full', '', undefined],
] as const)('on the path %s, "%s" is followed by %s', async (path, name, next) => {
  const { actions, controller } = testPlayground({ lessons });
  controller.lessonSummaries = async (files) =>
    files.map(([each]) => ({
      name: each,
      title: {},
      chapter: undefined,
      stepCount: 1,
      isQuiz: false,
    }));
  actions.choosePath(path);
  expect((await actions.lessonAfter(name))?.name).toBe(next);
});
