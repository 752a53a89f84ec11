import { describe, expect, it } from 'vitest';
import { assertDefined, elementAt } from '#base/assert.ts';
import { lessonNameOfRun } from '#protocol/course/run-scene.ts';
import { JOURNEY_MICROS_MAX } from '#runtime/playback/destination.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;
const NAME = 'v1.2, 100% **脑裂**';
const LESSON = lessonNameOfRun(NAME);

async function nameRun(page: Page, name = NAME): Promise<void> {
  await page.controller.renameRun(assertDefined(page.address, 'a run').id, name);
}

/** Returns the displayed moment and the trace hash that a link would have there. */
async function headOf(page: Page) {
  const read = parseSharedRun((await page.controller.share()).file);
  return read.type === 'ok' ? read.run.head : undefined;
}

/** Makes a run with two bookmarks on each of two branches. They fork between the first two. */
async function prepare(seed = 7) {
  const page = await new Page(new FakeStorage()).boot();
  const { controller } = page;
  const heads: Awaited<ReturnType<typeof headOf>>[] = [];
  const play = async (line: string): Promise<number> => {
    await controller.play();
    await page.run(line, 120 * SECOND);
    await controller.pause();
    return page.frame.now;
  };
  const mark = async (name: string, line: string): Promise<void> => {
    await controller.bookmark(await play(line), name);
    heads.push(await headOf(page));
  };
  await controller.newRun({ nodes: 3, seed });
  await controller.setSpeed({ type: 'fixed', rate: 2 });
  await mark('calm', 'play run 3s');
  const fork = await play('etcdctl put both 1; play run 200ms');
  await mark('*first*', 'etcdctl put first 1; play run 200ms');
  await controller.seek(fork);
  await mark('second', 'etcdctl put second 1; play run 200ms');
  await mark('killed', 'play kill etcd-3; play run 200ms');
  await nameRun(page);
  return { page, heads, fork };
}

const textOf = ({ lesson }: Page): string => Object.values(lesson?.text ?? {}).join();
const keysOf = async (page: Page) => (await page.keys('etcd-1')).map(({ key }) => key);

