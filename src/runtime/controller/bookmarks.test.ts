/** Presenting a run from bookmark to bookmark. */

import { describe, expect, it } from 'vitest';
import { MICROS_PER_SECOND as SECOND } from '#base/brand.ts';
import { slideOf } from '#protocol/bookmark.ts';
import type { PlaybackSpeed } from '#protocol/frame.ts';
import { JOURNEY_MICROS_MAX } from '#runtime/playback/destination.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const [FIRST, SECOND_MARK] = [1_234_567, 4_000_001];
const SLOWEST: PlaybackSpeed = { type: 'fixed', rate: 1 / 1000 };

/** Returns a run in which the leader is killed between two bookmarks, rewound to its start. */
async function prepare(): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.setSpeed({ type: 'fixed', rate: 10 });
  await page.until(() => page.leader !== undefined && page.frame.now > FIRST, 10 * SECOND);
  await page.run('play kill leader');
  await page.until(() => page.frame.now > SECOND_MARK + SECOND, 10 * SECOND);
  await page.controller.bookmark(SECOND_MARK, 'second');
  await page.controller.bookmark(FIRST, 'first');
  await page.controller.bookmark(FIRST, 'also first');
  await page.controller.seek(0);
  return page;
}

/** Presses the clicker, and returns the wall µs until playback has stopped. */
async function playToNext(page: Page): Promise<number> {
  await page.controller.nextBookmark();
  await page.until(() => page.frame.playing, SECOND);
  return page.until(() => !page.frame.playing, JOURNEY_MICROS_MAX + SECOND);
}

async function shownTime(page: Page): Promise<number> {
  await page.tab.passUntil(() => false, 100_000);
  expect(page.frame.playing).toBe(false);
  return page.frame.now;
}

/** Opens the prepared run's link at its start. */
async function openLink(edit = (fragment: string): string => fragment): Promise<Page> {
  const { fragment = '' } = await (await prepare()).controller.share();
  const page = await new Page(new FakeStorage()).boot(edit(fragment));
  await page.controller.seek(0);
  return page;
}

describe('the next bookmark', () => {
  it.each<PlaybackSpeed>([
    { type: 'adaptive' },
    SLOWEST,
    { type: 'fixed', rate: 10 },
    { type: 'fastest' },
  ])('is reached exactly and in time at the speed %j', async (pace) => {
    const page = await prepare();
    await page.controller.setSpeed(pace);
    for (const at of [FIRST, SECOND_MARK]) {
      await playToNext(page);
      expect(await shownTime(page)).toBe(at);
    }
    expect(page.frame.pace).toEqual(pace);
    expect(page.branches).toHaveLength(1);
  });

  it('is reached exactly with reduced motion', async () => {
    const page = await prepare();
    await page.controller.setReducedMotion(true);
    await playToNext(page);
    expect(await shownTime(page)).toBe(FIRST);
  });

  it('is skipped to by a second press, and left by a third', async () => {
    const page = await prepare();
    await page.controller.setSpeed(SLOWEST);
    const press = (): Promise<void> => page.controller.nextBookmark();
    await Promise.all([press(), press()]);
    expect(await shownTime(page)).toBe(FIRST);
    await page.controller.seek(0);
    await Promise.all([press(), press(), press(), press()]);
    expect(await shownTime(page)).toBe(SECOND_MARK);
  });

  it('is missing after the last one, where the demo is over', async () => {
    const page = await prepare();
    await playToNext(page);
    expect(page.clicker?.isLast).toBe(false);
    await playToNext(page);
    expect(page.clicker).toMatchObject({ isLast: true, to: SECOND_MARK });
    await page.controller.nextBookmark();
    expect(await shownTime(page)).toBe(SECOND_MARK);
    await page.controller.seek(SECOND_MARK + 1);
    await page.controller.nextBookmark();
    expect(page.clicker).toMatchObject({ isLast: true, to: await shownTime(page) });
  });

  it('waits at its question, which the back key takes back', async () => {
    const page = await prepare();
    await page.controller.editBookmark(1, { question: 'Who wins?' });
    await playToNext(page);
    for (let round = 0; round < 2; round++) {
      await page.controller.nextBookmark();
      expect(await shownTime(page)).toBe(FIRST);
      expect(page.clicker).toMatchObject({ bookmark: 1, isAsking: true });
      if (round === 0) await page.controller.previousBookmark();
      else await playToNext(page);
      expect(await shownTime(page)).toBe(round === 0 ? FIRST : SECOND_MARK);
      expect(page.clicker?.isAsking).toBe(false);
    }
  });

  it('is played to again after a breakpoint', async () => {
    const page = await prepare();
    await page.controller.seek(FIRST);
    await page.controller.addBreakpoint('role = candidate');
    await playToNext(page);
    expect(page.frame.members.map(({ role }) => role)).toContain('candidate');
    expect(await shownTime(page)).toBeLessThan(SECOND_MARK);
    await page.controller.removeBreakpoint(1);
    await playToNext(page);
    expect(await shownTime(page)).toBe(SECOND_MARK);
  });

  it.each([
    ['a pause', (page: Page) => page.controller.pause().then(() => page.controller.play())],
    ['a command', (page: Page) => page.controller.execute('main', 'play kill etcd-1')],
  ])('no longer stops playback after %s', async (_, interrupt) => {
    const page = await prepare();
    await page.controller.nextBookmark();
    await interrupt(page);
    await page.until(() => page.frame.now > FIRST, 10 * SECOND);
    expect(page.frame.playing).toBe(true);
  });

  it('is reached in a link, which stays unchanged', async () => {
    const page = await openLink();
    await playToNext(page);
    await playToNext(page);
    expect(await shownTime(page)).toBe(SECOND_MARK);
    await page.controller.previousBookmark();
    expect(page.branches).toHaveLength(1);
    expect(await page.controller.listRuns()).toMatchObject([{ isStored: false }]);
  });

  it.each(['played', 'skipped'])('is %s to far beyond the end of a link', async (how) => {
    const far = 90 * SECOND + 1;
    const page = await openLink((link) => link.replace(/marks=[^&]*/, `marks=${far}.far`));
    if (how === 'played') expect(await playToNext(page)).toBeLessThan(JOURNEY_MICROS_MAX);
    else {
      await page.controller.nextBookmark();
      await page.controller.nextBookmark();
    }
    expect(await shownTime(page)).toBe(far);
  });
});

