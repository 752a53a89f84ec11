/** Checks that an answer after a repeated fault is about the right one. etcd-3 leads at first. */
import { describe, expect, it } from 'vitest';
import { sampleEvery } from '#base/testing/sampling.ts';
import { assertDefined } from '#base/assert.ts';
import { englishWhy } from '#i18n/en/why.ts';
import { messages as chineseWhy } from '#i18n/zh-CN/why.ts';
import type { WhyExplanation } from '#protocol/explain/why.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { kindOf } from '#runtime/explain/arrange-reasons.ts';
import { createExplainContext, type ExplainContext } from '#runtime/explain/context.ts';
import { explainQueries } from '#runtime/explain/explain.ts';
import { TraceWindow } from '#runtime/explain/trace-window.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import type { RunOptions } from '#sim/run/options.ts';

const SECOND = 1_000_000;

/** Each fault's command and its repair. */
const FAULTS = {
  isolate: ['play isolate etcd-3', 'play heal'],
  split: ['play partition etcd-1 / etcd-2 / etcd-3', 'play heal'],
  cut: ["play link etcd-3 '<>' etcd-1 --cut; play link etcd-3 '<>' etcd-2 --cut", 'play heal'],
  kill: ['play kill etcd-3', 'play restart etcd-3'],
  'kill two': ['play kill etcd-3 etcd-2', 'play restart all'],
  freeze: ['play freeze etcd-3', 'play thaw etcd-3'],
} as const;
type Fault = keyof typeof FAULTS;

const OUTLASTED = ['partitioned', 'campaigns-failed', 'leader-kept'];

/** Runs each line for four seconds. */
async function play(lab: LiveRunFixture, ...lines: readonly string[]): Promise<LiveRunFixture> {
  for (const line of lines) {
    await lab.type(line);
    await lab.pass(4 * SECOND);
  }
  return lab;
}

async function cluster(options: Partial<RunOptions> = {}): Promise<LiveRunFixture> {
  const lab = new LiveRunFixture(7, options);
  await lab.untilLeader();
  await lab.pass(SECOND);
  return lab;
}

const whyEvent = (context: ExplainContext, { id, at }: FeedItem): Promise<WhyExplanation> =>
  explainQueries.why(context, { type: 'event', id, at });

/** Like a reloaded run, this has checkpoints but no trace. */
const withoutTrace = (lab: LiveRunFixture): ExplainContext =>
  createExplainContext(lab.run, new TraceWindow(lab.run.actorNames), (at, since) =>
    lab.recall(at, since),
  );

const textOf = ({ reasons }: WhyExplanation, messages = englishWhy): string =>
  reasons.map(({ fact, isPast }) => messages.reason(fact, undefined, isPast).text).join('\n');

it('does not blame the first partition for the second repair', async () => {
  const lab = await play(await cluster(), ...FAULTS.isolate, ...FAULTS.isolate);
  const [first, second] = lab.items.filter(({ fact }) => fact.type === 'healed');
  for (const context of [lab.inquiry, withoutTrace(lab)]) {
    const earlier = await whyEvent(context, assertDefined(first, 'the first repair'));
    expect(textOf(earlier)).toContain('etcd-3, the leader of term 2, was cut off');
    expect(textOf(earlier, chineseWhy)).toContain('任期 2');
    const later = await whyEvent(context, assertDefined(second, 'the second repair'));
    expect(later.reasons.map(kindOf)).toEqual(OUTLASTED);
    expect(textOf(later, chineseWhy)).not.toContain('任期 2');
  }
});

it('does not blame a partition that another one replaced', async () => {
  const lab = await play(
    await cluster(),
    'play partition etcd-3 / etcd-1,etcd-2',
    'play partition etcd-2 / etcd-1,etcd-3',
    'play partition etcd-3 / etcd-1,etcd-2',
    'play heal',
  );
  const { reasons } = await whyEvent(lab.inquiry, lab.fact('healed'));
  expect(reasons.map(kindOf)).toEqual(OUTLASTED);
});

it.each(['play heal', "play link etcd-3 '>' etcd-2 --latency 20ms; sleep 0.5; play heal"])(
  'explains the repair of a partition that began before the replayed trace: %s',
  async (repair) => {
    const lab = await play(await cluster(), 'play isolate etcd-1');
    await lab.pass(36 * SECOND);
    await play(lab, repair);
    const { reasons } = await whyEvent(withoutTrace(lab), lab.fact('healed'));
    expect(reasons.map(kindOf).filter((kind) => kind !== 'link-changed')).toEqual(OUTLASTED);
  },
);

