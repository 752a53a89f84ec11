/**
 * Tests the fastest speed, where all members run in the simulation worker, and recovery when the
 * tab closes at any point.
 */
import { beforeEach, describe, expect, it } from 'vitest';
import { isBugReport } from '#protocol/bug-report.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { overrideThresholds, TINY_LAYOUT } from '#base/testing/tiny-thresholds.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;

/**
 * Opens a page at the fastest speed and waits for a leader.
 * @param readingMicros higher values make UI updates more frequent
 */
async function atFullSpeed(line?: string, readingMicros = 150): Promise<Page> {
  const page = await new Page(new FakeStorage(), { readingMicros }).boot();
  if (line !== undefined) await page.controller.execute('main', line);
  await page.controller.setSpeed({ type: 'fastest' });
  await page.until(() => page.leader !== undefined, 8 * SECOND);
  return page;
}

/** A point at which the tab could close, and the state that the UI had received by then. */
interface Moment {
  readonly storage: FakeStorage;
  readonly now: number;
  readonly oks: number;
}

const oks = (page: Page): number => page.output().match(/^OK$/gm)?.length ?? 0;

/** Runs a command and captures a snapshot after each storage write. */
async function momentsOf(page: Page, line: string): Promise<readonly Moment[]> {
  const moments: Moment[] = [];
  const { records } = page;
  records.onWrite = () =>
    moments.push({ storage: page.storage.copy(), now: page.frame.now, oks: oks(page) });
  await page.run(line, 30 * SECOND);
  records.onWrite = undefined;
  return moments;
}

/**
 * Checks that the reopened page is at or after the last time shown, and that its run is still
 * reproducible from its commands.
 */
async function expectRecovery({ storage, now, oks: answered }: Moment): Promise<void> {
  const page = await new Page(storage).boot();
  expect(page.notices).toEqual([expect.objectContaining({ type: 'restored' })]);
  expect(page.frame.now).toBeGreaterThanOrEqual(Math.floor(now));
  expect(await page.isReproducible()).toBe(true);
  await page.controller.pause();
  const keys = await page.keys('etcd-1', 'k');
  expect(keys.length).toBeGreaterThanOrEqual(answered);
}

