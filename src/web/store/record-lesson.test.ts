/** Takes a real quiz, and checks that its progress only grows. */

import { readFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { createController } from '#runtime/controller.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import { pollAt, withPoll } from '#web/store/polls.ts';
import { progressToFile, readProgressFile } from '#web/store/saved/progress-file.ts';
import { PATIENCE, testPlayground } from '#web/store/testing/test-playground.ts';

const NAME = 'quiz-elections';
const lessons = { text: async () => readFileSync(`content/lessons/${NAME}.play`, 'utf8') };

const savedIn = (stored: Map<string, string>) =>
  testPlayground({ stored }).store.getState().course.lessons[NAME];

/** Follows a link to a step in a new tab. */
async function visit(stored: Map<string, string>, stepIndex: number, isLookup = false) {
  const tab = new TestTab(new FakeStorage());
  const controller = createController(tab.environment);
  const page = testPlayground({ controller, stored, lessons });
  const { store, actions } = page;
  await controller.boot({ fragment: '', scope: '' }, actions.receive);
  const settle = () => tab.passExactly(50_000);
  const view = () => assertDefined(store.getState().lesson, 'a lesson');
  const act = async (call: Promise<unknown>): Promise<void> => {
    await Promise.all([call, settle()]);
    await settle();
  };
  actions.openLesson(NAME, stepIndex, { isLinked: true, isLookup });
  await vi.waitFor(async () => {
    await settle();
    expect(store.getState().lessonOpening).toBeUndefined();
  }, PATIENCE);
  /** Answers with the first choice, and stops at the end of a step. */
  const takeThrough = async (last: number): Promise<void> => {
    for (;;) {
      await act(controller.answerLesson('1'));
      await act(controller.skipStep());
      if (view().stepIndex === last) return;
      await act(controller.nextStep(view().stepIndex));
    }
  };
  return { ...page, controller, view, act, takeThrough };
}

it('keeps the answers and the place after a reload or a link to an earlier step', async () => {
  const stored = new Map<string, string>();
  await (await visit(stored, 0)).takeThrough(2);
  const saved = savedIn(stored);
  expect(saved).toMatchObject({ stepIndex: 2, answers: { 1: expect.any(Boolean) as boolean } });
  for (const stepIndex of [0, 1]) {
    const { store } = await visit(stored, stepIndex);
    expect(savedIn(stored)).toEqual(saved);
    expect(store.getState().firstAnswers).toEqual(saved?.answers);
  }
});

it('completes a lesson once every step is taken, in any order', async () => {
  const stored = new Map<string, string>();
  const page = await visit(stored, 99);
  const last = page.view().stepIndex;
  await page.takeThrough(last);
  expect(savedIn(stored)?.done).toBe(false);
  const { course } = page.store.getState();
  expect(readProgressFile(progressToFile(course))).toEqual({ type: 'ok', progress: course });
  await page.act(page.controller.goToStep(2));
  await page.takeThrough(last);
  expect(savedIn(stored)?.done).toBe(false);
  await (await visit(stored, 0)).takeThrough(1);
  const saved = savedIn(stored);
  expect(saved).toMatchObject({ stepIndex: 0, done: true });
  await visit(stored, 3);
  expect(savedIn(stored)).toEqual(saved);
});

it('completes a lesson that was begun before the steps taken were stored', async () => {
  const old = { version: 2, lessons: { [NAME]: { beat: 4, done: false } } };
  const stored = new Map([['etcd-playground.course.2', JSON.stringify(old)]]);
  const page = await visit(stored, 4);
  await page.takeThrough(page.view().stepCount - 1);
  expect(savedIn(stored)?.done).toBe(true);
});

it('counts a wrong answer whose animation is cut short by Replay', async () => {
  const teacher = await visit(new Map(), 1);
  await teacher.takeThrough(1);
  const right = assertDefined(teacher.view().right, 'the answer');
  const { controller, act, view, stored } = await visit(new Map(), 1);
  await act(controller.answerLesson(right === '1' ? '2' : '1'));
  expect(view().phase).toBe('playing');
  await act(controller.goToStep(1));
  await act(controller.answerLesson(right));
  await act(controller.skipStep());
  expect(savedIn(stored)?.answers).toEqual({ 1: false });
});

it.each([true, false])('starts over for another tab too (notified: %s)', async (isNotified) => {
  const stored = new Map<string, string>();
  const other = await visit(stored, 0);
  await other.takeThrough(2);
  const page = await visit(stored, 0);
  page.actions.startLessonOver();
  if (isNotified) other.readStorage();
  await other.act(other.controller.controlAnimation({ type: 'speed', isSlow: true }));
  expect(savedIn(stored)).toEqual({ stepIndex: 0, done: false, restarts: 1 });
  await other.act(other.controller.nextStep(2));
  expect(savedIn(stored)?.answers).toBeUndefined();
});

it('keeps the first answers of a tab that another tab has not heard from', async () => {
  const stored = new Map<string, string>();
  const other = await visit(stored, 1);
  await (await visit(stored, 1)).takeThrough(2);
  const saved = savedIn(stored);
  await other.act(other.controller.answerLesson('2'));
  expect(savedIn(stored)).toEqual(saved);
});

it('scores a second class by its own answers, and keeps the saved ones', async () => {
  const stored = new Map<string, string>();
  await (await visit(stored, 0)).takeThrough(1);
  expect((await visit(stored, 1)).store.getState().classAnswers).toEqual({ 0: false });
  const { controller, act, store } = await visit(stored, 0);
  expect(store.getState().classAnswers).toEqual({});
  await act(controller.answerLesson('2'));
  await act(controller.skipStep());
  expect(store.getState().classAnswers).toEqual({ 0: true });
  expect(savedIn(stored)?.answers).toEqual({ 0: false, 1: false });
});

it('clears the shows of hands of only the lesson that starts over', async () => {
  const { actions, store, takeThrough } = await visit(new Map(), 0);
  actions.countHands(0, 5);
  await takeThrough(1);
  const other = { name: `${NAME}-2`, stepIndex: 0 };
  store.setState(({ polls }) => ({ polls: withPoll(polls, other, { hands: [3] }) }));
  actions.startLessonOver();
  const { polls, classAnswers } = store.getState();
  expect(pollAt(polls, { name: NAME, stepIndex: 0 })).toEqual({ hands: [] });
  expect(pollAt(polls, other).hands).toEqual([3]);
  expect(classAnswers).toEqual({});
});

it('does not count an answer as a first try once a skip has shown it', async () => {
  const stored = new Map<string, string>();
  const { controller, act, store, view } = await visit(stored, 0);
  await act(controller.skipStep());
  const right = assertDefined(view().right, 'the answer');
  // A teacher who shows an answer has not asked the class.
  expect(store.getState().classAnswers[0]).toBeUndefined();
  await act(controller.goToStep(0));
  await act(controller.answerLesson(right));
  expect(view().chosen).toBe(right);
  expect(store.getState().firstAnswers).toEqual({ 0: false });
  expect(store.getState().classAnswers).toEqual({ 0: false });
});

it('remembers a skipped question after a reload, until the quiz starts over', async () => {
  const stored = new Map<string, string>();
  const first = await visit(stored, 0);
  await first.act(first.controller.skipStep());
  const right = assertDefined(first.view().right, 'the answer');
  const second = await visit(stored, 0);
  await second.act(second.controller.answerLesson(right));
  expect(savedIn(stored)?.answers).toEqual({ 0: false });
  second.actions.startLessonOver();
  const third = await visit(stored, 0);
  await third.act(third.controller.answerLesson(right));
  expect(savedIn(stored)?.answers).toEqual({ 0: true });
});

it.each([0, 3, 99])('saves nothing of a lookup at step index %i', async (stepIndex) => {
  const stored = new Map<string, string>();
  const page = await visit(stored, stepIndex, true);
  await page.takeThrough(page.view().stepIndex);
  expect(testPlayground({ stored }).store.getState().course).toMatchObject({ last: undefined });
  expect(savedIn(stored)).toBeUndefined();
});

it('keeps the place when the learner goes on from a later step that was looked up', async () => {
  const stored = new Map<string, string>();
  await (await visit(stored, 0)).takeThrough(1);
  const saved = savedIn(stored);
  const { actions, act, view, takeThrough } = await visit(stored, 2, true);
  await takeThrough(2);
  await act(Promise.resolve(actions.nextStep()));
  expect(view().stepIndex).toBe(3);
  expect(savedIn(stored)).toEqual(saved);
});

it('counts a lookup, with its answer, once the learner goes on from a reached step', async () => {
  const stored = new Map<string, string>();
  const { actions, act, takeThrough } = await visit(stored, 0, true);
  await takeThrough(0);
  expect(savedIn(stored)).toBeUndefined();
  await act(Promise.resolve(actions.nextStep()));
  expect(savedIn(stored)).toEqual({ stepIndex: 1, done: false, answers: { 0: false } });
});

it.each(['Next', 'the Course page', 'Search'])(
  'keeps the wrong first answer of a lookup after a replay and %s',
  async (way) => {
    const stored = new Map<string, string>();
    const { actions, act, controller, store, takeThrough, view } = await visit(stored, 0, true);
    await takeThrough(0);
    const right = assertDefined(view().right, 'the answer');
    await act(controller.goToStep(0));
    if (way !== 'Next') {
      await act(Promise.resolve(actions.leaveLesson()));
      await act(Promise.resolve(actions.openLesson(NAME, 0, { isLookup: way === 'Search' })));
    }
    await act(controller.answerLesson(right));
    await act(controller.skipStep());
    expect(view().chosen).toBe(right);
    await act(Promise.resolve(actions.nextStep()));
    expect(store.getState().firstAnswers).toEqual({ 0: false });
    expect(savedIn(stored)?.answers).toEqual({ 0: false });
  },
);

it('forgets the answers of a lookup when the quiz starts over', async () => {
  const { actions, act, store, takeThrough, view } = await visit(new Map(), 0, true);
  await takeThrough(0);
  await act(Promise.resolve(actions.startLessonOver()));
  expect(view().phase).toBe('asking');
  expect(store.getState().firstAnswers).toEqual({});
});