describe.each([
  ['play kill etcd-1', 'play restart etcd-1', 'killed', 'started'],
  ['play freeze etcd-1', 'play thaw etcd-1', 'frozen', 'thawed'],
  ['play isolate etcd-1', 'play heal', 'partitioned', 'healed'],
  ['play disk etcd-1 --latency 20ms', 'play heal --all', 'disk-changed', 'disk-changed'],
] as const)('after a reload, the repair of a long "%s"', (fault, repair, kind, result) => {
  async function answer(meanwhile: string): Promise<WhyExplanation> {
    const lab = await play(await cluster(), fault, meanwhile);
    await lab.pass(60 * SECOND);
    await play(lab, repair);
    return whyEvent(withoutTrace(lab), lab.fact(result));
  }

  it('names the fault while Events has it', async () => {
    expect((await answer('true')).reasons.map(kindOf)[0]).toBe(kind);
  });

  it('shows its command once the fault is forgotten', async () => {
    expect(
      textOf(await answer('play timers spread; '.repeat(250)))
        .split('\n')
        .slice(0, 2),
    ).toEqual([
      'The repair ended a fault that is no longer in the recorded history.',
      `You ran the command ${repair}`,
    ]);
  });
});

it.each([
  [['play kill etcd-3 --term', 'play restart etcd-3'], /^etcd-3.*handed over[^]*became leader/],
  [
    [
      'play kill etcd-3 --term',
      'play restart etcd-3',
      'play kill etcd-3 --term',
      'play restart etcd-3',
    ],
    /^(?![^]*handed over)/,
  ],
  [['play crash etcd-3', 'play restart etcd-3'], /^etcd-3.*crashed(?![^]*crashed)/],
  [["play link etcd-3 '<>' all --loss 100%", 'play heal'], /became leader in term 3/],
  [
    [
      "play link etcd-1 '>' etcd-2 --latency 20ms",
      "play link etcd-3 '<>' all --loss 100%",
      "play link etcd-3 '<>' all --loss 0%",
      'play heal',
    ],
    /^(?![^]*became leader)./,
  ],
  [
    [
      "play link etcd-1 '>' etcd-2 --loss 1%",
      "play link etcd-3 '<>' all --loss 100%",
      "play link etcd-3 '<>' all --loss 0%",
      'play heal',
    ],
    /^(?![^]*became leader)./,
  ],
  [
    ["play link etcd-3 '<>' all --loss 100%", "play link etcd-3 '<>' all --loss 20%", 'play heal'],
    /became leader in term 3[^]*Pre-voting failed/,
  ],
  [
    ["play link etcd-3 '<>' all --latency 3s", 'sleep 3', 'play isolate etcd-3', 'play heal'],
    /were slow[^]*became leader in term 3/,
  ],
  [
    [
      "play link etcd-3 '<>' all --latency 3s",
      "play link etcd-3 '<>' all --bandwidth 10MB",
      "play link etcd-3 '<>' all --bandwidth off",
      'play isolate etcd-2',
      'play heal',
    ],
    /Pre-voting failed.*were slow/,
  ],
  [
    [
      "play link etcd-3 '<>' all --bandwidth 10MB",
      "play link etcd-3 '<>' all --latency 3s",
      "play link etcd-3 '<>' all --latency 0",
      'play isolate etcd-2',
      'play heal',
    ],
    /^(?![^]*became leader)[^]*Pre-voting failed/,
  ],
  [
    [
      "play link etcd-3 '<>' all --latency 3s",
      "play link etcd-3 '<>' all --latency 0",
      'play isolate etcd-2',
      'play heal',
    ],
    /^(?![^]*(were slow|latency))[^]*Pre-voting failed/,
  ],
  [["play link etcd-3 '>' etcd-1 --loss 1%", ...FAULTS.kill, 'play heal'], /^(?![^]*killed).*1%/],
])('tells the last election once, if it followed from %j', async (lines, text) => {
  const lab = await play(await cluster(), ...lines);
  const repair = lab.items.findLast(({ fact }) => ['healed', 'started'].includes(fact.type));
  expect(textOf(await whyEvent(lab.inquiry, assertDefined(repair, 'a repair')))).toMatch(text);
});

it.each([
  [1, ['leader-lost', 'became-leader', 'leader-kept']],
  [3.9, ['killed']],
])('keeps its faults when the run is rewound to %d s before the repair', async (seconds, kinds) => {
  const lab = await play(await cluster(), ...FAULTS.kill);
  const repair = lab.fact('started');
  const earlier = await lab.contextAt(repair.at - seconds * SECOND);
  const { question, reasons } = await whyEvent(assertDefined(earlier, 'the past'), repair);
  expect([question.type, reasons.map(kindOf)]).toEqual(['repair', kinds]);
});

