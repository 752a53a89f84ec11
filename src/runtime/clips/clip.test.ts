import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FRAMES_PER_SECOND, type ClipFrame, type ClipSource } from '#protocol/clip.ts';
import { playingMicros } from '#protocol/lesson-animation.ts';
import { encodeLink } from '#runtime/share/export-run.ts';
import { newRunSpec, type RunSpec } from '#sim/commands/spec.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage, type TabOptions } from '#runtime/testing/test-tab.ts';

const RUN: RunSpec = {
  ...newRunSpec(7, defaultRunOptions()),
  commands: [{ at: 200_000, command: { type: 'timeout', nodes: ['etcd-1'] } }],
};
const STEP: ClipSource = { type: 'step', speed: 1 };
const FIGURE_8 = readFileSync('content/lessons/figure-8.play', 'utf8');

/** Fires the tab's timers until some work is done. */
async function finish<T>(page: Page, work: Promise<T>): Promise<T> {
  let isDone = false;
  void Promise.allSettled([work]).then(() => (isDone = true));
  await page.until(() => isDone, Infinity);
  return work;
}

async function framesOf({ controller }: Page, source: ClipSource): Promise<readonly ClipFrame[]> {
  const count = (await controller.openClip(1, source)) ?? 0;
  const frames: ClipFrame[] = [];
  for (let index = 0; index < count; index++) frames.push(await controller.clipFrame(1, index));
  await controller.closeClip(1);
  return frames;
}

async function pausedAfterElection(options?: TabOptions): Promise<Page> {
  const page = await new Page(new FakeStorage(), options).boot(encodeLink(RUN));
  await page.controller.setSpeed({ type: 'fixed', rate: 1 });
  await page.until(() => page.frame.now > 500_000, Infinity);
  await page.controller.pause();
  await page.controller.setSpeed({ type: 'adaptive' });
  return page;
}

describe('a clip of a run', () => {
  const range: ClipSource = { type: 'range', from: 0, to: 500_000, speed: 1 };

  it('has the same frames on a slow machine, and shows vote requests in several', async () => {
    const frames = await framesOf(await pausedAfterElection(), range);
    const slow = await pausedAfterElection({ readingMicros: 3000 });
    expect(await finish(slow, framesOf(slow, range))).toEqual(frames);
    expect([frames[0]?.frame.now, frames.at(-1)?.frame.now]).toEqual([0, 500_000]);
    const votes = frames.filter(({ frame }) => frame.messages.some(({ kind }) => kind === 'vote'));
    expect(votes.length).toBeGreaterThanOrEqual(4);
  });

  it('shows the rewound moment, and leaves the run there', async () => {
    const page = await pausedAfterElection();
    await page.controller.seek(200_000);
    const [before, updates] = [await page.controller.share(), page.frames];
    const [still] = await framesOf(page, { type: 'moment' });
    expect(still?.frame.members).toEqual(page.frame.members);
    await framesOf(page, range);
    expect(page.frames).toBe(updates);
    expect(await page.controller.share()).toEqual(before);
  });

  it('shows a given moment, although the run has gone on', async () => {
    const page = await pausedAfterElection();
    const [still] = await framesOf(page, { type: 'moment', at: 1000 });
    expect(still?.frame).toMatchObject({ now: 1000, headline: { type: 'booting' } });
  });

  it('has no frames if it is closed early or exceeds the limit', async () => {
    const { controller } = await pausedAfterElection();
    const opening = controller.openClip(1, range);
    await controller.closeClip(1);
    expect(await opening).toBeUndefined();
    await controller.setSpeed({ type: 'fixed', rate: 1 / 1000 });
    expect(await controller.openClip(2, range)).toBeUndefined();
  });
});

describe('a clip of a lesson step', () => {
  it('lasts as long as the step and ends as it does, without advancing the lesson', async () => {
    const page = await new Page(new FakeStorage()).boot();
    const stepIndex = 4;
    const [outcome] = await framesOf(page, {
      type: 'outcome',
      name: 'figure-8',
      text: FIGURE_8,
      stepIndex,
    });
    expect(page.lesson).toBeUndefined();
    await page.controller.openLesson('figure-8', FIGURE_8, stepIndex);
    const { lesson } = page;
    const frames = await framesOf(page, STEP);
    expect(page.lesson).toBe(lesson);
    await page.controller.skipStep();
    const seconds = playingMicros(page.lesson?.animation?.tempo ?? []) / 1e6;
    expect(Math.abs(frames.length - seconds * FRAMES_PER_SECOND)).toBeLessThan(3);
    expect(frames.at(-1)?.frame.members).toEqual(page.frame.members);
    expect(outcome?.frame.members).toEqual(page.frame.members);
  });
});
