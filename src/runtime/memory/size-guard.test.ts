import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { CLIP_TOO_LARGE } from '#protocol/clip.ts';
import { Simulator } from '#sim/simulator/simulator.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { SizeGuard } from '#runtime/memory/size-guard.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;

it('pauses at the limit, after further growth, and at the limit again in a new run', () => {
  const guard = new SizeGuard();
  const sizes = [1, 384, 385, 386, 449, 450, 451, 1, 390];
  expect(sizes.filter((mib) => guard.shouldPause(mib * 2 ** 20))).toEqual([385, 450, 390]);
});

it('says why it paused, and keeps the run paused after a reload', async () => {
  const page = await new Page(new FakeStorage()).boot();
  const guard = vi.spyOn(SizeGuard.prototype, 'shouldPause').mockReturnValueOnce(true);
  onTestFinished(() => guard.mockRestore());
  await page.controller.setSpeed({ type: 'fixed', rate: 5 });
  await page.until(() => !page.frame.playing, 10 * SECOND);
  expect(guard.mock.lastCall?.[0]).toBeGreaterThan(1000);
  expect(page.notices).toEqual([{ type: 'run-too-large' }]);
  const { now } = page.frame;
  expect((await page.reload()).frame).toMatchObject({ now, playing: false });
});

const SCENARIO = utf8('play new --nodes 3 --seed 7\nsleep 8\netcdctl put late 1\n');

it('stops a scenario that is too large, and plays the rest on request', async () => {
  const page = await new Page(new FakeStorage()).boot();
  const guard = vi.spyOn(SizeGuard.prototype, 'shouldPause').mockReturnValueOnce(true);
  onTestFinished(() => guard.mockRestore());
  await page.controller.openFile('large.play', SCENARIO, 'main', true);
  await page.until(() => page.notices.length > 0, SECOND);
  expect(page.notices).toEqual([{ type: 'run-too-large' }]);
  expect(page.frame.now).toBeLessThan(4 * SECOND);
  await page.controller.setSpeed({ type: 'fixed', rate: 10 });
  await page.controller.play();
  await page.until(() => page.frame.now > 9 * SECOND, 10 * SECOND);
  expect(await page.keys('etcd-1', 'late')).toHaveLength(1);
});

it('stops replaying a link that is too large, shares it whole, and seeks on request', async () => {
  const sharer = await new Page(new FakeStorage()).boot();
  await sharer.controller.openFile('large.play', SCENARIO, 'main', true);
  const view = { time: 'stands' };
  const { fragment } = await sharer.controller.share(view);
  const size = vi.spyOn(CheckpointCache.prototype, 'sizeAt').mockImplementation(function (
    this: CheckpointCache,
    at,
  ) {
    return this.has(at) ? 400 * 2 ** 20 : undefined;
  });
  onTestFinished(() => size.mockRestore());
  const page = await new Page(new FakeStorage()).boot(fragment);
  const seekToEnd = async (): Promise<void> => {
    const { now } = page.frame;
    void page.controller.seek(9 * SECOND);
    await page.until(() => page.frame.now > now, 10 * SECOND);
  };
  await page.until(() => page.notices.length > 0, 10 * SECOND);
  await seekToEnd();
  const notice = { type: 'replay-too-large', at: page.frame.now };
  expect(notice.at).toBeLessThan(4 * SECOND);
  expect((await page.controller.share(view)).fragment).toBe(fragment);
  let clip: unknown;
  void page.controller.openClip(1, { type: 'range', from: 0, to: 8 * SECOND, speed: 1 }).then(
    (frames) => (clip = { frames }),
    (error: unknown) => (clip = error),
  );
  await page.until(() => clip !== undefined, Infinity);
  expect(clip).toEqual(new Error(CLIP_TOO_LARGE));
  await seekToEnd();
  expect(await page.keys('etcd-1', 'late')).toHaveLength(1);
  expect(page.notices).toEqual([notice, notice]);
});

it('rejects a scenario or lesson file that grows too large while it is checked', async () => {
  const page = await new Page(new FakeStorage()).boot();
  const trace = vi.spyOn(Simulator.prototype, 'traceBytes', 'get').mockReturnValue(2 ** 30);
  const guard = vi.spyOn(SizeGuard.prototype, 'shouldPause').mockReturnValue(true);
  onTestFinished(() => [trace, guard].forEach((spy) => spy.mockRestore()));
  const opened = await page.controller.openFile('large.play', SCENARIO, 'main', true);
  expect(JSON.stringify(opened)).toContain('large.play: the cluster would hold too much data');
  const text = readFileSync('content/lessons/quorum.play', 'utf8');
  await expect(
    page.controller.openClip(1, { type: 'outcome', name: 'quorum', text, stepIndex: 0 }),
  ).rejects.toThrow('the lesson writes too much data');
});
