import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { CI_AND_FULL_RUN } from '#base/testing/sampling.ts';
import { resetEngine, setEngine } from '#runtime/testing/other-engine.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import type { Notice } from '#protocol/controller.ts';

const SECOND = 1_000_000;

beforeEach(() => setEngine('8'));
afterEach(resetEngine);

/** Returns a paused page whose run has several checkpoints. */
async function played(): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  await page.until(() => page.leader !== undefined, 20 * SECOND);
  await page.run('etcdctl put early 1');
  await page.run('play run 12s', 60 * SECOND);
  // Another engine would assign a different lease ID, so this command cannot be replayed.
  await page.run('etcdctl put late 1 --lease=$(etcdctl lease grant 3600 | cut -d" " -f2)');
  await page.controller.pause();
  await page.tab.passUntil(() => false, 2 * SECOND);
  return page;
}

/** Opens a shared run and returns the notices after its trace has been verified. */
async function noticesFor(file: string): Promise<readonly Notice[]> {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.openRun(file);
  await page.until(
    () => page.notices.some((notice) => notice.type === 'trace-compared'),
    60 * SECOND,
  );
  return page.notices;
}

const earliest = (page: Page): number => page.frame.since;

describe('a stored run from another engine version', () => {
  it(
    'resumes at its position and allows rewinding once a replay matches',
    CI_AND_FULL_RUN,
    async () => {
      const before = await played();
      const now = Math.floor(before.frame.now);
      const keys = await before.keys('etcd-1');
      setEngine('9');
      const page = await before.reload();
      expect(page.notices).toEqual([{ type: 'restored', now, older: 'goes-on' }]);
      expect(page.frame.now).toBe(now);
      expect(await page.keys('etcd-1')).toEqual(keys);
      expect(earliest(page)).toBeGreaterThan(0);
      await page.until(() => earliest(page) === 0, 60 * SECOND);
      await page.controller.seek(2 * SECOND);
      expect(page.frame.now).toBe(2 * SECOND);
      expect(await page.keys('etcd-1', 'late')).toEqual([]);
      await page.controller.seek(now);
      await page.controller.play();
      await page.run('etcdctl put later 1');
      expect(await page.keys(page.leader ?? '', 'later')).toHaveLength(1);
      // The run now belongs to this engine version.
      const again = await page.reload();
      expect(again.notices).toEqual([{ type: 'restored', now: again.frame.now }]);
      expect(earliest(again)).toBe(0);
      expect(await again.keys('etcd-1', 'l')).toHaveLength(2);
    },
  );

  it(
    'resumes at its position but reports the past as unreachable if the replay differs',
    CI_AND_FULL_RUN,
    async () => {
      const before = await played();
      const now = Math.floor(before.frame.now);
      const keys = await before.keys('etcd-1');
      setEngine('9', { isOther: true });
      const page = await before.reload();
      expect(page.frame.now).toBe(now);
      expect(await page.keys('etcd-1')).toEqual(keys);
      const since = earliest(page);
      await page.until(() => page.notices.length > 1, 60 * SECOND);
      expect(page.notices).toEqual([
        { type: 'restored', now, older: 'goes-on' },
        { type: 'older-past', since, isLost: true },
      ]);
      await page.controller.play();
      await page.run('etcdctl put later 1; play run 1s');
      await page.controller.seek(0);
      expect(page.frame.now).toBe(since);
      const again = await page.reload();
      expect(again.notices).toEqual([{ type: 'restored', now: since }]);
      expect(again.opened).toEqual({ at: String(since), time: 'stands' });
      expect(earliest(again)).toBe(since);
      expect(await again.keys('etcd-1')).toHaveLength(keys.length + 1);
    },
  );
});

describe('a run file from another engine version', () => {
  it('resumes from its saved state', CI_AND_FULL_RUN, async () => {
    const before = await played();
    const keys = await before.keys('etcd-1');
    const { file } = await before.controller.share({
      at: String(Math.floor(before.frame.now)),
      time: 'stands',
    });
    setEngine('9', { isOther: true });
    const page = await new Page(new FakeStorage()).boot();
    await page.controller.openRun(file);
    expect(page.notices).toEqual([
      { type: 'other-engine', made: '8', present: '9', isWhole: true },
    ]);
    expect(page.frame).toMatchObject({ now: Math.floor(before.frame.now), playing: false });
    expect(await page.keys('etcd-1')).toEqual(keys);
    await page.controller.play();
    await page.run('etcdctl put later 1');
    expect(await page.keys(page.leader ?? '')).toHaveLength(keys.length + 1);
  });

  it(
    'is replayed from its commands and verified if its state is missing or corrupt',
    CI_AND_FULL_RUN,
    async () => {
      const shared = await (await played()).controller.share();
      const file = shared.file.replace(/("state": ")[^"]{40}/, '$1');
      setEngine('9');
      const other = { type: 'other-engine', made: '8', present: '9' };
      expect(await noticesFor(file)).toMatchObject([
        other,
        { type: 'trace-compared', same: true, made: '8' },
      ]);
      setEngine('9', { isOther: true });
      expect(await noticesFor(file)).toMatchObject([
        other,
        { type: 'trace-compared', same: false, made: '8' },
      ]);
    },
  );
});
