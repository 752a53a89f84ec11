/** Checks the explanations after a repair: their tense, and how a member caught up. */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { englishWhy } from '#i18n/en/why.ts';
import { PAPER_CLUSTER } from '#protocol/controller.ts';
import type { Selection } from '#protocol/selection.ts';
import { createExplainContext, type ExplainContext } from '#runtime/explain/context.ts';
import { explainQueries } from '#runtime/explain/explain.ts';
import { TraceWindow } from '#runtime/explain/trace-window.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import type { RunOptions } from '#sim/run/options.ts';

const SECOND = 1_000_000;
const PAPER = { ...PAPER_CLUSTER, preVote: false, checkQuorum: false };

async function runWith(
  line: string,
  seconds: number,
  options: Partial<RunOptions> = {},
): Promise<LiveRunFixture> {
  const lab = new LiveRunFixture(7, options);
  expect(await lab.untilLeader()).toBe('etcd-3');
  await lab.type(`sleep 1; ${line}`);
  await lab.pass((1 + seconds) * SECOND);
  return lab;
}

/** Returns the last time before the repair. */
async function repair(lab: LiveRunFixture, seconds: number): Promise<number> {
  const before = lab.run.playhead - 1;
  await lab.type('play heal --all; play thaw all; play restart all', 'other');
  await lab.pass(seconds * SECOND);
  return before;
}

/** Like a reloaded run, this has checkpoints but no trace. */
const withoutTrace = (lab: LiveRunFixture): ExplainContext =>
  createExplainContext(lab.run, new TraceWindow(lab.run.actorNames), (at, since) =>
    lab.recall(at, since),
  );

async function textOf(context: ExplainContext | undefined, selection: Selection): Promise<string> {
  const { question, reasons } = await explainQueries.why(
    assertDefined(context, 'a context'),
    selection,
  );
  return [
    englishWhy.question(question),
    ...reasons.map(({ fact, isPast }) => englishWhy.reason(fact, undefined, isPast).text),
  ].join('\n');
}

it.each([
  ['isolate etcd-1', 'partitioned', 'is partitioned: etcd-1 is', 'was partitioned: etcd-1 was'],
  ['freeze etcd-1', 'frozen', 'is suspended', 'was suspended'],
  ['kill etcd-1 --power-loss', 'killed', 'are lost', 'were lost'],
  ["link etcd-1 '>' etcd-2 --cut", 'link-changed', 'is cut', 'was cut'],
  ["link etcd-1 '>' etcd-2 --loss 50%", 'link-changed', 'drops', 'dropped'],
  ["link etcd-1 '>' etcd-2 --latency 50ms", 'link-changed', 'has a latency', 'had a latency'],
  ['disk etcd-1 --full', 'disk-changed', 'is full', 'was full'],
  ['disk etcd-1 --fail-fsync', 'disk-changed', 'fails', 'failed'],
  ['disk etcd-1 --latency 500ms', 'disk-changed', 'takes', 'took'],
  ['clock etcd-1 --rate 2', 'clock-changed', 'runs at', 'ran at'],
] as const)(
  'uses the past tense for %s only after the repair',
  async (fault, type, active, ended) => {
    const lab = await runWith(`play ${fault}`, 0.2);
    const { id, at } = lab.fact(type);
    const event = { type: 'event', id, at } as const;
    expect(await textOf(lab.inquiry, event)).toContain(active);
    const before = await repair(lab, 0.2);
    expect(await textOf(lab.inquiry, event)).toContain(ended);
    expect(await textOf(withoutTrace(lab), event)).toContain(ended);
    expect(await textOf(await lab.contextAt(before), event)).toContain(active);
  },
);

function lastEntry(lab: LiveRunFixture, member: string): Selection {
  const { lastIndex: index, lastTerm: term } = assertDefined(lab.slot(member).status, 'a status');
  return { type: 'entry', member, index, term };
}

describe.each([
  ['etcd', {}],
  ['the paper', PAPER],
])('a write with the rules of %s', (_, options) => {
  const PUT = 'at etcd-2: etcdctl put k v';

  it.each([
    [`play kill etcd-1; ${PUT}`, /etcd-1 was down .*\nAfter restarting, etcd-1 .* entries \d–\d/],
    [
      'play freeze etcd-3; sleep 4',
      /etcd-3 was frozen .*\netcd-3 stepped down.*\nOnce it was running again, etcd-3/,
    ],
    ['play isolate etcd-1', /etcd-1 was cut off .*\nOnce a leader could reach it, etcd-1/],
  ])('says how the last member caught up after %s', async (fault, expected) => {
    const lab = await runWith(`${fault}; ${PUT}`, 5, options);
    const entry = lastEntry(lab, 'etcd-2');
    const before = await repair(lab, 8);
    expect(await textOf(lab.inquiry, entry)).toMatch(expected);
    expect(await textOf(await lab.contextAt(before), entry)).not.toContain('caught up');
    expect(await textOf(withoutTrace(lab), entry)).not.toContain('behind');
  });

  it('names the snapshot that replaced compacted entries', async () => {
    const compacting = { ...options, snapshotCount: 3, snapshotCatchUpEntries: 1 };
    const lab = await runWith(`play kill etcd-1${`; ${PUT}`.repeat(9)}`, 2, compacting);
    const entry = lastEntry(lab, 'etcd-2');
    await repair(lab, 2);
    expect(await textOf(lab.inquiry, entry)).toMatch(/etcd-1 caught up: etcd-3 sent it a snapshot/);
  });

  it('mentions no catching up in a healthy cluster', async () => {
    const lab = await runWith(PUT, 1, options);
    expect(await textOf(lab.inquiry, lastEntry(lab, 'etcd-3'))).not.toMatch(/behind|caught up/);
  });

  it('does not repeat the caption if it was lost', async () => {
    const lab = await runWith('play isolate etcd-3; at etcd-3: etcdctl put k v', 6, options);
    const entry = lastEntry(lab, 'etcd-3');
    await repair(lab, 2);
    expect(lab.fact('write-settled').fact).toMatchObject({ result: { type: 'lost' } });
    for (const context of [lab.inquiry, withoutTrace(lab)]) {
      const text = await textOf(context, entry);
      expect(text).toContain('overwrites it');
      expect(text).not.toContain('was lost');
    }
  });
});
