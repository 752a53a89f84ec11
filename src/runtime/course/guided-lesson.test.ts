import { describe, expect, it } from 'vitest';

import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { courseText } from '#node/cli/testing/course-files.ts';
import { timeAtShare } from '#protocol/lesson-animation.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;
const CLUSTER = `play new --nodes 3 --seed 7
play timeout etcd-1
play until "leader = etcd-1 and commit >= 8 on all" --within 10s`;
const TASK = `lesson: Task
${CLUSTER}
do: Kill etcd-3, then write.
picture: roles
goal: dead etcd-3 and key "a" = "1"
action: Kill
  run: play kill etcd-3
action: Write
  run: &anna at etcd-2: etcdctl put a 1
  idea: Too early.
play kill etcd-3
&anna at etcd-2: etcdctl put a 1
wait anna
see: Done.
play run 1s`;

async function open(text: string, step = 0): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  expect(await page.controller.openLesson('test', text, step)).toEqual({ type: 'ok' });
  return page;
}

async function attempt(page: Page, line: string) {
  await page.controller.attemptTask([line]);
  await page.until(() => page.lesson?.phase !== 'playing', 8 * SECOND);
  return [page.lesson?.phase, page.lesson?.guided?.feedback?.type];
}

const lives = (page: Page) => page.frame.members.map(({ life }) => life);

describe('a guided task', () => {
  it('accepts typed commands, and is not spoiled by a harmless detour', async () => {
    const page = await open(TASK);
    expect(await attempt(page, 'etcdctl put b 2')).toEqual(['doing', 'unmet']);
    expect(await attempt(page, 'play  kill etcd-3')).toEqual(['doing', 'progress']);
    expect(page.lesson?.guided?.actions.map(({ isUsed }) => isUsed)).toEqual([true, false]);
    expect(await attempt(page, 'etcdctl put a 1')).toEqual(['standing', undefined]);
    expect(page.lesson?.guided?.transcript).toMatchObject([
      { client: 'you', line: 'etcdctl put b 2', output: [{ text: 'OK\n' }] },
      { client: 'anna', member: 'etcd-2', line: 'etcdctl put a 1' },
    ]);
    await page.controller.nextStep();
    expect(page.lesson).toMatchObject({ stepIndex: 1, isAnew: true });
    expect(await page.keys('etcd-1')).toMatchObject([{ key: 'a' }]);
  });

  it('fails an attempt that no further move can complete', async () => {
    const page = await open(TASK.replace('action: Kill', 'never: dead etcd-1\naction: Kill'));
    expect(await attempt(page, 'play kill etcd-1')).toEqual(['mistake', 'ruled-out']);
  });

  it("does not mark the solution's last action as right if it leaves the task open", async () => {
    const page = await open(TASK);
    await attempt(page, 'play kill etcd-3');
    await attempt(page, 'play restart etcd-3');
    expect(await attempt(page, 'etcdctl put a 1')).toEqual(['doing', 'unmet']);
    expect(page.lesson?.guided?.actions[1]?.verdict).toBeUndefined();
  });

  it('numbers the actions of a solution in the order that they ran', async () => {
    const reversed = TASK.replace(/(action: Kill\n.*\n)((?:.*\n){3})/, '$2$1');
    const page = await open(reversed);
    const turns = () => page.lesson?.guided?.actions.map((action) => action.turns);
    expect(turns()).toEqual([[], []]);
    await attempt(page, 'play kill etcd-3');
    expect(turns()).toEqual([[], []]);
    await attempt(page, '&anna at etcd-2: etcdctl put a 1');
    expect(turns()).toEqual([[2], [1]]);
  });

  it('accepts a solution that no action offers', async () => {
    const page = await open(TASK);
    expect(await attempt(page, 'play kill 3; etcdctl put a 1')).toEqual(['standing', undefined]);
  });

  it.each([
    'for i in {1..1000}; do true; done',
    'i=0; while [ $i -lt 3 ]; do i=$((i + 1)); sleep 0.1; done',
    'until etcdctl put b 2; do sleep 1; done',
  ])('accepts the short loop %s', async (loop) => {
    const page = await open(TASK);
    const line = `${loop}; play kill 3; etcdctl put a 1`;
    expect(await attempt(page, line)).toEqual(['standing', undefined]);
  });

  it('explains a move that comes too early, and then waits for a retry', async () => {
    const page = await open(TASK);
    expect(await attempt(page, 'etcdctl put a 1')).toEqual(['mistake', 'mistake']);
    expect(await attempt(page, 'play kill etcd-3')).toEqual(['mistake', 'mistake']);
    await page.controller.goToStep(0);
    expect(page.lesson).toMatchObject({ phase: 'doing', guided: { transcript: [] } });
    expect(await page.keys('etcd-1')).toEqual([]);
  });

  it.each([
    ['play kil etcd-3', 'refused'],
    ['play new', 'refused'],
    ['echo "open', 'refused'],
    ['etcdctl watch a', 'endless'],
    ['play run 24h', 'endless'],
    ['while true; do sleep 1; done', 'endless'],
    ['while true; do true; done', 'excessive'],
    ['until false; do true; done', 'excessive'],
    ['for ((i = 0; i < 1000000000; i++)); do true; done', 'excessive'],
    ['for a in {1..9999}; do for b in {1..9999}; do true; done; done', 'excessive'],
  ])('leaves the cluster alone after %s', FULL_RUN_ONLY, async (line, feedback) => {
    const page = await open(TASK);
    const { now } = page.frame;
    expect(await attempt(page, line)).toEqual(['doing', feedback]);
    expect(page.frame.now).toBe(now);
    expect(await attempt(page, 'play kill etcd-3')).toEqual(['doing', 'progress']);
  });

  it('shows the solution when it is skipped after a move', async () => {
    const page = await open(TASK);
    await attempt(page, 'play kill etcd-2');
    await page.controller.skipStep();
    expect(page.lesson?.phase).toBe('standing');
    expect(lives(page)).toEqual(['up', 'up', 'dead']);
  });

  it('can have output as its goal', async () => {
    const page = await open(`lesson: Read
${CLUSTER}
etcdctl put a blue
do: Read it.
picture: cluster
goal-output: blue
action: Get
  run: etcdctl get a
etcdctl get a`);
    expect(await attempt(page, 'etcdctl get b')).toEqual(['doing', 'unmet']);
    expect(await attempt(page, 'etcdctl get --prefix ""')).toEqual(['standing', undefined]);
  });
});

