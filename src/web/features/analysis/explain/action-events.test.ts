/** Runs the commands of the fault menus, and reads the rows that they add to Events. */

import { expect, it, onTestFinished } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { toPlainText } from '#base/text/text-span.ts';
import { summarizeCluster } from '#i18n/cluster-summary.ts';
import { english } from '#i18n/en/page.ts';
import { remainingMembers } from '#protocol/member-roles.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { keyEvents } from '#web/features/analysis/explain/notable-events.ts';
import { shortEventText } from '#web/shared/text/event-text.ts';
import { foldActions } from '#web/shared/text/fold-actions.ts';
import { presetLines, PRESETS, repairLines } from '#web/store/presets.ts';

/** Starts a cluster that etcd-3 leads. */
async function start(): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  onTestFinished(() => page.tab.close());
  await page.run('play new --nodes 3 --seed 7');
  await page.run('play run 2s');
  return page;
}

const feedOf = ({ feed }: Page) => feed.slice(feed.findLastIndex(({ seq }) => seq === 1));

async function rowsOf(page: Page, action: string, wait = '20ms'): Promise<readonly string[]> {
  const preset = PRESETS.find((each) => each === action);
  const lines =
    preset === 'calm'
      ? repairLines(page.frame, feedOf(page))
      : preset && presetLines(preset, remainingMembers(page.frame));
  const line = lines?.join('; ') ?? action;
  const { seq } = assertDefined(page.feed.at(-1), 'an event');
  await page.run(`${line}; play run ${wait}`);
  return keyEvents(foldActions(feedOf(page)))
    .filter((item) => item.seq > seq)
    .map((item) => english.events.sentence(shortEventText(item, english)));
}

const HOW = '(“Add or remove members” in its menu).';
const UNREPAIRED = `Repair cannot fix etcd-1’s disk: replace the member ${HOW}`;
const FLIP = 'play disk etcd-1 --corrupt=111';

it.each([
  [['slow-network'], 'Every link between members has a latency of 80 ms.'],
  [
    ['flaky'],
    'Every link between members has a latency of 5 ms–60 ms and drops 10% of its messages.',
  ],
  [
    ['play link etcd-1 <> etcd-2 --cut'],
    'The link between etcd-1 and etcd-2 is cut in both directions.',
  ],
  [['isolate-leader'], 'The network is partitioned: etcd-3 is cut off from etcd-1 and etcd-2.'],
  [['kill-majority'], 'etcd-1 and etcd-3 were killed: their disks survive.'],
  [['kill-majority', 'calm'], 'etcd-1 and etcd-3 restarted.'],
  [['slow-disk', 'calm'], 'The disk faults were cleared.'],
  [['play timers align', 'calm'], 'The aligned timers were cleared.'],
  [
    ['play timers align', 'play freeze etcd-2', 'slow-disk', 'calm'],
    'The freezes, aligned timers and disk faults were cleared.',
  ],
  [
    ['flaky', 'kill-majority', 'calm'],
    'The network faults were cleared, and etcd-1 and etcd-3 restarted.',
  ],
  [['play timers align'], 'The election timers of etcd-1 and etcd-2 were set to expire together.'],
  [
    ['play timers spread'],
    'The election timers of etcd-1 and etcd-2 were set to expire one after another.',
  ],
  [
    ['play wipe etcd-1', 'play restart etcd-1'],
    `etcd-1 cannot start from its empty disk: replace it ${HOW}`,
  ],
  [
    [FLIP, 'play kill etcd-1', 'play restart etcd-1'],
    `etcd-1 cannot start from its corrupt disk: replace it ${HOW}`,
  ],
  [['play wipe etcd-1', 'play kill etcd-2', 'calm'], UNREPAIRED],
  [[FLIP, 'calm'], UNREPAIRED],
])('tells the last of %j in one sentence', async (actions, sentence) => {
  const page = await start();
  let rows: readonly string[] = [];
  for (const action of actions) rows = await rowsOf(page, action);
  expect(rows).toEqual([sentence]);
});

it.each([
  ['drop', 'dropped'],
  ['deliver', 'delivered early'],
  ['duplicate', 'duplicated'],
  ['delay 50ms', 'delayed by 50 ms'],
])('reports --%s on a heartbeat', async (flag, told) => {
  const page = await start();
  await rowsOf(page, 'slow-network', '120ms');
  const { id } = assertDefined(page.frame.messages.at(-1), 'a message');
  expect(await rowsOf(page, `play message ${id} --${flag}`)).toEqual([
    `A message in flight was ${told}.`,
  ]);
});

const REJECTIONS = [
  'etcd-2 ignored etcd-1’s pre-vote request: it heard from etcd-3 recently.',
  'etcd-3 ignored etcd-1’s pre-vote request: it is the leader.',
];

it('reports each triggered timeout', async () => {
  const page = await start();
  for (let round = 0; round < 2; round++)
    expect((await rowsOf(page, 'play timeout etcd-1')).toSorted()).toEqual([
      'etcd-1 started a pre-vote after a forced election timeout.',
      ...REJECTIONS,
    ]);
});

it('lists the rejections of a futile pre-vote once per fault', async () => {
  const page = await start();
  for (let round = 0; round < 2; round++) {
    expect((await rowsOf(page, 'one-way', '6s')).toSorted()).toEqual([
      'The link from etcd-3 to etcd-1 is cut.',
      'etcd-1 reached its election timeout.',
      ...REJECTIONS,
    ]);
    expect(toPlainText(english.headline(summarizeCluster(page.frame)))).toMatch(
      /\d\. etcd-1 has a cut link\.$/,
    );
    await rowsOf(page, 'calm', '1s');
  }
});

it('no longer repairs a corrupt member once it is removed', async () => {
  const page = await start();
  await rowsOf(page, `${FLIP}; play kill etcd-1; play restart etcd-1`, '6s');
  await rowsOf(page, `at etcd-3: etcdctl member remove ${page.frame.members[0]?.id}`);
  expect(await rowsOf(page, 'calm')).toEqual([]);
  expect(summarizeCluster(page.frame)).toMatchObject({ removed: ['etcd-1'], crashed: [] });
});

it.each([[[]], [['slow-disk']], [['play freeze etcd-1']], [['play freeze etcd-1 etcd-2']]])(
  'needs one term to elect a leader after aligned timers, %j and a repair',
  async (faults) => {
    const page = await start();
    for (const action of ['play timers align', ...faults]) await rowsOf(page, action, '130ms');
    expect(await rowsOf(page, 'calm', '1s')).toContainEqual(
      expect.stringContaining('aligned timers'),
    );
    expect(repairLines(page.frame, feedOf(page))).toEqual(['play heal --all']);
    await rowsOf(page, 'play kill leader', '4s');
    expect(
      page.frame.members.find(({ role, life }) => role === 'leader' && life === 'up')?.term,
    ).toBe((page.frame.members[2]?.term ?? 0) + 1);
  },
);

it('folds an unchanged feed only once', async () => {
  const page = await start();
  await page.run('play kill etcd-1 etcd-2');
  const feed = [...page.feed];
  expect(foldActions(feed)).not.toEqual(feed);
  expect(foldActions(feed)).toBe(foldActions(feed));
});
