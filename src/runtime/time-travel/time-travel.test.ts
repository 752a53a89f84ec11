/** Tests rewinding: the displayed state, the retained state, and replay determinism. */
import { describe, expect, it, vi } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { createController } from '#runtime/controller.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { encodeLink } from '#runtime/share/export-run.ts';
import { keysOf } from '#runtime/testing/stored-keys.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import { TraceMarks } from '#runtime/time-travel/trace-marks.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { newRunSpec, type TimedCommand } from '#sim/commands/spec.ts';
import { isBugReport } from '#protocol/bug-report.ts';
import type {
  BookmarkView,
  BranchView,
  SimController,
  Notice,
  Update,
} from '#protocol/controller.ts';
import type { FeedItem, TimelineItem } from '#protocol/feed.ts';
import type { Frame } from '#protocol/frame.ts';

const SECOND = 1_000_000;

/** A tab and the state that its UI would show. */
class Page {
  readonly storage: FakeStorage;
  readonly tab: TestTab;
  readonly controller: SimController;
  readonly notices: Notice[] = [];
  feed: readonly FeedItem[] = [];
  timeline: readonly TimelineItem[] = [];
  branches: readonly BranchView[] = [];
  bookmarks: readonly BookmarkView[] = [];
  text = '';
  exits = 0;
  #frame: Frame | undefined;

  constructor(storage: FakeStorage) {
    this.storage = storage;
    this.tab = new TestTab(storage);
    this.controller = createController(this.tab.environment);
  }

  static open(storage = new FakeStorage(), fragment = ''): Promise<Page> {
    return new Page(storage).#boot(fragment);
  }

  async #boot(fragment: string): Promise<Page> {
    await this.controller.boot({ fragment, scope: '' }, (update: Update) => {
      this.#frame = update.frame;
      this.notices.push(...update.notices);
      this.feed = update.feedReset ? update.feed : [...this.feed, ...update.feed];
      this.timeline = update.timeline ?? this.timeline;
      this.branches = update.branches ?? this.branches;
      this.bookmarks = update.bookmarks ?? this.bookmarks;
      for (const event of update.terminal) {
        if (event.type === 'output') this.text += event.text;
        if (event.type === 'exit') this.exits++;
      }
    });
    return this;
  }

  get frame(): Frame {
    if (this.#frame === undefined) throw new Error('no frame yet');
    return this.#frame;
  }

  async until(holds: () => boolean, within = 30 * SECOND): Promise<void> {
    expect(await this.tab.passUntil(holds, within)).toBe(true);
  }

  async run(line: string): Promise<string> {
    const [before, ended] = [this.text.length, this.exits];
    await this.controller.execute('main', line);
    await this.controller.play();
    await this.until(() => this.exits > ended);
    return this.text.slice(before);
  }

  async get(key: string): Promise<string | undefined> {
    return (await keysOf(this.controller, 'etcd-1', key))[0]?.value;
  }

  reload(): Promise<Page> {
    this.tab.close();
    return Page.open(this.storage);
  }
}

/** Puts a=1 and a=2, then kills the leader. `between` is a time between the two puts. */
async function withHistory(): Promise<{
  readonly page: Page;
  readonly between: number;
  readonly head: number;
}> {
  const page = await Page.open();
  await page.until(() => page.frame.headline.type === 'leader');
  await page.controller.setSpeed({ type: 'fixed', rate: 4 });
  await page.run('etcdctl put a 1');
  await page.run('play run 7s');
  // Before the next command, which is submitted immediately.
  const between = Math.floor(page.frame.now) - 1000;
  await page.run('etcdctl put a 2');
  await page.run('play kill leader');
  await page.run('play run 6s');
  await page.controller.pause();
  return { page, between, head: page.frame.now };
}

/** The parts of a frame that must be identical whenever a given time is shown. */
const pictureOf = ({ members, messages, headline }: Frame): unknown => ({
  members,
  messages,
  headline,
});