describe('a named run in a lecture', () => {
  it.each(['played', 'skipped'])('stops at each bookmark of each branch when %s', async (how) => {
    const { page, heads, fork } = await prepare();
    await page.controller.openLesson(LESSON, '', 0);
    const seen = [[textOf(page), page.lesson?.run?.branch?.id, await headOf(page)]];
    const starts: number[] = [];
    for (let step = 0; step < 3; step++) {
      await page.controller.nextStep(step);
      expect([page.lesson?.phase, textOf(page)]).toEqual(['playing', '']);
      starts.push(page.frame.now);
      if (how === 'skipped') await page.controller.skipStep();
      await page.until(() => page.lesson?.phase === 'standing', 120 * SECOND);
      expect(page.frame.playing).toBe(false);
      seen.push([textOf(page), page.lesson?.run?.branch?.id, await headOf(page)]);
    }
    expect(seen).toEqual([
      ['calm', 1, heads[0]],
      ['*first*', 1, heads[1]],
      ['second', 2, heads[2]],
      ['killed', 2, heads[3]],
    ]);
    expect(starts).toEqual([heads[0]?.at, fork, heads[2]?.at]);
    await page.controller.goToStep(1);
    expect([page.lesson?.phase, await keysOf(page)]).toEqual(['standing', ['both', 'first']]);
    expect(await page.controller.listRuns()).not.toContainEqual(
      expect.objectContaining({ isStored: true, origin: expect.objectContaining({ title: NAME }) }),
    );
  });

  it.each(['in a detour', 'directly'])(
    'stays unchanged when a member is killed %s',
    async (how) => {
      const { page, heads } = await prepare();
      const { controller } = page;
      const before = (await controller.exportNamedRuns()).file;
      await controller.openLesson(LESSON, '', 0);
      if (how === 'in a detour') await controller.toggleDetour();
      await controller.execute('main', 'play kill etcd-1');
      await controller.play();
      await page.until(() => page.frame.members[0]?.life === 'dead', 10 * SECOND);
      if (how === 'in a detour') await controller.toggleDetour();
      await controller.nextStep(0);
      await controller.skipStep();
      expect(await headOf(page)).toEqual(heads[1]);
      await controller.leaveLesson();
      expect((await controller.exportNamedRuns()).file).toBe(before);
    },
  );

  it('returns from a detour to the middle of a step, and finishes it', async () => {
    const { page, heads } = await prepare();
    await page.controller.openLesson(LESSON, '', 0);
    await page.controller.nextStep(0);
    await page.controller.toggleDetour();
    await page.controller.toggleDetour();
    await page.until(() => page.lesson?.phase === 'standing', 120 * SECOND);
    expect(await headOf(page)).toEqual(heads[1]);
  });

  it('has the same steps in Present mode, in both directions', async () => {
    const { page, heads } = await prepare();
    const { controller } = page;
    const shown = () => [page.frame.now, page.branches?.find(({ current }) => current)?.id];
    const stops = [2, 1, 2, 2].map((branch, i) => [heads[i]?.at, branch]);
    await controller.seek(0);
    for (const stop of stops) {
      await controller.nextBookmark();
      await page.until(() => !page.frame.playing, JOURNEY_MICROS_MAX + SECOND);
      expect(shown()).toEqual(stop);
    }
    expect(page.clicker?.isLast).toBe(true);
    for (const stop of [stops[2], stops[1], [heads[0]?.at, 1]]) {
      await controller.previousBookmark();
      expect(shown()).toEqual(stop);
    }
    expect(page.branches).toHaveLength(2);
  });

  it('waits at a question, which a link from there does not answer', async () => {
    const { page, heads, fork } = await prepare();
    const { controller } = page;
    await controller.editBookmark(3, { question: 'Is first kept?' });
    const expectQuestion = async (): Promise<void> => {
      await page.tab.passUntil(() => false, 200_000);
      expect([page.lesson?.phase, textOf(page)]).toEqual(['asking', 'Is first kept?']);
      expect(page.frame).toMatchObject({ now: fork, playing: false });
      expect(JSON.stringify(page.lesson)).not.toContain('second');
      const link = parseSharedRun((await controller.share()).fragment ?? '');
      const run = link.type === 'ok' ? link.run : undefined;
      expect(run?.spec.commands.at(-1)?.at).toBeLessThanOrEqual(fork);
      expect(run?.bookmarks).toBeUndefined();
    };
    await controller.openLesson(LESSON, '', 1);
    await controller.nextStep(1);
    await expectQuestion();
    await controller.answerLesson('');
    expect([page.lesson?.phase, textOf(page)]).toEqual(['playing', 'Is first kept?']);
    await page.until(() => page.lesson?.phase === 'standing', 120 * SECOND);
    expect([textOf(page), await headOf(page)]).toEqual(['second', heads[2]]);
    // A reload opens the step again.
    await controller.openLesson(LESSON, '', 2);
    await expectQuestion();
    await controller.skipStep();
    expect([textOf(page), await headOf(page)]).toEqual(['second', heads[2]]);
    const sheet = await controller.lessonSheet(LESSON, '');
    expect(sheet?.steps[2]).toMatchObject({
      text: { und: 'Is first kept?' },
      because: { und: 'second' },
    });
  });

  it('is shared as a run, unlike an unchanged example', async () => {
    const { page } = await prepare();
    await page.controller.openLesson(LESSON, '', 0);
    expect(await page.controller.share()).toMatchObject({ isUnchangedLesson: false });
  });

  it('reaches a distant bookmark before the class loses patience', async () => {
    const page = await new Page(new FakeStorage()).boot();
    await page.controller.newRun({ nodes: 1, seed: 7 });
    for (const at of [SECOND, 60 * SECOND]) await page.controller.bookmark(at, `${at}`);
    await nameRun(page);
    await page.controller.openLesson(LESSON, '', 0);
    await page.controller.setSpeed({ type: 'fixed', rate: 1 / 4 });
    await page.controller.nextStep(0);
    await page.until(() => page.lesson?.phase === 'standing', JOURNEY_MICROS_MAX + SECOND);
    expect(page.frame).toMatchObject({ now: 60 * SECOND, playing: false, isRewound: false });
  });

  it('opens while another tab has the run', async () => {
    const { page, heads } = await prepare();
    const other = await new Page(page.storage).boot();
    await other.controller.openLesson(LESSON, '', Infinity);
    expect([textOf(other), await headOf(other)]).toEqual(['killed', heads[3]]);
  });

  it('is missing on another computer until its file is opened', async () => {
    const page = await new Page(new FakeStorage()).boot();
    await page.controller.openLesson(LESSON, '', 2);
    expect(page.lesson).toMatchObject({ stepCount: 1, run: { name: NAME, problem: 'missing' } });
    const prepared = await prepare(8);
    const { file } = await prepared.page.controller.exportNamedRuns();
    await page.controller.addRuns('runs.json', new TextEncoder().encode(file));
    await page.controller.openLesson(LESSON, '', 2);
    expect([textOf(page), await headOf(page)]).toEqual(['second', elementAt(prepared.heads, 2)]);
  });

  it('is one step at its saved moment if it has no bookmarks', async () => {
    const page = await new Page(new FakeStorage()).boot();
    await page.run('play run 2s', 120 * SECOND);
    await page.controller.seek(SECOND);
    await nameRun(page, 'plain');
    const other = await page.revisit();
    await other.controller.openLesson(lessonNameOfRun('plain'), '', 0);
    expect(other.lesson).toMatchObject({ stepCount: 1, phase: 'standing' });
    expect([textOf(other), other.frame.now]).toEqual(['plain', SECOND]);
  });
});

it('does not keep real keys that a changed copy received while it played', async () => {
  const page = await new Page(new FakeStorage()).boot();
  const { controller } = page;
  await controller.openCopy(`play new --nodes 3 --seed 3
play until "leader"
curl -s http://127.0.0.1:2379/v3/kv/txn -d '{"success":[{"request_put":{"key":"cmVhbA==","value":"MQ=="}}]}'`);
  await nameRun(page);
  await controller.openLesson(LESSON, '', 0);
  await controller.goToStep(0);
  await controller.skipStep();
  await controller.execute('main', 'play kill etcd-1');
  expect(await controller.listRuns()).toMatchObject([
    { name: '', isStored: true, hasRealData: true, origin: { isOwnRun: true } },
    { name: NAME },
  ]);
  await controller.leaveLesson();
  expect(await controller.listRuns()).toMatchObject([{ name: NAME }]);
});
