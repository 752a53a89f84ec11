/** The wording of the answers in classroom demos, live and after a reload. */
import { expect, it } from 'vitest';
import { englishWhy, type ExplainMessages } from '#i18n/en/why.ts';
import { mergeReasons } from '#i18n/merge-reasons.ts';
import { messages as chineseWhy } from '#i18n/zh-CN/why.ts';
import type { WhyExplanation } from '#protocol/explain/why.ts';
import { createExplainContext } from '#runtime/explain/context.ts';
import { explainQueries } from '#runtime/explain/explain.ts';
import { TraceWindow } from '#runtime/explain/trace-window.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import { PAPER } from '../check-random-run.ts';

const FIVE = { ...PAPER, nodes: 5 };
const PUT = 'etcdctl put k v';

/** Seed, options, commands and seconds to wait, and the event to ask about. etcd-3 leads seed 7. */
const DEMOS = {
  'an ordinary failover': [7, {}, ['play kill leader', 3]],
  'an ordinary outage': [7, {}, ['play kill leader', 0.5]],
  'a slow disk': [7, {}, ['play disk leader --latency 4s', PUT, 6]],
  'a slow disk beside a cut link': [
    7,
    {},
    ['play link etcd-3 <> etcd-2 --cut', 3, 'play disk leader --latency 4s', PUT, 3],
  ],
  'a full disk': [7, {}, ['play disk leader --full', PUT, 3]],
  'full disks': [7, {}, ['play disk all --full', PUT, 3]],
  'a one-way cut': [7, {}, ['play link followers > leader --cut', 6]],
  'a one-way cut beside a dead follower': [
    7,
    { nodes: 5 },
    ['play kill etcd-1', 1, 'play link followers > leader --cut', 6],
  ],
  'a forced step-down': [7, {}, ['play timeout leader --step-down', 3]],
  'the event of a forced step-down': [
    7,
    {},
    ['play timeout leader --step-down', 3],
    'stepped-down',
  ],
  'a fast clock': [105, FIVE, ['play clock etcd-1 --rate 20', 2]],
  'a fast clock beside a kill': [
    105,
    FIVE,
    ['play clock etcd-1 --rate 4', 1, 'play kill leader', 2],
  ],
  'repaired packet loss': [7, FIVE, ['play link all <> all --loss 90%', 7, 'play heal', 4]],
  'slow leader links': [7, PAPER, ['play link leader <> followers --latency 2500ms', 6]],
  'an outage on slow links': [7, {}, ['play link all <> all --latency 2500ms', 7]],
  'a write on slow links': [
    7,
    {},
    ['play link all <> all --latency 9s', 3, PUT, 6],
    'request-failed',
  ],
  'a killed candidate': [
    208,
    FIVE,
    ['play kill leader', 'play timeout etcd-1', 0.005, 'play kill etcd-1', 4],
  ],
  'a kill that completes a cut': [
    7,
    {},
    ['play link etcd-3 <> etcd-1 --cut', 3, 'play kill etcd-2', 4],
  ],
  'a long outage on slow links': [7, FIVE, ['play link all <> all --latency 2500ms', 20]],
  'a power failure': [7, {}, ['play kill all --power-loss', 1]],
  'wiped members': [7, {}, ['play wipe all', 1]],
  'a crash point on every member': [
    7,
    {},
    ['play kill all --at walBeforeSync --power-loss', PUT, 3],
  ],
  'a killed majority': [7, {}, ['play kill etcd-2 etcd-3', 3]],
} as const;

const textOf = ({ question, reasons }: WhyExplanation, why: ExplainMessages): string =>
  [
    why.question(question),
    ...mergeReasons(reasons).map(({ fact, merged, isPast }) =>
      merged ? why.merged(merged, isPast) : why.reason(fact, undefined, isPast).text,
    ),
  ].join('\n- ');

it.each(Object.entries(DEMOS))('explains %s', async (_, [seed, options, steps, event]) => {
  const lab = new LiveRunFixture(seed, options);
  await lab.untilLeader();
  for (const step of [0.55, ...steps]) {
    if (typeof step === 'string') await lab.type(step);
    await lab.pass(typeof step === 'number' ? step * 1_000_000 : 1000);
  }
  const item = event && lab.fact(event);
  const selection = item && ({ type: 'event', id: item.id, at: item.at } as const);
  const live = await explainQueries.why(lab.inquiry, selection);
  expect(`${textOf(live, englishWhy)}\n${textOf(live, chineseWhy)}`).toMatchSnapshot();

  const empty = new TraceWindow(lab.run.actorNames);
  const reloaded = createExplainContext(lab.run, empty, (at, since) => lab.recall(at, since));
  const [cause] = (await explainQueries.why(reloaded, selection)).reasons;
  // An ordinary outage is told from the recent heartbeats, which a reload forgets.
  if (live.reasons[0]?.fact.type !== 'silent') expect(cause?.fact).toEqual(live.reasons[0]?.fact);
});