describe('viewing the past', () => {
  it('shows the earlier state, then the unchanged present on return', async () => {
    const { page, between, head } = await withHistory();
    const present = pictureOf(page.frame);
    expect(await page.get('a')).toBe('2');
    await page.controller.seek(between);
    expect(page.frame).toMatchObject({
      now: between,
      isRewound: true,
      playing: false,
      rate: 0,
      head,
    });
    expect(await page.get('a')).toBe('1');
    expect(page.frame.members.every((m) => m.life === 'up')).toBe(true);
    expect(page.feed.every((item) => item.at <= between)).toBe(true);
    expect(page.timeline.some((item) => item.type === 'mark' && item.at > between)).toBe(true);
    await page.controller.seek(head);
    expect(page.frame).toMatchObject({ now: head, isRewound: false });
    expect(pictureOf(page.frame)).toEqual(present);
    expect(page.branches).toHaveLength(1);
  });

  it("matches the original run's trace and checkpoints", FULL_RUN_ONLY, async () => {
    const { page, between } = await withHistory();
    for (const at of [0, 2 * SECOND, between, between + SECOND].map(Math.floor)) {
      await page.controller.seek(at);
      await page.tab.passUntil(() => false, 2 * SECOND);
    }
    await page.controller.play();
    await page.tab.passUntil(() => false, 4 * SECOND);
    await page.controller.seek(between + 2 * SECOND);
    await page.tab.passUntil(() => false, 2 * SECOND);
    expect(page.notices.filter(isBugReport)).toEqual([]);
  });

  it(
    'verifies the first three checkpoints once each before the user rewinds',
    FULL_RUN_ONLY,
    async () => {
      const taken = vi.spyOn(CheckpointCache.prototype, 'takeUnverified');
      const { page } = await withHistory();
      await page.tab.passUntil(() => false, 2 * SECOND);
      const gaps = taken.mock.results.map(
        ({ value }) => value as { readonly from: number; readonly to: number },
      ); // Always defined, because the checkpoints exist.
      taken.mockRestore();
      expect(gaps.map(({ from }) => from)).toEqual([-1, ...gaps.slice(0, -1).map(({ to }) => to)]);
      expect(gaps).toHaveLength(3);
      expect(page.notices.filter(isBugReport)).toEqual([]);
    },
  );

  it('reports a trace hash mismatch during replay', async () => {
    const real = Object.getOwnPropertyDescriptor(TraceMarks.prototype, 'note')
      ?.value as TraceMarks['note']; // The original method.
    let tampered = 0;
    const note = vi.spyOn(TraceMarks.prototype, 'note').mockImplementation(function (
      this: TraceMarks,
      at,
      hash,
    ) {
      const isIt = at >= 11 * SECOND && tampered === 0;
      real.call(this, at, isIt ? () => 'f'.repeat(64) : hash);
      if (isIt && this.after(11 * SECOND - 1) !== undefined) tampered = at;
    });
    const { page, head } = await withHistory();
    const reported = (): readonly string[] =>
      page.notices
        .filter(isBugReport)
        .map(({ type, report }) => `${type}: ${report.split('\n')[0]}`);
    await page.controller.seek(4 * SECOND);
    expect(reported()).toEqual([]);
    await page.controller.play();
    await page.until(() => page.frame.now >= head, 60 * SECOND);
    note.mockRestore();
    expect(reported()).toEqual([
      `replay-differs: replay to ${tampered} µs: the trace differs from the original`,
    ]);
    expect(page.branches).toHaveLength(1);
  });

  it('shows the same frame regardless of seek order', FULL_RUN_ONLY, async () => {
    const { page, between } = await withHistory();
    const pictures = new Map<number, unknown>();
    const times = [
      0,
      between / 3,
      between - 1,
      between,
      between + 500_000,
      between + 2 * SECOND,
    ].map(Math.floor);
    for (const at of times) {
      await page.controller.seek(at);
      pictures.set(at, pictureOf(page.frame));
    }
    for (const at of [...times].reverse()) {
      await page.controller.seek(at);
      expect(pictureOf(page.frame)).toEqual(pictures.get(at));
    }
  });

  it('steps backward by each step size', FULL_RUN_ONLY, async () => {
    const { page, between } = await withHistory();
    await page.controller.seek(between);
    for (const size of ['event', 'message', 'term'] as const) {
      const before = page.frame.now;
      await page.controller.stepBack(size);
      expect(page.frame).toMatchObject({ isRewound: true });
      expect(page.frame.now).toBeLessThan(before);
    }
    await page.controller.seek(0);
    await page.controller.stepBack('event');
    expect(page.frame.now).toBe(0);
  });
});

