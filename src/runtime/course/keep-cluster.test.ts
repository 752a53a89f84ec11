import { describe, expect, it } from 'vitest';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;
const LESSON = `lesson: Keys
play new --nodes 3 --seed 7
play timeout etcd-1
play until "leader = etcd-1 and commit >= 8 on all" --within 10s
see: A client writes a key.
picture: cluster
etcdctl put taught 1
play run 100ms
see: A client writes another key.
play run 2s
etcdctl put later 1`;

const keysOf = async (page: Page): Promise<readonly string[]> =>
  (await page.keys('etcd-1')).map(({ key }) => key);

async function withOwnKey(page: Page): Promise<Page> {
  await page.boot();
  await page.until(() => page.leader !== undefined, 8 * SECOND);
  await page.run('etcdctl put mine 1');
  await page.run('play run 200ms');
  return page;
}

async function playFirstStep(page: Page): Promise<void> {
  expect(await page.controller.openLesson('', LESSON, 0)).toEqual({ type: 'ok' });
  await page.until(() => page.lesson?.phase === 'standing', 120 * SECOND);
}

async function bringBack(page: Page): Promise<void> {
  const notice = page.notices.at(-1);
  if (notice?.type !== 'replaced') throw new Error(`the last notice is ${notice?.type}`);
  await page.controller.bringBack(notice.left);
}

describe('continuing a lesson in the playground', () => {
  it('keeps the cluster and later commands across a reload', async () => {
    const page = await new Page(new FakeStorage()).boot();
    await playFirstStep(page);
    await page.controller.keepLessonCluster();
    expect(page.lesson).toBeUndefined();
    expect(page.frame).toMatchObject({ playing: true, run: { storage: 'browser' } });
    expect(page.notices).toEqual([]);
    await page.run('etcdctl put more 1');
    const reloaded = await page.reload();
    expect(await keysOf(reloaded)).toEqual(['more', 'taught']);
    expect(await reloaded.isReproducible()).toBe(true);
  });

  it('is reproducible if the step is still playing', async () => {
    const page = await new Page(new FakeStorage()).boot();
    await playFirstStep(page);
    await page.controller.nextStep();
    expect(page.lesson?.phase).toBe('playing');
    await page.controller.keepLessonCluster();
    await page.run('play run 3s');
    const keys = await keysOf(page);
    const reloaded = await page.reload();
    expect(await keysOf(reloaded)).toEqual(keys);
    expect(await reloaded.isReproducible()).toBe(true);
  });

  it('offers to restore the previous cluster, which is then stored again', async () => {
    const page = await withOwnKey(new Page(new FakeStorage()));
    await playFirstStep(page);
    await page.controller.keepLessonCluster();
    await bringBack(page);
    expect(await keysOf(page)).toEqual(['mine']);
    expect(await keysOf(await page.reload())).toEqual(['mine']);
  });

  it('offers the stored cluster even if another one was shown before the lesson', async () => {
    const page = await withOwnKey(new Page(new FakeStorage()));
    await playFirstStep(page);
    await page.controller.leaveLesson();
    await page.controller.newRun({ nodes: 1 });
    await playFirstStep(page);
    await page.controller.keepLessonCluster();
    await bringBack(page);
    expect(await keysOf(page)).toEqual(['mine']);
  });

  it('does not touch the stored cluster if the lesson is merely left', async () => {
    const page = await withOwnKey(new Page(new FakeStorage()));
    await playFirstStep(page);
    await page.controller.leaveLesson();
    await page.run('etcdctl put more 1');
    expect(await keysOf(await page.reload())).toEqual(['mine']);
  });

  it("stays in memory in a second tab, and leaves the first tab's cluster alone", async () => {
    const storage = new FakeStorage();
    const first = await withOwnKey(new Page(storage));
    const second = await withOwnKey(new Page(storage, { owner: false }));
    await playFirstStep(second);
    await second.controller.keepLessonCluster();
    expect(second.frame).toMatchObject({ playing: true, run: { storage: 'memory' } });
    expect(await keysOf(second)).toEqual(['taught']);
    await bringBack(second);
    expect(await keysOf(second)).toEqual(['mine']);
    expect(await keysOf(await first.reload())).toEqual(['mine']);
  });
});