it('goes back through the bookmarks to the start, also from the way to one', async () => {
  const page = await prepare();
  await page.controller.seek(Infinity);
  for (const at of [SECOND_MARK, FIRST, 0, 0]) {
    await page.controller.previousBookmark();
    expect(await shownTime(page)).toBe(at);
  }
  await page.controller.seek(FIRST);
  await page.controller.nextBookmark();
  await page.until(() => page.frame.now > FIRST, SECOND);
  await page.controller.previousBookmark();
  expect(await shownTime(page)).toBe(FIRST);
});

describe('a bookmark’s texts', () => {
  const slide = {
    name: '长'.repeat(280),
    question: 'Will a, b & c survive?',
    picture: 'value x, log',
  };

  it('travel in a link, which has no new parts without them', async () => {
    const { controller } = await prepare();
    expect((await controller.share()).fragment).not.toMatch(/questions=|pictures=/);
    await controller.editBookmark(1, slide);
    const page = await new Page(new FakeStorage()).boot((await controller.share()).fragment);
    expect(page.bookmarks?.map(slideOf)).toEqual([
      { name: 'first' },
      { name: 'also first' },
      slide,
    ]);
  });

  it('travel in a file from a branch that is not the current one', async () => {
    const sender = await prepare();
    await sender.controller.editBookmark(1, slide);
    await sender.controller.seek(FIRST);
    await sender.controller.execute('main', 'play kill etcd-1');
    await sender.until(() => sender.branches?.length === 2, SECOND);
    const page = await new Page(new FakeStorage()).boot();
    await page.controller.openRun((await sender.controller.share()).file);
    expect(page.bookmarks?.at(-1)).toMatchObject({ ...slide, here: false });
  });

  it('are edited one at a time, and an empty question is removed', async () => {
    const page = await prepare();
    await page.controller.editBookmark(1, slide);
    await page.controller.editBookmark(1, { question: ' ' });
    expect(page.bookmarks?.map(slideOf).at(-1)).toEqual({
      name: slide.name,
      picture: slide.picture,
    });
  });

  it('start with a name that no other bookmark has', async () => {
    const page = await new Page(new FakeStorage()).boot();
    const add = () => page.controller.bookmark(0, 'Bookmark', true);
    await Promise.all([add(), add()]);
    await page.controller.deleteBookmark(1);
    await add();
    expect(page.bookmarks?.map(({ name }) => name)).toEqual(['Bookmark 2', 'Bookmark 3']);
  });
});
