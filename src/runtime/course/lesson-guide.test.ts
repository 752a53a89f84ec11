import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';

import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;
const textOf = (name: string): string =>
  readFileSync(new URL(`../../../testdata/lessons/${name}.play`, import.meta.url), 'utf8');

async function open(name: string, stepIndex = 0): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  expect(await page.controller.openLesson(name, textOf(name), stepIndex)).toEqual({ type: 'ok' });
  return page;
}

const stands = (page: Page) =>
  page.until(() => page.lesson?.phase === 'standing' && !page.frame.playing, 120 * SECOND);
const next = async (page: Page, phase: string): Promise<void> => {
  const stepIndex = page.lesson?.stepIndex ?? 0;
  await page.controller.nextStep();
  await page.until(
    () => page.lesson?.stepIndex === stepIndex + 1 && page.lesson.phase === phase,
    120 * SECOND,
  );
};

describe('lesson guide', () => {
  it('keeps the lesson that was requested last, even if an earlier one takes longer', async () => {
    const page = await new Page(new FakeStorage()).boot();
    const short = 'lesson: Short\nplay new --nodes 1\nsee: Look\nplay run 10ms';
    await Promise.all([
      page.controller.openLesson('long', textOf('04-leader-dies'), 0),
      page.controller.openLesson('short', short, 0),
    ]);
    await stands(page);
    expect(page.lesson?.name).toBe('short');
  });

  it('does not open a lesson that was left while it was being prepared', async () => {
    const page = await new Page(new FakeStorage()).boot();
    const { generation } = page.frame.run;
    await Promise.all([
      page.controller.openLesson('left', textOf('04-leader-dies'), 0),
      page.controller.leaveLesson(),
    ]);
    await page.controller.pause();
    expect(page.lesson).toBeUndefined();
    expect(page.frame.run.generation).toBe(generation);
  });

  it(
    'shows graded answers and continues in the cluster that the learner modified',
    FULL_RUN_ONLY,
    async () => {
      const page = await open('04-leader-dies');
      expect(page.lesson).toMatchObject({
        stepIndex: 0,
        stepCount: 6,
        phase: 'playing',
        right: undefined,
      });
      await stands(page);
      const { now } = page.frame;
      await next(page, 'doing');
      await page.run('etcdctl put a 1');
      await stands(page);
      expect(page.frame.now).toBeGreaterThan(now);
      await next(page, 'doing');
      await page.run('sleep 0.3; play kill leader');
      await stands(page);
      const { generation } = page.frame.run;
      await next(page, 'asking');
      expect(page.frame.playing).toBe(false);
      expect(page.lesson?.answers.map(({ isTrue }) => isTrue)).toEqual([
        undefined,
        undefined,
        undefined,
      ]);
      await page.controller.answerLesson('2');
      await stands(page);
      expect(page.lesson).toMatchObject({
        chosen: '2',
        right: '3',
        isAnew: false,
        idea: { en: expect.any(String) as string },
      });
      expect(page.lesson?.answers.map(({ isTrue }) => isTrue)).toEqual([false, false, true]);
      expect(page.frame.run.generation).toBe(generation);
      expect(page.leader).toBeDefined();
      await next(page, 'asking');
      await page.controller.answerLesson(page.leader ?? '');
      await stands(page);
      expect(page.lesson).toMatchObject({
        chosen: page.leader,
        right: page.leader,
        idea: undefined,
      });
      await next(page, 'standing');
      expect(await page.isReproducible()).toBe(true);
      await page.controller.nextStep();
      expect(page.lesson).toBeUndefined();
      expect(page.notices.at(-1)).toMatchObject({ type: 'replaced', back: true });
    },
  );

  it("opens at a step and falls back to its own cluster when the learner's no longer fits", async () => {
    const page = await open('04-leader-dies', 3);
    expect(page.lesson).toMatchObject({ stepIndex: 3, phase: 'asking' });
    expect(page.frame.members.filter(({ life }) => life === 'up')).toHaveLength(2);
    await page.controller.answerLesson('3');
    await page.run('play kill all');
    await stands(page);
    expect(page.lesson).toMatchObject({ right: '3', isAnew: true });
    expect(page.leader).toBeDefined();
  });

  it('demonstrates a solution to the goal', async () => {
    const page = await open('08-one-put', 4);
    expect(page.lesson).toMatchObject({ type: 'do', phase: 'doing' });
    await page.controller.showWay();
    await stands(page);
    expect(await page.keys('etcd-1', 'a')).toMatchObject([{ value: '2' }]);
  });

  it(
    'accepts a drill only if no acknowledged write was lost, then shows the solutions',
    FULL_RUN_ONLY,
    async () => {
      const text = `lesson: Drill
play new --nodes 3 --seed 7
play timeout etcd-1
play until "leader = etcd-1 and commit >= 8 on all" --within 10s
etcdctl put a 1
do: Write done
goal: leader and key "done" exists on leader
keep: data
etcdctl put done 1
play run 100ms`;
      const page = await new Page(new FakeStorage()).boot();
      expect(await page.controller.openLesson('', text, 0)).toEqual({ type: 'ok' });
      await page.run(
        'play kill all; play wipe all; play restart all; play until leader; etcdctl put done yes',
      );
      await page.until(() => (page.lesson?.lost.length ?? 0) > 0, 60 * SECOND);
      expect(page.lesson).toMatchObject({ phase: 'doing', lost: ['a'], ways: undefined });
      expect(await page.controller.openLesson('', text, 0)).toEqual({ type: 'ok' });
      await page.run('etcdctl put x 1; etcdctl put done 1');
      await stands(page);
      expect(page.lesson).toMatchObject({
        lost: [],
        ways: { own: ['etcdctl put x 1', 'etcdctl put done 1'], known: ['etcdctl put done 1'] },
      });
    },
  );

  it('keeps the cluster when a lesson fails to open', async () => {
    const page = await open('08-one-put');
    await stands(page);
    await page.controller.leaveLesson();
    await page.until(() => page.lesson === undefined && page.frame.playing, SECOND);
    const { generation } = page.frame.run;
    expect(
      await page.controller.openLesson('', 'lesson: One\nplay new\nsee: Look\nplay kil leader', 0),
    ).toMatchObject({
      type: 'error',
      line: 4,
    });
    await page.run('play run 100ms');
    expect([page.frame.run.generation, page.lesson]).toEqual([generation, undefined]);
    await page.controller.newRun({});
    expect(page.lesson).toBeUndefined();
  });
});
