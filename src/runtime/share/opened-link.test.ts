/** Tests the UI state after opening a link to a paused run. */
import { expect, it } from 'vitest';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;

/**
 * Shares a run after `line`, and opens the link in a page that finishes verifying it before it
 * seeks.
 */
async function openLinkAfter(line: string): Promise<Page> {
  const sharer = await new Page(new FakeStorage()).boot();
  await sharer.run('play new --nodes 3 --seed 7');
  await sharer.controller.setSpeed({ type: 'fixed', rate: 10 });
  await sharer.run(line, 60 * SECOND);
  await sharer.controller.step('event');
  await sharer.until(() => !sharer.frame.playing, SECOND);
  const { now } = sharer.frame;

  const page = await new Page(new FakeStorage()).boot((await sharer.controller.share()).fragment);
  await page.controller.pause();
  await page.until(() => (page.timeline?.length ?? 0) === sharer.timeline?.length, 60 * SECOND);
  let isDone = false;
  void page.controller.seek(now).then(() => (isDone = true));
  await page.until(() => isDone && page.frame.now === now, 60 * SECOND);
  return page;
}

it('shows the history from the start, even if the verification has already added checkpoints', async () => {
  const page = await openLinkAfter('play until leader; etcdctl put a 1; sleep 7');
  const { flights } = await page.controller.history({
    from: 0,
    to: page.frame.now,
    heartbeats: false,
  });
  expect(flights.some(({ sentAt }) => sentAt < SECOND)).toBe(true);
});

it('extends the timeline when stepping past the end of the shared run', async () => {
  const page = await openLinkAfter('sleep 0.1');
  for (let taken = 0; taken < 8; taken++) {
    const { frames } = page;
    await page.controller.step('state');
    await page.until(() => page.frames > frames, SECOND);
  }
  expect(page.leader).toBeDefined();
  expect(page.timeline).toContainEqual(expect.objectContaining({ type: 'mark', kind: 'leader' }));
});

it('does not play a paused link while it waits for the seek', async () => {
  const sharer = await new Page(new FakeStorage()).boot();
  await sharer.run('sleep 0.1');
  await sharer.controller.step('event');
  await sharer.until(() => !sharer.frame.playing, SECOND);
  const { fragment } = await sharer.controller.share({
    at: String(sharer.frame.now),
    time: 'stands',
  });

  const page = await new Page(new FakeStorage()).boot(fragment);
  expect(page.frame).toMatchObject({ playing: false, now: 0 });
});
