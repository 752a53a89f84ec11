/** Checks the page's status lines in clusters that are not in the ordinary state. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { withFailure } from '#web/features/cluster/drawing/flight/feed-marks.ts';
import { tableFaults } from '#web/features/cluster/table-faults.ts';
import { logStatus } from '#web/features/log/log-agreement.ts';
import { placeBandLabels } from '#web/features/timeline/drawing/band-label.ts';
import { timelineScene } from '#web/features/timeline/drawing/timeline-scene.ts';
import { summarizeCluster } from '#i18n/cluster-summary.ts';
import { english } from '#i18n/en/page.ts';
import { toPlainText } from '#base/text/text-span.ts';
import { EMPTY_CAPTION, updateCaption } from '#web/features/cluster/newest-event.ts';

const START = `play timeout etcd-1
play until "leader = etcd-1 and commit >= 8 on all" --within 10s`;

const contentOf = (path: string): string =>
  readFileSync(new URL(`../../../../content/${path}.play`, import.meta.url), 'utf8');

async function atEndOfExample(path: string): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  expect(await page.controller.openLesson('', contentOf(path), Infinity)).toEqual({ type: 'ok' });
  await page.controller.skipStep();
  return page;
}

async function after(lines: string, nodes = 3): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  const script = `play new --nodes ${nodes} --seed 7\n${START}\n${lines}`;
  expect(await page.controller.openCopy(script)).toBeUndefined();
  return page;
}

const headlineOf = ({ frame }: Page): string =>
  toPlainText(english.headline({ ...summarizeCluster(frame), broken: undefined })).replace(
    / Commit index: \d+\./,
    '',
  );

/** Returns the label at the end of the timeline. */
function bandOf({ timeline = [], frame }: Page): string | undefined {
  const scene = timelineScene(timeline, frame.now, 100_000);
  return scene.bands.flatMap((band) => placeBandLabels(band, scene, english, [])).at(-1)?.text;
}

describe('at the end of an example', () => {
  it.each([
    [
      'known-issues/issue-13093',
      'etcd-1 is leader in term 2. etcd-2 and etcd-3 are leaders of separate clusters.',
      'term 2 · 3 leaders',
    ],
    [
      'experiments/break-many-conf-changes',
      'etcd-1 is leader in term 2. etcd-3 is also leader. etcd-1 is partitioned.',
      'term 3 · leader etcd-3',
    ],
    [
      'experiments/break-forget-vote-on-restart',
      'etcd-2 is leader in term 1. etcd-1 is also leader.',
      'term 1 · 2 leaders',
    ],
    [
      'experiments/rule-broken',
      'etcd-1 is leader in term 1, but has no quorum. etcd-2, etcd-3, etcd-4 and etcd-5 are also leaders.',
      'term 1 · 5 leaders',
    ],
    [
      'scenarios/two-leaders',
      'etcd-3 is leader in term 2. etcd-1 is a stale leader. etcd-1 and etcd-2 are partitioned.',
      'term 2 · leader etcd-3',
    ],
  ])(
    '%s has a headline and a timeline that account for every leader',
    async (path, headline, band) => {
      const page = await atEndOfExample(path);
      expect([headlineOf(page), bandOf(page)]).toEqual([headline, band]);
    },
  );

  it("a stale leader's log has diverged, and is not merely behind", async () => {
    const { frame } = await atEndOfExample('scenarios/two-pasts');
    expect(logStatus(frame.members, english)).toBe('etcd-1 has diverged');
  });

  it('entries that differ only in content conflict, and are not copies', async () => {
    const { frame } = await atEndOfExample('experiments/break-lead-into-higher-term');
    expect(frame.tallies?.[0]).toMatchObject({
      entry: { label: 'seat=anna' },
      counted: 1,
      uncounted: 0,
    });
    expect(logStatus(frame.members, english, false)).toBe('Logs conflict at index 2');
  });

  it('an alarm does not fail with the write that raised it', async () => {
    const { frame, feed } = await atEndOfExample('known-issues/issue-14267');
    expect(frame.tallies?.map((tally) => withFailure(tally, feed))).toMatchObject([
      { entry: { label: 'alarm' }, outcome: 'reached' },
    ]);
  });

  it('the timeline keeps the other leaders of a term when one is killed', async () => {
    const page = await atEndOfExample('known-issues/issue-13093');
    await page.controller.keepLessonCluster();
    await page.run('play kill etcd-1 etcd-3; play run 200ms');
    expect(bandOf(page)).toBe('term 2 · leader etcd-2');
  });
});

