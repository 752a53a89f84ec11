/** Cases of the time travel laws that random walks rarely reach. */

import { describe, expect, it } from 'vitest';
import { isBugReport } from '#protocol/bug-report.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;
const NO_LATENCY = '--latency 0ms --disk-latency 0ms --client-latency 0ms';

async function play(page: Page, micros: number): Promise<void> {
  await page.controller.play();
  await page.tab.passExactly(micros);
  await page.controller.pause();
}

async function paused(flags = ''): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  await page.run(`play new --seed 1 ${flags}`);
  await page.controller.setSpeed({ type: 'fixed', rate: 1 });
  await page.until(() => page.leader !== undefined, 60 * SECOND);
  await play(page, 1_050_000);
  return page;
}

async function opened(fragment = ''): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot(fragment);
  await page.tab.passExactly(SECOND);
  return page;
}

const down = ({ frame }: Page) => frame.members.filter((m) => m.life !== 'up').map((m) => m.name);
const screen = ({ frame: { now, members, messages } }: Page) => ({ now, members, messages });
const failures = (page: Page) => page.notices.filter(isBugReport);

describe.each(['', NO_LATENCY])('a moment (%s)', (flags) => {
  it('drops an action that was stepped back over', async () => {
    const page = await paused(flags);
    for (let back = 30_000; back < 200_000; back += 50_000) {
      const moment = page.frame.now - back;
      await page.controller.seek(moment);
      await page.controller.execute('main', 'play kill etcd-1');
      await page.controller.stepBack('event');
      expect([page.frame.now, down(page)]).toEqual([moment, []]);
      await page.controller.execute('main', 'play kill etcd-2');
      expect(down(page)).toEqual(['etcd-2']);
    }
    expect(failures(page)).toEqual([]);
  });

  it('shows the same screen when it is visited again', async () => {
    const page = await paused(flags);
    const screens = [screen(page)];
    await page.controller.execute('main', 'etcdctl put a b');
    for (let n = 0; n < 6; n++) {
      screens.push(screen(page));
      await page.controller.step('event');
    }
    for (const expected of screens) {
      await page.controller.seek(expected.now);
      expect(screen(page)).toEqual(expected);
    }
  });
});

it('hits a breakpoint whose condition holds for less than a microsecond', async () => {
  const page = await paused(NO_LATENCY);
  await page.controller.addBreakpoint('role = candidate');
  await page.controller.execute('main', 'play kill leader');
  await page.controller.play();
  await page.tab.passExactly(5 * SECOND);
  expect(page.frame.playing).toBe(false);
});

it('counts each of several quick presses of Step back', async () => {
  const page = await paused();
  const before = screen(page);
  await Promise.all([1, 2, 3].map(() => page.controller.step('event')));
  await Promise.all([1, 2, 3].map(() => page.controller.stepBack('event')));
  expect(screen(page)).toEqual(before);
});

it('stays in the present after a rewind, a step, a return and a reload', async () => {
  const page = await paused();
  const present = screen(page);
  await page.controller.seek(present.now - SECOND);
  await page.controller.step('event');
  await page.controller.seek(Infinity);
  expect(page.frame.isRewound).toBe(false);
  expect(screen(await page.reload())).toEqual(present);
});

it.each([
  [{ type: 'fixed', rate: 2 }, 2],
  [{ type: 'fastest' }, 1],
] as const)('keeps the clock running with every member down at %o', async (speed, seconds) => {
  const page = await paused();
  await page.controller.execute('main', 'play kill etcd-1; play kill etcd-2; play kill etcd-3');
  await play(page, SECOND);
  const { now } = page.frame;
  await page.controller.setSpeed(speed);
  await page.controller.play();
  await page.tab.passExactly(SECOND);
  expect((page.frame.now - now) / SECOND / seconds).toBeGreaterThan(0.85);
  expect((page.frame.now - now) / SECOND / seconds).toBeLessThanOrEqual(1);
});

