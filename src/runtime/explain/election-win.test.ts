/** Checks the story of each won election: in classroom demos, and under random faults. */
import { describe, expect, it } from 'vitest';
import { FAULT_MIXES } from '#analysis/chaos/fault-plans/mix.ts';
import { assertDefined } from '#base/assert.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { englishWhy } from '#i18n/en/why.ts';
import { PAPER_CLUSTER } from '#protocol/controller.ts';
import type { WhyFact } from '#protocol/explain/why.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { createExplainContext, type ExplainContext } from '#runtime/explain/context.ts';
import { explainQueries } from '#runtime/explain/explain.ts';
import { isFactTrue } from '#runtime/explain/testing/claims.ts';
import { Moment } from '#runtime/explain/testing/moment.ts';
import { randomRun } from '#runtime/explain/testing/random-run.ts';
import { Witness } from '#runtime/explain/testing/witness.ts';
import { TraceWindow } from '#runtime/explain/trace-window.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import type { RunOptions } from '#sim/run/options.ts';

const SECOND = 1_000_000;
const PLAIN = { preVote: false, checkQuorum: false };
const RULES = {
  etcd: {},
  paper: { ...PLAIN, ...PAPER_CLUSTER },
  'etcd timers': { ...PLAIN, preset: 'paper', rejectStaleTerms: true },
} as const satisfies Record<string, Partial<RunOptions>>;

/** Verifies an event's explanation live, after a rewind and after a reload, and returns each. */
async function checkedStories(
  lab: LiveRunFixture,
  witness: Witness,
  item: FeedItem,
  replays = true,
): Promise<readonly (readonly WhyFact[])[]> {
  const { id, at } = item;
  const tell = async (context: ExplainContext): Promise<readonly WhyFact[]> => {
    const { reasons } = await explainQueries.why(context, { type: 'event', id, at });
    const caption = { fact: { type: 'happened', item }, event: id, of: at } as const;
    for (const { fact, event, of } of [caption, ...reasons]) {
      const moment = new Moment(witness, of ?? context.now, witness.get(event), () =>
        Promise.resolve(undefined),
      );
      expect.soft(await isFactTrue(fact, moment), `${JSON.stringify(fact)} at ${at}`).toBe(true);
    }
    return reasons.map(({ fact }) => fact);
  };
  if (!replays) return [await tell(lab.inquiry)];
  const rewound = assertDefined(await lab.contextAt(at), 'the past');
  expect(rewound.run.recentFacts.find((each) => each.id === id)?.fact).toEqual(item.fact);
  const reloaded = createExplainContext(
    lab.run,
    new TraceWindow(lab.run.actorNames),
    (time, since) => lab.recall(time, since),
  );
  return [await tell(lab.inquiry), await tell(rewound), await tell(reloaded)];
}

function gistOf(fact: WhyFact): string {
  if (fact.type === 'leader-lost') return fact.how;
  if (fact.type === 'campaigns-failed') return fact.reason;
  return fact.type === 'timed-out' ? `timer:${fact.start?.by ?? 'unknown'}` : fact.type;
}

/** Commands, and seconds to wait. etcd-3 leads, and `ID-n` is the ID of etcd-n. */
const DEMOS = {
  start: [],
  kill: ['play kill etcd-3', 3],
  split: ['play kill etcd-3', 0.02, 'play timers align', 5],
  outdated: [
    'play kill etcd-1',
    'ctl put k v',
    0.3,
    'play kill etcd-3',
    'play restart etcd-1',
    0.1,
    'play timeout etcd-1',
    12,
  ],
  return: ['play isolate etcd-1', 6, 'play heal', 4],
  isolate: ['play isolate etcd-3', 4],
  // The successor wins before the old leader's quorum check fails.
  replace: [0.6, 'play isolate etcd-3', 3],
  freeze: ['play freeze etcd-3', 3, 'play thaw etcd-3', 1],
  majority: ['play kill etcd-3', 'play kill etcd-2', 5, 'play restart etcd-2', 4],
  followers: ['play kill etcd-1', 'play kill etcd-2', 5, 'play restart etcd-2', 4],
  transfer: ['ctl move-leader ID-1', 1],
  remove: [6, 'ctl member remove ID-3', 5],
  force: ['play timeout etcd-1', 1],
} as const;

