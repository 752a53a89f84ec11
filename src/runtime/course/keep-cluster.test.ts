import { describe, expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { FULL_RUN_ONLY, sampleEvery } from '#base/testing/sampling.ts';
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

/** Returns a page that shows a shared run with the key `linked`, while `mine` is stored. */
async function withLinkedKey(): Promise<Page> {
  const { file } = await (await new Page(new FakeStorage()).boot()).controller.share();
  const page = await withOwnKey(new Page(new FakeStorage()));
  await page.controller.openRun(file);
  await page.controller.play();
  await page.until(() => page.leader !== undefined, 8 * SECOND);
  await page.run('etcdctl put linked 1');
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
  await page.controller.openSavedRun(notice.left);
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

  it(
    'replaces a cluster from a link instead of the stored one, and offers it back',
    FULL_RUN_ONLY,
    async () => {
      const page = await withLinkedKey();
      await playFirstStep(page);
      await page.controller.keepLessonCluster();
      await bringBack(page);
      expect(await keysOf(page)).toEqual(['linked']);
      expect(await keysOf(await page.revisit())).toEqual(['mine']);
    },
  );

  it("is stored in a second tab too, and leaves the first tab's cluster alone", async () => {
    const storage = new FakeStorage();
    const first = await withOwnKey(new Page(storage));
    const second = await withOwnKey(new Page(storage));
    await playFirstStep(second);
    await second.controller.keepLessonCluster();
    expect(second.frame).toMatchObject({ playing: true, run: { storage: 'browser' } });
    expect(await keysOf(second)).toEqual(['taught']);
    await bringBack(second);
    expect(await keysOf(second)).toEqual(['mine']);
    expect(await keysOf(await first.reload())).toEqual(['mine']);
  });
});

describe.each(['', 'leader-killed'])('saving the lesson or example "%s"', (name) => {
  async function watching() {
    const page = await new Page(new FakeStorage()).boot();
    await page.controller.openLesson(name, LESSON, 0);
    await page.until(() => page.lesson?.phase === 'standing', 120 * SECOND);
    const current = async () => (await page.controller.listRuns())[0];
    const rename = async () => page.controller.renameRun((await current())?.id ?? '', 'Demo');
    return { page, current, rename };
  }

  it('is refused while it is unchanged', async () => {
    const { page, current, rename } = await watching();
    await expect(rename()).rejects.toThrow('cannot be saved as a run');
    expect(await current()).toMatchObject({ name: '', isStored: false, isUnchangedLesson: true });
    expect((await page.controller.share()).isUnchangedLesson).toBe(true);
  });

  it.each(['change', 'continue'])('names a copy from the moment of a %s', async (way) => {
    const { page, current, rename } = await watching();
    const { now } = page.frame;
    if (way === 'change') await page.run('play kill etcd-3');
    else await page.controller.keepLessonCluster();
    await rename();
    expect((await page.controller.share()).isUnchangedLesson).toBe(false);
    await page.controller.keepLessonCluster();
    expect(page.address?.name).toBe('Demo');
    expect(((await current())?.origin.copiedAt ?? 0) / SECOND).toBeCloseTo(now / SECOND, 1);
  });
});

describe('leaving a lesson', () => {
  const leave = (page: Page) => page.controller.leaveLesson();

  it.each(
    sampleEvery<[string, (page: Page) => Promise<unknown>]>(3, [
      ['at once', leave],
      [
        'after several other lessons',
        async (page) => {
          for (let i = 0; i < 6; i++) await playFirstStep(page);
          await leave(page);
        },
      ],
      [
        'after rewinding and replaying its steps',
        async (page) => {
          for (let i = 0; i < 6; i++) {
            await page.controller.seek(page.frame.now - 1000);
            await page.controller.step('message');
            await page.controller.goToStep(0);
          }
          await leave(page);
        },
      ],
      [
        'by finishing it',
        async (page) => {
          await page.controller.nextStep();
          await page.controller.skipStep();
          await page.controller.nextStep();
        },
      ],
    ]),
  )("%s returns to the user's cluster, which keeps being stored", async (_, exit) => {
    const page = await withOwnKey(new Page(new FakeStorage()));
    await playFirstStep(page);
    await exit(page);
    expect(page.lesson).toBeUndefined();
    expect(page.frame).toMatchObject({ playing: true, run: { storage: 'browser' } });
    await page.run('etcdctl put more 1');
    await page.run('play run 200ms');
    expect(page.notices).toEqual([]);
    expect(await keysOf(await page.reload())).toEqual(['mine', 'more']);
  });

  it('returns to a paused cluster at the same time', async () => {
    const page = await withOwnKey(new Page(new FakeStorage()));
    await page.controller.pause();
    const { now } = page.frame;
    await playFirstStep(page);
    await leave(page);
    expect(page.frame).toMatchObject({ playing: false, now: Math.floor(now) });
  });

  it('returns to a cluster from a link, and leaves the stored one alone', async () => {
    const page = await withLinkedKey();
    await playFirstStep(page);
    await leave(page);
    expect(await keysOf(page)).toEqual(['linked']);
    expect(await keysOf(await page.revisit())).toEqual(['mine']);
  });

  it("offers the lesson's cluster if the learner changed it, and stores it", async () => {
    const page = await withOwnKey(new Page(new FakeStorage()));
    await playFirstStep(page);
    await page.run('play kill etcd-3');
    await leave(page);
    expect(await keysOf(page)).toEqual(['mine']);
    await bringBack(page);
    expect(page.frame.members[2]?.life).toBe('dead');
    expect((await page.reload()).frame.members[2]?.life).toBe('dead');
  });

  it.each(
    sampleEvery<[string, (page: Page) => Promise<unknown>]>(3, [
      ['a new cluster', (page) => page.controller.newRun({ nodes: 1, seed: 21 })],
      [
        'a scenario',
        (page) => page.controller.openFile('a.play', utf8('play new --seed 21'), 'main'),
      ],
      ['a copy of a real cluster', (page) => page.controller.openCopy('play new --seed 21')],
    ]),
  )("for %s stores that one, and offers the user's cluster back", async (_, replace) => {
    const page = await withOwnKey(new Page(new FakeStorage()));
    await playFirstStep(page);
    await replace(page);
    expect(page.frame.run).toMatchObject({ seed: 21, storage: 'browser' });
    await bringBack(page);
    expect(await keysOf(await page.reload())).toEqual(['mine']);
  });
});