describe('run history', () => {
  it('records each message from send to delivery or loss, and every role change', async () => {
    const { page, head } = await withHistory();
    const history = await page.controller.history({ from: 0, to: head, heartbeats: true });
    expect(history.members).toEqual(['etcd-1', 'etcd-2', 'etcd-3']);
    expect(history.clients).toEqual(['you']);
    const kinds = new Set(history.flights.map((flight) => flight.kind));
    for (const kind of [
      'call',
      'reply',
      'append',
      'append-ack',
      'heartbeat',
      'pre-vote',
      'vote',
      'vote-grant',
    ] as const)
      expect(kinds).toContain(kind);
    for (const { sentAt, endedAt } of history.flights)
      expect(endedAt ?? Infinity).toBeGreaterThanOrEqual(sentAt);
    expect(history.flights.some((flight) => flight.lost)).toBe(true); // Sent to the dead leader.
    expect(
      history.flights.find((flight) => flight.kind === 'append' && flight.label === 'put a 1'),
    ).toBeDefined();
    expect(new Set(history.roles.map((record) => record.role))).toEqual(
      new Set(['follower', 'pre-candidate', 'candidate', 'leader']),
    );
    expect(history.lives.at(-1)).toMatchObject({ life: 'dead' });
    expect(history.saves.length).toBeGreaterThan(5);
    expect(history.saves.every((save) => (save.to ?? 0) > save.from)).toBe(true);
    const quiet = await page.controller.history({ from: 0, to: head, heartbeats: false });
    expect(quiet.flights.some((flight) => flight.kind === 'heartbeat')).toBe(false);
  });

  it('is unchanged after replaying the past', FULL_RUN_ONLY, async () => {
    const { page, between, head } = await withHistory();
    const before = await page.controller.history({ from: 0, to: head, heartbeats: false });
    await page.controller.seek(between);
    await page.controller.play();
    await page.until(() => page.frame.now >= head);
    await page.controller.pause();
    const after = await page.controller.history({ from: 0, to: head, heartbeats: false });
    expect(after.flights).toEqual(before.flights);
  });
});

describe('resuming playback in the past', () => {
  it('reaches the same state from restored members without branching', async () => {
    const { page, between, head } = await withHistory();
    const present = pictureOf(page.frame);
    await page.controller.seek(between);
    await page.controller.play();
    await page.until(() => page.frame.now >= head - 1);
    await page.controller.pause();
    await page.controller.seek(head);
    expect(pictureOf(page.frame)).toEqual(present);
    expect(page.branches).toHaveLength(1);
    expect(await page.get('a')).toBe('2');
  });

  it('survives a reload midway and keeps its future commands', FULL_RUN_ONLY, async () => {
    const { page, between, head } = await withHistory();
    await page.controller.seek(between);
    await page.controller.step('event');
    const at = page.frame.now;
    const again = await page.reload();
    expect(again.notices.map((n) => n.type)).toEqual(['restored']);
    expect(again.frame.now).toBe(at);
    expect(again.frame.head).toBeGreaterThanOrEqual(head - 1);
    await again.controller.play();
    await again.until(() => again.frame.now >= head);
    expect(await again.get('a')).toBe('2');
    expect(again.frame.members.filter((m) => m.life === 'dead')).toHaveLength(1);
  });
});

describe('acting in the past', () => {
  it('starts a new branch, keeps the old one and switches between them', async () => {
    const { page, between, head } = await withHistory();
    const first = pictureOf(page.frame);
    const before = await page.controller.requests();
    await page.controller.seek(between);
    await page.run('etcdctl put a other');
    expect(page.notices.at(-1)).toMatchObject({ type: 'branched', left: 1, pending: 2 });
    expect(page.branches).toMatchObject([
      { id: 1, parent: undefined, head: Math.floor(head), current: false },
      { id: 2, parent: 1, current: true },
    ]);
    expect(await page.get('a')).toBe('other');
    await page.controller.renameBranch(2, '  mine ');
    const asked = await page.controller.requests();
    await page.controller.switchBranch(1);
    expect(page.frame).toMatchObject({ playing: false, isRewound: false, now: Math.floor(head) });
    expect(pictureOf(page.frame)).toEqual(first);
    // The branch's requests and their explanations are restored too.
    expect(await page.controller.requests()).toEqual(before);
    await page.controller.switchBranch(2);
    expect(await page.controller.requests()).toEqual(asked);
    expect(await page.get('a')).toBe('other');
    expect(page.branches.find((b) => b.current)).toMatchObject({ id: 2, name: 'mine' });
    await page.controller.deleteBranch(1);
    await page.controller.deleteBranch(2);
    expect(page.branches).toMatchObject([{ id: 2, current: true }]);
  });

  it('keeps its branches after a reload', FULL_RUN_ONLY, async () => {
    const { page, between } = await withHistory();
    await page.controller.seek(between);
    await page.run('etcdctl put a other');
    await page.controller.pause();
    const again = await page.reload();
    expect(again.branches).toHaveLength(2);
    await again.controller.switchBranch(1);
    expect(await again.get('a')).toBe('2');
  });

  it('keeps the old branch even if it has no later commands', FULL_RUN_ONLY, async () => {
    const { page, head } = await withHistory();
    await page.controller.seek(head - 2 * SECOND);
    await page.run('etcdctl put a late');
    expect(page.notices.at(-1)).toMatchObject({ type: 'branched', pending: 0 });
    expect(page.branches).toHaveLength(2);
  });
});