describe('an action with several commands', () => {
  const share = (page: Page) => page.controller.share({ time: 'stands' });

  it.each([
    ['on the live page', async (page: Page) => page],
    ['after a reload', (page: Page) => page.reload()],
    ['in a link', async (page: Page) => opened((await share(page)).fragment)],
    ['in a file', async (page: Page) => opened((await share(page)).file)],
  ])('is undone at once %s', async (_route, reopen) => {
    const first = await paused();
    await first.controller.execute('main', 'play kill etcd-1');
    await first.controller.execute('main', 'play kill etcd-2');
    await first.controller.execute('main', 'play restart etcd-1; sleep 0.2; play restart etcd-2');
    await play(first, SECOND);
    await first.controller.execute('main', 'play kill etcd-3');
    const page = await reopen(first);
    await page.controller.seek(Infinity);
    for (const expected of [[], ['etcd-1', 'etcd-2'], ['etcd-1'], []]) {
      await page.controller.undo();
      expect(down(page)).toEqual(expected);
    }
  });

  it('is the only reason for a file to list actions', async () => {
    const page = await paused();
    const actions = async (): Promise<unknown> => JSON.parse((await share(page)).file).actions;
    await page.controller.execute('main', 'etcdctl put a b');
    await play(page, SECOND);
    await page.controller.execute('main', 'play kill etcd-1');
    expect(await actions()).toBeUndefined();
    await page.controller.execute('main', 'play heal --all; play restart etcd-1; play kill etcd-2');
    expect(await actions()).toHaveLength(1);
  });

  it.each(['x', '1', '1.5-2'])('is rejected in a link as %s', async (text) => {
    const { fragment } = await share(await paused());
    expect(parseSharedRun(`${fragment}&actions=${text}`)).toMatchObject({ where: 'actions' });
  });
});

describe('a bookmark', () => {
  it('outlives its branch if another has inherited it', async () => {
    const page = await paused();
    await page.controller.bookmark(page.frame.now, 'healthy');
    await page.controller.execute('main', 'play kill etcd-1');
    await page.controller.bookmark(page.frame.now, 'broken');
    await page.controller.undo();
    await page.controller.deleteBranch(1);
    expect(page.bookmarks).toMatchObject([{ name: 'healthy', here: true }]);
  });

  it('is within reach of a link that was made during a replay', async () => {
    const page = await paused();
    const marked = screen(page);
    await page.controller.bookmark(marked.now, 'later');
    await page.controller.seek(marked.now - SECOND);
    await page.controller.step('event');
    const other = await opened((await page.controller.share({ time: 'stands' })).fragment);
    await other.controller.seek(marked.now);
    expect(screen(other)).toEqual(marked);
  });
});

describe.each(['', '--nodes 5', '--preset paper', '--election-timeout 5000'])(
  'stepping by state change (%s)',
  (flags) => {
    it('stops at the append, the replication and the commit', async () => {
      const page = await paused(flags);
      const leader = page.frame.members.find(({ name }) => name === page.leader);
      const index = (leader?.lastIndex ?? 0) + 1;
      await page.controller.execute('main', `etcdctl --endpoints ${leader?.clientUrl} put a b`);
      const stages: string[] = [];
      while (stages.at(-1) !== 'committed' && stages.length <= page.frame.members.length) {
        await page.controller.step('state');
        const { members } = page.frame;
        const copies = members.filter(({ lastIndex }) => lastIndex === index).length;
        const stage = ['sent', 'appended'][copies] ?? 'replicated';
        stages.push(members.some(({ commit }) => commit === index) ? 'committed' : stage);
      }
      expect([...new Set(stages)]).toEqual(['appended', 'replicated', 'committed']);
    });

    it('reaches the election in one press', async () => {
      const page = await paused(flags);
      await page.controller.execute('main', 'play kill leader');
      await page.controller.step('state');
      expect(page.frame.members.map(({ role }) => role).join()).toContain('candidate');
    });
  },
);