describe('an animation', () => {
  const WRITES = `lesson: Writes
${CLUSTER}
play run 10ms
see: ${'word '.repeat(20)}
picture: roles
play kill etcd-3
at etcd-1: etcdctl put a 1
at etcd-1: etcdctl put b 2
play run 300ms
predict: Is there a leader?
answer: Yes
  if: leader
answer: No
  if: not leader
play run 1s`;
  const timeAt = (page: Page, share: number) =>
    timeAtShare(page.lesson?.animation?.tempo ?? [], share);
  const seek = (page: Page, share: number) =>
    page.controller.controlAnimation({ type: 'seek', at: timeAt(page, share) });
  const toggle = (page: Page) => page.controller.controlAnimation({ type: 'toggle' });

  it('keeps playing if Play now arrives after the wait has ended', async () => {
    const page = await open(WRITES);
    await page.controller.controlAnimation({ type: 'start' });
    expect(page.lesson?.animation?.readingMicros).toBe(0);
    await page.controller.controlAnimation({ type: 'start' });
    await page.tab.passExactly(20 * SECOND);
    expect(page.lesson?.phase).toBe('standing');
  });

  it('waits for new text to be read, but not after Replay', async () => {
    const page = await open(WRITES);
    await page.tab.passExactly(2.9 * SECOND);
    expect(lives(page)).toEqual(['up', 'up', 'up']);
    await page.tab.passExactly(0.3 * SECOND);
    expect(lives(page)).toEqual(['up', 'up', 'dead']);
    expect(page.lesson?.animation?.readingMicros).toBe(0);
    await page.controller.goToStep(0);
    expect(page.lesson?.animation?.readingMicros).toBe(0);
  });

  it('starts at once, slows down and pauses on request', async () => {
    const page = await open(WRITES);
    await toggle(page);
    await page.tab.passExactly(0.1 * SECOND);
    const { rate } = page.frame;
    await page.controller.controlAnimation({ type: 'speed', isSlow: true });
    await page.tab.passExactly(0.1 * SECOND);
    expect(rate / page.frame.rate).toBeCloseTo(3);
    await toggle(page);
    const { now } = page.frame;
    await page.tab.passExactly(SECOND);
    expect(page.frame).toMatchObject({ now, playing: false });
  });

  it(
    'shows the same moments in both directions, and plays on from any of them',
    FULL_RUN_ONLY,
    async () => {
      const page = await open(WRITES);
      const moments = new Map<number, unknown>();
      const moment = () =>
        page.frame.members.map((each) => [each.life, each.lastIndex, each.commit]);
      for (const share of [0, 0.3, 0.6, 0.3, 0.999, 1, 0.999, 0, 0.6]) {
        await seek(page, share);
        expect(page.frame.now).toBe(timeAt(page, share));
        expect(moment()).toEqual(moments.get(share) ?? moment());
        moments.set(share, moment());
      }
      for (const share of [0.3, 0.999, 1]) {
        await seek(page, share);
        await toggle(page);
        expect([page.frame.playing, page.lesson?.phase]).toEqual([true, 'standing']);
        await page.until(() => !page.frame.playing, 8 * SECOND);
        expect([moment(), page.lesson?.isAnew]).toEqual([moments.get(1), false]);
      }
    },
  );

  it('does not exist before a question is answered, and keeps the answer afterward', async () => {
    const page = await open(WRITES, 1);
    const { now } = page.frame;
    await page.controller.controlAnimation({ type: 'seek', at: now + SECOND / 2 });
    await toggle(page);
    expect(page.lesson?.animation).toBeUndefined();
    expect(page.frame).toMatchObject({ now, playing: false });
    await page.controller.answerLesson('1');
    expect(page.lesson?.animation?.readingMicros).toBe(0);
    await seek(page, 1);
    await seek(page, 0);
    expect(page.lesson).toMatchObject({ phase: 'standing', chosen: '1' });
  });

  it.each([false, true])('lets a rewound task continue (playing: %s)', async (isPlaying) => {
    const page = await open(TASK.replace('\nplay kill etcd-3', '$&\nplay run 1s'));
    for (const line of ['play kill etcd-3', 'etcdctl put a 1']) {
      await attempt(page, line);
      await seek(page, 0.4);
      expect(page.frame.isRewound).toBe(true);
      if (isPlaying) await toggle(page);
    }
    await page.controller.nextStep();
    expect(page.lesson).toMatchObject({ stepIndex: 1, isAnew: false });
    expect(await page.keys('etcd-1')).toMatchObject([{ key: 'a' }]);
  });
});