it('does not mention a kill that a heal left in place', async () => {
  const lab = await cluster({ nodes: 5 });
  const [one, other] = ['etcd-1', 'etcd-2', 'etcd-3'].filter((name) => name !== lab.leader);
  await play(lab, `play kill ${one}`, `play isolate ${other}`, 'play heal');
  const { reasons } = await whyEvent(lab.inquiry, lab.fact('healed'));
  expect(reasons.map(kindOf)).toEqual(OUTLASTED);
});

it('gives one reason for all the links that a command changed', async () => {
  const lab = await cluster({ nodes: 5 });
  await play(lab, "play link etcd-1 '<>' all --latency 20ms", 'play heal');
  const { reasons } = await whyEvent(lab.inquiry, lab.fact('healed'));
  expect(reasons).toMatchObject([
    { fact: { item: { fact: { kind: 'link-group', from: ['etcd-1'], isTwoWay: true } } } },
    { fact: { type: 'leader-kept' } },
  ]);
});

it('names a partition that was too short to have an effect', async () => {
  const lab = await play(
    await cluster(),
    ...FAULTS.isolate,
    'play isolate etcd-3; sleep 0.2; play heal',
  );
  const { reasons } = await whyEvent(lab.inquiry, lab.fact('healed'));
  expect(reasons.map(kindOf)).toEqual(['partitioned', 'leader-kept']);
});

it.each([
  ['isolate etcd-1', 'partitioned'],
  ['freeze etcd-1', 'frozen'],
  ['kill etcd-1 --power-loss', 'killed'],
  ["link etcd-1 '>' etcd-2 --loss 50%", 'link-changed'],
  ['disk etcd-1 --latency 500ms', 'disk-changed'],
  ['clock etcd-1 --rate 2', 'clock-changed'],
] as const)('keeps the past tense for %s when it is injected again', async (fault, type) => {
  const lab = await play(await cluster(), `play ${fault}`);
  const first = lab.fact(type);
  await play(lab, 'play heal --all; play thaw all; play restart all', `play ${fault}`);
  for (const context of [lab.inquiry, withoutTrace(lab)]) {
    expect((await whyEvent(context, first)).question).toMatchObject({ isPast: true });
    expect((await whyEvent(context, lab.fact(type))).question).not.toHaveProperty('isPast');
  }
});

describe.each([
  ['etcd', {}],
  ['the paper', { preVote: false, checkQuorum: false }],
])('with the rules of %s', (_, options) => {
  const firsts: readonly Fault[] = ['isolate', 'kill', 'freeze'];
  const seconds: readonly Fault[] = ['isolate', 'cut', 'kill'];
  const pairs: readonly (readonly [Fault, Fault])[] = [
    ...firsts.flatMap((first) => seconds.map((second) => [first, second] as const)),
    ['split', 'split'],
    ['cut', 'cut'],
    ['kill two', 'kill two'],
  ];

  it.each(sampleEvery(4, pairs))('%s and then %s are told apart', async (first, second) => {
    const lab = await play(await cluster(options), ...FAULTS[first]);
    const began = lab.run.playhead;
    const [fault, repair] = FAULTS[second];
    const isEarlier = ({ at }: { readonly at: number | undefined }): boolean =>
      at !== undefined && at < began;
    await play(lab, fault);
    // The first fault is over, although the same one may be active again.
    for (const item of lab.items.filter(isEarlier))
      expect(textOf(await whyEvent(lab.inquiry, item))).not.toMatch(
        / is (down|cut|partitioned|frozen|not running)/,
      );
    await play(lab, repair);
    const { index, end } = lab.inquiry;
    const repairs = index
      .between(index.endAt(began), end)
      .filter(({ trace }) => trace?.type === 'network-healed' || trace?.type === 'member-started');
    expect(repairs).not.toEqual([]);
    for (const { id, at } of repairs) {
      const { reasons } = await explainQueries.why(lab.inquiry, { type: 'event', id, at });
      expect(reasons).not.toEqual([]);
      expect(reasons.filter(isEarlier)).toEqual([]);
    }
    const member = await explainQueries.why(lab.inquiry, { type: 'member', name: 'etcd-3' });
    // The leader's win and the last heartbeat before the fault are not faults.
    const background: readonly string[] = ['became-leader', 'last-heard'];
    expect(
      member.reasons.filter((each) => isEarlier(each) && !background.includes(kindOf(each))),
    ).toEqual([]);
  });
});
