/** The diagram, Events and "Why?" get their history back after a reload. */
import { afterEach, describe, expect, it } from 'vitest';
import { createPrng } from '#base/prng.ts';
import { CI_AND_FULL_RUN, FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import type { SpaceTimeData } from '#protocol/space-time.ts';
import { resetEngine, setEngine } from '#runtime/testing/other-engine.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;
const FAILOVER = 'etcdctl put a 1; play kill leader; play until leader; sleep 8';

afterEach(resetEngine);

async function pause(page: Page): Promise<void> {
  await page.controller.pause();
  await page.tab.passUntil(() => false, SECOND / 10);
}

/** Returns a paused page that has run the lines, and whose stored checkpoint is recent. */
async function played(lines: readonly string[], seed = 7, nodes = 3): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  await page.run(`play new --nodes ${nodes} --seed ${seed}`);
  await page.controller.setSpeed({ type: 'fixed', rate: 4 });
  for (const line of ['play until leader', ...lines]) await page.run(line, 600 * SECOND);
  await pause(page);
  return page;
}

/** Reloads into a tab whose clock advances as it works, so that a replay takes many turns. */
function reloaded(page: Page): Promise<Page> {
  return new Page(page.storage.copy(), { readingMicros: 200 }).boot();
}

const diagram = (page: Page, to = page.frame.now): Promise<SpaceTimeData> =>
  page.controller.history({ from: 0, to: Math.floor(to), heartbeats: true });

/** Waits until the diagram reaches back to the start of the run. */
async function rebuilt(page: Page): Promise<void> {
  for (let waited = 0; waited < 600 && (await diagram(page)).since > 0; waited++)
    await page.tab.passUntil(() => false, SECOND / 10);
  expect((await diagram(page)).since).toBe(0);
  await page.tab.passUntil(() => false, SECOND / 10);
}

/** Returns the diagram, the events, and the explanations of the members and of some events. */
async function shown(page: Page): Promise<unknown> {
  const { controller, events, frame } = page;
  const selections = [
    ...frame.members.map(({ name }) => ({ type: 'member', name }) as const),
    ...events
      .filter(({ id }, i) => id !== 0 && i % 9 === 0)
      .map(({ id, at }) => ({ type: 'event', id, at }) as const),
  ];
  const answers: unknown[] = [];
  for (const each of selections)
    answers.push(await controller.why(each), await controller.related(each));
  return { diagram: await diagram(page), events, answers, requests: await controller.requests() };
}

/** Returns the diagram of a link to the page's run, which replays from the start. */
async function linkedDiagram(page: Page): Promise<SpaceTimeData> {
  const other = await new Page(new FakeStorage()).boot((await page.controller.share()).fragment);
  await other.controller.seek(page.frame.now);
  return diagram(other, page.frame.now);
}

function randomLines(seed: number, count: number): readonly string[] {
  const random = createPrng(seed, 'history');
  return Array.from({ length: count }, (_, i) => {
    const member = `etcd-${1 + random.nextBelow(3)}`;
    const lines = [
      `etcdctl put key${i} ${i}`,
      `play kill leader; sleep 3; etcdctl get key1`,
      `play restart ${member}`,
      `play isolate ${member}; sleep 2; etcdctl put cut ${i}`,
      `play disk ${member} --latency 700ms; etcdctl put slow ${i}`,
      `play freeze ${member}; sleep 2; play thaw ${member}`,
      'play heal --all',
    ];
    return `${lines[random.nextBelow(lines.length)]}; sleep ${1 + random.nextBelow(4)}`;
  });
}