describe('a guided step', () => {
  it('plays five idle minutes in a few seconds', FULL_RUN_ONLY, async () => {
    const page = await open(`${TASK}\nplay run 5m`, 1);
    await page.until(() => page.lesson?.phase === 'standing', 8 * SECOND);
    expect(page.frame.now).toBeGreaterThan(300 * SECOND);
  });

  it('is not skipped by a second Next that was sent while it was loading', async () => {
    const page = await open(`lesson: Three\n${CLUSTER}\nsee: A\npicture: roles\nsee: B\nsee: C`);
    await Promise.all([page.controller.nextStep(0), page.controller.nextStep(0)]);
    expect(page.lesson).toMatchObject({ stepIndex: 1, phase: 'standing' });
  });

  it(
    'reaches the same frame by Skip, and by Back and Replay, as by watching',
    FULL_RUN_ONLY,
    async () => {
      const page = await open(courseText('partitions'));
      const frames: unknown[] = [];
      const frame = () => [page.lesson, page.frame.now, page.frame.members];
      const count = page.lesson?.stepCount ?? 0;
      for (let step = 0; step < count; step++) {
        await page.controller.skipStep();
        expect(page.lesson).toMatchObject({ stepIndex: step, phase: 'standing' });
        frames.push(frame());
        if (step + 1 < count) await page.controller.nextStep();
      }
      for (let step = count - 1; step >= 0; step--) {
        await page.controller.goToStep(step);
        await page.controller.answerLesson('');
        await page.controller.showWay();
        await page.until(() => page.lesson?.phase === 'standing', 8 * SECOND);
        expect(frame()).toEqual(frames[step]);
      }
    },
  );
});