describe('a run at the fastest speed', () => {
  it('is reproducible from its commands', FULL_RUN_ONLY, async () => {
    const page = await atFullSpeed();
    await page.run(
      'for i in $(seq 1 40); do etcdctl put k$i v$i; done; play kill leader --power-loss; etcdctl put k41 v --command-timeout 9s',
      60 * SECOND,
    );
    await page.run('play restart all; play until "leader"; play run 2s', 60 * SECOND);
    await page.controller.pause();
    expect(await page.isReproducible()).toBe(true);
    expect(oks(page)).toBeGreaterThanOrEqual(40);
  });

  it('produces the same feed as at other speeds', async () => {
    const [fast, slow] = [await atFullSpeed(), await new Page(new FakeStorage()).boot()];
    await slow.until(() => slow.feed.length >= 60, 8 * SECOND);
    const summary = (page: Page) =>
      page.feed.slice(0, 60).map(({ at, member, fact }) => [at, member, fact]);
    expect(summary(fast)).toEqual(summary(slow));
  });

  it('recovers from every storage write during a loop of puts', FULL_RUN_ONLY, async () => {
    const page = await atFullSpeed(undefined, 1500);
    const moments = await momentsOf(page, 'for i in $(seq 1 100); do etcdctl put k$i v$i; done');
    expect(oks(page)).toBe(100);
    expect(moments.length).toBeGreaterThan(20);
    expect(moments.length).toBeLessThan(60); // Fewer than one write per put.
    for (const moment of moments) await expectRecovery(moment);
  });

  it(
    'recovers from storage writes during snapshots, compaction, crashes, wipes and joins',
    FULL_RUN_ONLY,
    async () => {
      const page = await atFullSpeed(
        'play new --nodes 3 --seed 3 --snapshot-count 5 --catch-up-entries 3',
        1500,
      );
      const moments = await momentsOf(
        page,
        `for i in $(seq 1 30); do etcdctl put k$i v$i; done
play disk etcd-3 --tear 20
play kill etcd-3 --power-loss
for i in $(seq 31 60); do etcdctl put k$i v$i; done
play restart etcd-3; play kill etcd-2 --at walBeforeSync --power-loss
for i in $(seq 61 70); do etcdctl put k$i v$i --command-timeout 9s; done
play restart etcd-2; play run 11s
etcdctl member add etcd-4 --peer-urls=http://127.0.0.1:2680; play start etcd-4
for i in $(seq 71 90); do etcdctl put k$i v$i; done
play kill etcd-4; play wipe etcd-4; play run 200ms`,
      );
      expect(page.output()).not.toContain('play:');
      expect(page.frame.members.map(({ life }) => life)).toEqual(['up', 'up', 'up', 'dead']);
      expect(moments.length).toBeGreaterThan(25);
      for (const moment of moments.filter((_, i) => i % 3 === 0)) await expectRecovery(moment);
    },
  );

  it('continues normally after recovery', FULL_RUN_ONLY, async () => {
    expect.hasAssertions();
    const page = await atFullSpeed();
    const moments = await momentsOf(page, 'for i in $(seq 1 30); do etcdctl put k$i v$i; done');
    for (const { storage } of moments.filter((_, i) => i % 5 === 0)) {
      const again = await new Page(storage, { readingMicros: 150 }).boot();
      await again.controller.setSpeed({ type: 'fastest' });
      await again.run('play run 100ms; etcdctl put after all; play run 1s', 30 * SECOND);
      await again.controller.pause();
      // The in-flight put is reattached to its terminal.
      expect(again.output()).toMatch(/^(OK\n){1,2}$/);
      expect(await again.isReproducible()).toBe(true);
      expect((await again.reload()).notices).toEqual([
        expect.objectContaining({ type: 'restored' }),
      ]);
    }
  });

  it('moves members back to their workers after a speed change, pause or seek', async () => {
    const page = await atFullSpeed();
    await page.run('for i in $(seq 1 20); do etcdctl put k$i v$i; done', 20 * SECOND);
    await page.controller.setSpeed({ type: 'fixed', rate: 1 });
    await page.run('etcdctl put slow 1', 20 * SECOND);
    await page.controller.setSpeed({ type: 'fastest' });
    await page.run('etcdctl put fast 1', 20 * SECOND);
    await page.controller.pause();
    await page.controller.step('event');
    await page.controller.execute('main', 'play kill etcd-2');
    let isThere = false;
    void page.controller.seek(page.frame.now - 400_000).then(() => (isThere = true));
    await page.until(() => isThere, SECOND);
    await page.controller.play();
    await page.tab.passUntil(() => false, 200_000);
    await page.run('play run 1s; etcdctl put again 1', 20 * SECOND);
    await page.controller.pause();
    expect(page.notices.some(isBugReport)).toBe(false);
    expect(await page.isReproducible()).toBe(true);
    expect((await page.reload()).notices).toEqual([expect.objectContaining({ type: 'restored' })]);
  });

  it(
    'handles seven members at 1,000 puts per second with a bounded backlog',
    FULL_RUN_ONLY,
    async () => {
      const page = await atFullSpeed('play new --nodes 7 --seed 5');
      await page.controller.execute('main', 'play traffic start --clients 10 --rate 1000');
      const end = page.frame.now + SECOND;
      await page.until(() => page.frame.now > end, 60 * SECOND);
      await page.controller.pause();
      expect(
        page.frame.members.every(({ life, revision }) => life === 'up' && revision > 100),
      ).toBe(true);
      expect((await page.reload()).notices).toEqual([
        expect.objectContaining({ type: 'restored' }),
      ]);
    },
  );
});

describe('a run at the fastest speed with packed checkpoints', () => {
  beforeEach(() => overrideThresholds({ ...TINY_LAYOUT, wholeCheckpointBytesMax: 0 }));

  /** Writes keys around a compaction and a restart, so that checkpoints gain and lose blocks. */
  async function playSession(storage: FakeStorage): Promise<readonly Moment[]> {
    const page = await new Page(storage, { readingMicros: 750 }).boot();
    await page.controller.setSpeed({ type: 'fastest' });
    await page.until(() => page.leader !== undefined, 8 * SECOND);
    const moments = await momentsOf(
      page,
      `for i in $(seq 1 8); do etcdctl put k$i v$i; done; play run 3s
for i in $(seq 1 8); do etcdctl put k$i w$i > /dev/null; done
etcdctl compaction 15; play run 3s
play kill all --power-loss; play restart all; play run 3s`,
    );
    expect(page.output()).not.toContain('play:');
    expect(oks(page)).toBe(8);
    page.tab.close();
    return moments;
  }

  it('recovers from every storage write, and from its refusal', FULL_RUN_ONLY, async () => {
    const healthy = new FakeStorage();
    const moments = await playSession(healthy);
    expect([...healthy.records.keys()]).toContainEqual(expect.stringMatching(/^pack-/));
    const names = new Set(moments.flatMap(({ storage }) => [...storage.records.keys()]));
    expect([...names].filter((name) => name.startsWith('pack-')).length).toBeGreaterThan(1);

    // Refusing the write after a moment must leave the storage as it was at that moment.
    const firstWrite = healthy.writes - moments.length;
    for (const [i, moment] of moments.entries()) {
      const refusing = new FakeStorage();
      refusing.refusedWrite = firstWrite + i + 1;
      await playSession(refusing);
      expect(refusing.records, `write ${i + 1}`).toEqual(moment.storage.records);
      await expectRecovery({ ...moment, storage: refusing.copy() });
    }
  });
});