async function play(
  demo: keyof typeof DEMOS,
  rules: keyof typeof RULES,
): Promise<readonly [LiveRunFixture, Witness]> {
  const lab = new LiveRunFixture(7, RULES[rules]);
  const witness = new Witness();
  lab.onStep = (run) => witness.look(run.played, run.sim.core);
  expect(await lab.untilLeader()).toBe('etcd-3');
  for (const step of [0.55, ...DEMOS[demo]]) {
    if (typeof step === 'string')
      await lab.type(
        step
          .replace('ctl', `etcdctl --endpoints=${lab.slot('etcd-3').config.clientUrls.join()}`)
          .replace(
            /ID-\d/,
            (id) => lab.slot(id.replace('ID', 'etcd')).status?.id.toString(16) ?? id,
          ),
      );
    await lab.pass(typeof step === 'number' ? step * SECOND : 1000);
  }
  for (const { bytes } of lab.run.window.blocksUpTo(Infinity, Infinity)) witness.take(bytes);
  return [lab, witness];
}

describe('a classroom demo', () => {
  it.each([
    ['start', 'etcd', 'first-election timer:startup majority', undefined],
    ['start', 'paper', 'first-election timer:startup majority', undefined],
    ['kill', 'etcd', 'killed timer:leader majority', undefined],
    ['kill', 'paper', 'killed timer:leader majority', undefined],
    ['split', 'etcd', 'killed timers-aligned split-vote timer:campaign majority', 'split-vote'],
    ['split', 'paper', 'killed timers-aligned split-vote timer:campaign majority', 'split-vote'],
    ['outdated', 'etcd', 'killed voter-restarted log-behind timer:leader majority', 'log-behind'],
    ['outdated', 'paper', 'killed voter-restarted log-behind timer:leader majority', 'log-behind'],
    [
      'outdated',
      'etcd timers',
      'killed voter-restarted log-behind timer:higher-term majority',
      'log-behind',
    ],
    ['return', 'etcd', 'happened unreachable leader-kept', undefined],
    ['return', 'paper', 'returning-member unreachable timer:campaign majority', 'returning-member'],
    ['isolate', 'etcd', 'cut timer:leader majority', undefined],
    ['isolate', 'paper', 'cut timer:leader majority', undefined],
    ['freeze', 'etcd', 'frozen timer:leader majority', undefined],
    ['freeze', 'paper', 'frozen timer:leader majority', undefined],
    ['majority', 'etcd', 'killed unreachable voter-restarted timer:startup majority', undefined],
    ['majority', 'paper', 'killed unreachable voter-restarted timer:campaign majority', undefined],
    [
      'followers',
      'etcd',
      'quorum-lost unreachable voter-restarted timer:startup majority',
      undefined,
    ],
    ['followers', 'paper', 'happened happened leader-kept', undefined],
    ['transfer', 'etcd', 'transferred majority', undefined],
    ['transfer', 'paper', 'transferred majority', undefined],
    ['remove', 'etcd', 'removed timer:unknown majority', undefined],
    ['remove', 'paper', 'removed timer:unknown majority', undefined],
    ['force', 'paper', 'asked-to-campaign deposed majority', undefined],
  ] as const)('tells the story of "%s" with %s rules', async (demo, rules, gist, caption) => {
    const [lab, witness] = await play(demo, rules);
    const last = assertDefined(
      lab.items.findLast(({ fact }) => ['became-leader', 'healed', 'started'].includes(fact.type)),
      'result',
    );
    const [live = [], rewound, reloaded] = await checkedStories(lab, witness, last);
    const after = last.fact.type === 'became-leader' ? last.fact.after?.type : undefined;
    expect([live.map(gistOf).join(' '), after]).toEqual([gist, caption]);
    expect(rewound).toEqual(live);
    expect(reloaded).toEqual(live);
  });
});

