/** Refuses each write of a session in turn, while later writes are queued behind it. */

import { beforeEach, describe, expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { crc32c } from '#base/crc32c.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { overrideThresholds } from '#base/testing/tiny-thresholds.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;

/** Returns the stored data of a paused cluster that has one value of `2 ** doublings` bytes. */
async function storedCluster(doublings: number): Promise<FakeStorage> {
  const page = await new Page(new FakeStorage()).boot();
  await page.run(`V=v; for i in $(seq 1 ${doublings}); do V=$V$V; done; etcdctl put first $V`);
  await page.controller.pause();
  await page.tab.passExactly(2 * SECOND);
  page.tab.close();
  return page.storage;
}

/** Writes a key, rewinds to before it, writes another on a new branch, and undoes that. */
async function playSession(storage: FakeStorage): Promise<void> {
  const page = await new Page(storage).boot();
  const start = page.frame.now;
  const put = async (key: string): Promise<void> => {
    await page.controller.play();
    await page.run(`etcdctl put ${key} 1`);
    await page.controller.pause();
    await page.tab.passExactly(2 * SECOND);
  };
  await page.controller.setSpeed({ type: 'fixed', rate: 1 });
  await put('old-branch');
  let hasArrived = false;
  void page.controller.seek(start).then(() => (hasArrived = true));
  await page.until(() => hasArrived, SECOND);
  await put('new-branch');
  let isUndone = false;
  void page.controller.undo().then(() => (isUndone = true));
  await page.until(() => isUndone, SECOND);
  await page.controller.step('state');
  page.tab.close();
}

/** Returns the state after a reload. The run file has the commands and the trace hash. */
async function reloaded(storage: FakeStorage) {
  const page = await new Page(storage.copy()).boot();
  const { now, members } = page.frame;
  const state = {
    notices: page.notices,
    now,
    revisions: members.map(({ revision }) => revision),
    file: crc32c(utf8((await page.controller.share()).file)),
  };
  page.tab.close();
  return state;
}

describe.each([
  { kind: 'whole', doublings: 1 },
  { kind: 'packed', doublings: 14 },
])('a run with $kind checkpoints', ({ kind, doublings }) => {
  beforeEach(() => overrideThresholds({ wholeCheckpointBytesMax: 128 * 1024 }));

  it('reloads as it was before a refused write, whichever write that is', async () => {
    const initial = await storedCluster(doublings);
    const hasPacks = [...initial.records.keys()].some((name) => name.startsWith('pack-'));
    expect(hasPacks).toBe(kind === 'packed');
    const before = [initial];
    const healthy = initial.copy();
    healthy.onWrite = () => before.push(healthy.copy());
    await playSession(healthy);
    expect(healthy.writes).toBeGreaterThan(10);

    for (const [refusedWrite, expected] of sampleEvery(4, [...before.slice(0, -1).entries()])) {
      const storage = Object.assign(initial.copy(), { refusedWrite });
      await playSession(storage);
      expect(await reloaded(storage), `write ${refusedWrite}`).toEqual(await reloaded(expected));
    }
  });
});