describe('a link with future commands', () => {
  it('is kept as a branch when the user acts before them', async () => {
    const put: TimedCommand = {
      at: 20 * SECOND,
      command: {
        type: 'start',
        process: 'x/1',
        client: 'x',
        argv: ['etcdctl', 'put', 'from', 'link'],
        env: {},
        stdin: undefined,
        columns: 0,
      },
    };
    const spec = { ...newRunSpec(3, defaultRunOptions()), commands: [put] };
    const page = await Page.open(new FakeStorage(), `#${encodeLink(spec)}`);
    await page.until(() => page.frame.headline.type === 'leader');
    await page.run('etcdctl put mine 1');
    expect(page.notices.at(-1)).toMatchObject({ type: 'branched', left: 1, pending: 1 });
    await page.controller.switchBranch(1);
    await page.controller.play();
    await page.until(() => page.feed.some((item) => item.fact.type === 'answered'));
    expect(await page.get('from')).toBe('link');
  });
});

describe('undo', () => {
  it('rewinds to just before the last command and keeps the branch that has it', async () => {
    const { page, head } = await withHistory();
    const dead = page.frame.members.find((member) => member.life === 'dead')?.name;
    expect(dead).toBeDefined();
    const asked = await page.controller.requests();
    expect(asked.length).toBeGreaterThan(0);
    await page.controller.undo();
    // Earlier requests and their explanations are preserved.
    expect(await page.controller.requests()).toEqual(asked);
    expect(page.frame.members.every((member) => member.life === 'up')).toBe(true);
    expect(page.frame).toMatchObject({ playing: false, isRewound: false });
    expect(page.notices.at(-1)).toMatchObject({
      type: 'undone',
      left: 1,
      line: 'play kill leader',
    });
    expect(page.branches.map(({ id, current }) => [id, current])).toEqual([
      [1, false],
      [2, true],
    ]);
    await page.run('play run 3s');
    expect(page.frame.members.every((member) => member.life === 'up')).toBe(true);
    await page.controller.undo();
    expect(page.notices.at(-1)).toMatchObject({ type: 'undone', line: 'etcdctl put a 2' });
    expect(await page.get('a')).toBe('1');
    await page.controller.switchBranch(1);
    expect(page.frame.now).toBe(Math.floor(head));
    expect(page.frame.members.find((member) => member.name === dead)?.life).toBe('dead');
  });

  it('does nothing if there are no commands', async () => {
    const page = await Page.open();
    await page.until(() => page.frame.headline.type === 'leader');
    await page.controller.undo();
    expect(page.branches).toHaveLength(1);
    expect(page.notices.some((notice) => notice.type === 'undone')).toBe(false);
  });
});

describe('bookmarks', () => {
  it('name a time, survive a reload and report whether they are on the current branch', async () => {
    const { page, between, head } = await withHistory();
    await page.controller.bookmark(between, ' before the kill ');
    await page.controller.bookmark(head, 'after');
    await page.controller.seek(between);
    await page.controller.execute('main', 'play kill etcd-1');
    expect(page.branches).toHaveLength(2);
    expect(page.bookmarks).toMatchObject([
      { id: 1, branch: 1, at: between, name: 'before the kill', here: true },
      { id: 2, branch: 1, at: Math.floor(head), name: 'after', here: false },
    ]);
    const again = await page.reload();
    expect(again.bookmarks).toHaveLength(2);
    await again.controller.editBookmark(1, { name: 'calm' });
    const { bookmarks } = again;
    await again.controller.deleteBookmark(2);
    await again.controller.restoreBookmark(2);
    await again.controller.restoreBookmark(2);
    expect(again.bookmarks).toEqual(bookmarks);
    await again.controller.deleteBookmark(2);
    expect(again.bookmarks).toMatchObject([{ name: 'calm' }]);
  });
});

describe('older log entries', () => {
  it('are read by index range, with their committed and applied flags', async () => {
    const { page } = await withHistory();
    const { members } = await page.controller.log({ from: 1, to: 1000 });
    expect(members.map(({ name }) => name)).toEqual(['etcd-1', 'etcd-2', 'etcd-3']);
    for (const { cells } of members)
      expect(cells.map(({ label }) => label)).toEqual(expect.arrayContaining(['a=1', 'a=2']));
    expect(
      members.flatMap(({ cells }) => cells).filter((cell) => cell.applied && !cell.committed),
    ).toEqual([]);
  });
});

describe('stepping by state change', () => {
  it("stops when a member's state changes", async () => {
    const { page, between } = await withHistory();
    await page.controller.seek(between);
    // The first step stops at the recorded put.
    await page.controller.step('state');
    const states = (): unknown =>
      page.frame.members.map(({ role, term, commit, life, vote, lead, lastIndex }) => [
        lastIndex,
        role,
        term,
        commit,
        life,
        vote,
        lead,
      ]);
    const before = states();
    await page.controller.step('state');
    expect(states()).not.toEqual(before);
    const after = page.frame.now;
    await page.controller.stepBack('state');
    expect(page.frame.now).toBeLessThan(after);
    expect(states()).toEqual(before);
  });
});