it.each(['etcd', 'paper'] as const)(
  'explains a thawed leader’s step-down with %s rules',
  async (rules) => {
    const [lab, witness] = await play('freeze', rules);
    const [live = [], , reloaded] = await checkedStories(lab, witness, lab.fact('stepped-down'));
    expect(reloaded).toEqual(live);
    expect(live.slice(0, 2)).toMatchObject([
      { how: 'frozen' },
      { item: { fact: { type: 'became-leader' } } },
    ]);
    expect(live.at(-1)?.type).toBe('newer-term');
  },
);

it.each(['etcd', 'paper'] as const)('explains a handover with %s rules', async (rules) => {
  const [lab, witness] = await play('transfer', rules);
  const answered = lab.items.findLast(({ fact }) => fact.type === 'answered');
  const stories = await checkedStories(lab, witness, assertDefined(answered, 'the response'));
  const [live = [], , reloaded] = stories;
  expect(live.map(gistOf)).toEqual(['transferred', 'majority']);
  expect(reloaded).toEqual(live);
  const { reasons } = await explainQueries.why(lab.inquiry, { type: 'member', name: 'etcd-1' });
  expect(reasons.map(({ fact }) => fact)).toEqual(live);
});

async function englishAnswer(lab: LiveRunFixture, { id, at }: FeedItem): Promise<string> {
  const { question, reasons } = await explainQueries.why(lab.inquiry, { type: 'event', id, at });
  return [
    englishWhy.question(question),
    ...reasons.map(({ fact, isPast }) => englishWhy.reason(fact, undefined, isPast).text),
  ].join('\n');
}

it('names an isolated leader’s successor, and uses the present tense until the repair', async () => {
  const [lab] = await play('replace', 'etcd');
  const fell = lab.fact('stepped-down');
  expect(await englishAnswer(lab, fell)).toMatch(/to etcd-3 is cut\.\netcd-1 became leader/);
  await lab.type('play heal');
  await lab.pass(SECOND);
  expect(await englishAnswer(lab, fell)).toContain('to etcd-3 was still cut.');
  expect(await englishAnswer(lab, lab.fact('healed'))).toContain(
    'Why was etcd-1 still the leader after the repair?',
  );
});

describe.each(['etcd', 'paper', 'etcd timers'] as const)('random faults with %s rules', (rules) => {
  const SEEDS = Number(process.env['ELECTION_SEEDS'] ?? 1);
  const cases = ['every', 'votes', 'membership', 'returning-member'].flatMap((mix, at) =>
    Array.from({ length: SEEDS }, (_, round) => [mix, 10 * round + at + 1] as const),
  );

  it.each(cases)(
    'have true stories that skip no term: %s, seed %i',
    FULL_RUN_ONLY,
    async (name, seed) => {
      const mix = assertDefined(FAULT_MIXES[name], name);
      // Requests dominate the cost, and a few are enough to leave logs behind.
      const { lab, witness, endsAt } = randomRun(
        seed,
        { ...mix, pauseMs: 1000 },
        8 * SECOND,
        RULES[rules],
      );
      await lab.pass(endsAt);
      let previous = 0;
      const wins = lab.items.filter(({ fact }) => fact.type === 'became-leader');
      for (const won of wins) {
        const [live = []] = await checkedStories(lab, witness, won, won === wins.at(-1));
        const failed = witness
          .core('became-candidate')
          .map(({ event }) => event.term)
          .filter((term) => term > previous && term < (won.term ?? 0));
        const told = live.flatMap((fact) => (fact.type === 'campaigns-failed' ? fact.terms : []));
        expect(new Set(told)).toEqual(new Set(failed));
        previous = won.term ?? 0;
      }
    },
  );
});