describe('the headline', () => {
  it.each([
    [
      'play kill etcd-2 etcd-3',
      'etcd-1 is leader in term 2, but has no quorum. etcd-2 and etcd-3 are down.',
    ],
    [
      'play run 6s\nplay kill etcd-3\netcdctl member remove $(etcdctl member list | grep etcd-3, | cut -d, -f1)',
      'etcd-1 is leader in term 2. etcd-3 is no longer in the cluster.',
    ],
    ['play freeze etcd-1', 'etcd-1 is leader in term 2, but is frozen.'],
    [
      'play run 6s\netcdctl member remove $(etcdctl member list | grep etcd-3, | cut -d, -f1)\nplay run 3s',
      'etcd-1 is leader in term 2. etcd-3 is no longer in the cluster.',
    ],
    [
      'etcdctl get a\nplay partition etcd-1,etcd-2 / etcd-3,client',
      'etcd-1 is leader in term 2. etcd-3 is partitioned.',
    ],
  ])('agrees with the members after %j', async (lines, headline) => {
    expect(headlineOf(await after(`${lines}\nplay run 50ms`))).toBe(headline);
  });
});

it('the timeline follows a restored cluster back to a lower term', async () => {
  const page = await after(`etcdctl snapshot save backup.db
etcdctl move-leader $(etcdctl member list | grep etcd-2, | cut -d, -f1)
play run 500ms
play kill all
rm -rf etcd-1.etcd
etcdutl snapshot restore backup.db --name etcd-1 --data-dir etcd-1.etcd --initial-cluster etcd-1=http://127.0.0.1:2380 --initial-advertise-peer-urls http://127.0.0.1:2380
play restart etcd-1
play run 3s`);
  expect(bandOf(page)).toBe('term 2 · leader etcd-1');
});

it('the table lists partitions and link faults with their members', async () => {
  const { frame } = await after(
    'play isolate etcd-5\nplay link etcd-1 > etcd-2 --cut\nplay run 10ms',
    5,
  );
  expect(frame.members.map((member) => tableFaults(member, frame, english))).toEqual([
    'link faults',
    'link faults',
    'none',
    'none',
    'partitioned',
  ]);
});

it('a forgotten vote is still on disk, as the example says', async () => {
  const [setup, story] = contentOf('experiments/break-forget-vote-on-restart').split('see:');
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.openCopy(
    `${setup?.slice(setup.indexOf('play new'))}play kill etcd-3\nplay restart etcd-3\nplay run 20ms`,
  );
  expect((await page.controller.persistentStates())?.at(-1)).toMatchObject({
    memory: { vote: undefined },
    disk: { vote: 'etcd-1' },
  });
  expect(story).toContain('do not reload their votes');
});

it.each([
  ['play kill etcd-2', 0],
  ['play disk etcd-2 --latency 400ms', 0],
  ['play isolate etcd-2', 1],
  ['play link etcd-1 > etcd-2 --loss 10%', 1],
])('repairing after “%s” heals the network %i times', async (fault, count) => {
  const { timeline = [] } = await after(`${fault}\nplay run 5ms\nplay heal --all\nplay run 5ms`);
  expect(timeline.filter((item) => item.type === 'mark' && item.kind === 'heal')).toHaveLength(
    count,
  );
});

it('the timeline spreads out the quick terms of Figure 8', async () => {
  const { timeline = [], frame } = await atEndOfExample('scenarios/paper-figure-8');
  expect(timelineScene(timeline, frame.now, 1000).scale(frame.now)).toBeGreaterThan(500);
});

it('the caption names no other guarantee than the headline', async () => {
  const { feed, frame } = await atEndOfExample('experiments/break-ack-before-flush');
  const named = feed.flatMap(({ at }, index) => {
    const input = { ...frame, now: at, generation: 1, feed: feed.slice(0, index + 1) };
    const { event } = updateCaption(EMPTY_CAPTION, input, 0);
    return event?.type === 'fact' && event.item.fact.type === 'violated'
      ? event.item.fact.property
      : [];
  });
  expect([...new Set(named)]).toEqual([summarizeCluster(frame).broken?.property]);
});