describe('history after a reload', () => {
  it('starts from the true state of each member, and then returns whole', async () => {
    const before = await played([FAILOVER]);
    const page = await reloaded(before);
    const { since, roles, lives } = await diagram(page);
    expect(since).toBeGreaterThan(3 * SECOND);
    const { members } = page.frame;
    expect(lives).toEqual(members.map(({ name, life }) => ({ lane: name, at: since, life })));
    expect(lives.map(({ life }) => life)).toContain('dead');
    for (const { name, role, term, life } of members)
      if (life === 'up') expect(roles).toContainEqual({ lane: name, at: since, role, term });
    await rebuilt(page);
    expect(await shown(page)).toEqual(await shown(before));
    expect(page.notices.map(({ type }) => type)).toEqual(['restored']);
  });

  it.each([1, 2, 3, 4, 5, 6])(
    'is the same with random faults, seed %i',
    FULL_RUN_ONLY,
    async (seed) => {
      const before = await played(randomLines(seed, seed === 1 ? 40 : 10), seed, seed % 2 ? 3 : 5);
      const page = await reloaded(before);
      expect((await diagram(page)).since).toBeGreaterThan(0);
      await rebuilt(page);
      expect(await shown(page)).toEqual(await shown(before));
    },
  );

  it('is the same in a run that is longer than the retained history', FULL_RUN_ONLY, async () => {
    const before = await played([FAILOVER]);
    await before.controller.setSpeed({ type: 'fixed', rate: 100 });
    await before.controller.play();
    await before.run('sleep 620; etcdctl put b 2; sleep 8', 600 * SECOND);
    await pause(before);
    const page = await before.reload();
    await rebuilt(page);
    expect(await diagram(page)).toEqual(await diagram(before));
    expect(page.events).toEqual(before.events);
  });

  it('is the same after a burst of traffic', FULL_RUN_ONLY, async () => {
    const before = await played([
      'play traffic start --rate 100; sleep 4; play traffic stop',
      'sleep 8',
    ]);
    const page = await reloaded(before);
    await rebuilt(page);
    expect(await shown(page)).toEqual(await shown(before));
  });

  it(
    'joins what the user does meanwhile, with slow messages and fsyncs',
    CI_AND_FULL_RUN,
    async () => {
      const page = await reloaded(
        await played([
          'sleep 30; play link etcd-3 > etcd-1 --latency 10s; play disk etcd-2 --latency 10s',
          'etcdctl put a 1 --command-timeout 1s; sleep 6',
        ]),
      );
      const { now } = page.frame;
      await page.controller.setSpeed({ type: 'fixed', rate: 4 });
      await page.controller.play();
      await page.tab.passUntil(() => false, SECOND / 2);
      await page.controller.execute('other', 'etcdctl put b 2');
      expect((await diagram(page)).since).toBeGreaterThan(0);
      await rebuilt(page);
      await page.run('sleep 7', 60 * SECOND);
      await pause(page);
      // A checkpoint does not say which finished request a later message stems from.
      const unlabeled = (data: SpaceTimeData): SpaceTimeData => ({
        ...data,
        flights: data.flights.map((each) => (each.sentAt > now ? { ...each, label: '' } : each)),
      });
      expect(unlabeled(await diagram(page))).toEqual(unlabeled(await linkedDiagram(page)));
      const order = page.events.map(({ seq }) => seq);
      expect(order).toEqual([...new Set(order)].toSorted((a, b) => a - b));
      expect(page.events[0]?.at).toBeLessThan(SECOND);
    },
  );

  it(
    'follows a rewind and a new branch meanwhile, and a switch back',
    CI_AND_FULL_RUN,
    async () => {
      const before = await played([FAILOVER, 'etcdctl put old 1; sleep 8']);
      const page = await reloaded(before);
      await page.tab.passUntil(() => false, SECOND / 2);
      expect((await diagram(page)).since).toBeGreaterThan(0);
      let isDone = false;
      void page.controller.seek(8 * SECOND).then(() => (isDone = true));
      await page.until(() => isDone, 60 * SECOND);
      await page.controller.play();
      await page.run('etcdctl put new 1');
      await pause(page);
      await rebuilt(page);
      expect(await diagram(page)).toEqual(await linkedDiagram(page));
      const first = page.branches?.find(({ current }) => !current)?.id ?? -1;
      isDone = false;
      void page.controller.switchBranch(first).then(() => (isDone = true));
      await page.until(() => isDone, 60 * SECOND);
      await rebuilt(page);
      expect(await diagram(page)).toEqual(await diagram(before));
    },
  );

  it('does not reach a cluster that replaces the run meanwhile', CI_AND_FULL_RUN, async () => {
    const before = await played([FAILOVER]);
    const page = await reloaded(before);
    await page.tab.passUntil(() => false, SECOND / 2);
    expect((await diagram(page)).since).toBeGreaterThan(0);
    await page.run('play new --nodes 5 --seed 8');
    await page.tab.passUntil(() => false, 5 * SECOND);
    await pause(page);
    expect(await diagram(page)).toEqual(await linkedDiagram(page));
    await page.controller.undo();
    await rebuilt(page);
    expect(await diagram(page, before.frame.now)).toEqual(await diagram(before));
  });

  it('returns for another engine version that replays the same', CI_AND_FULL_RUN, async () => {
    setEngine('8');
    const before = await played([FAILOVER]);
    setEngine('9');
    const page = await reloaded(before);
    await rebuilt(page);
    expect(await diagram(page)).toEqual(await diagram(before));
  });

  it('begins at the handover for an engine version that does not', CI_AND_FULL_RUN, async () => {
    setEngine('8');
    const before = await played([FAILOVER]);
    setEngine('9', { isOther: true });
    const first = await before.reload();
    await first.controller.play();
    await first.run('etcdctl put b 2; sleep 8', 60 * SECOND);
    await pause(first);
    const page = await reloaded(first);
    await page.tab.passUntil(() => false, 10 * SECOND);
    expect(page.frame.since).toBeGreaterThan(0);
    expect(await diagram(page)).toMatchObject({ since: page.frame.since });
    expect(await diagram(page)).toEqual(await diagram(first));
  });
});
