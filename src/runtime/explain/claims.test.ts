/**
 * Whatever is answered to "why", at any instant of any run, is so: questions of every kind are asked, and each claim is
 * held against the run by a check of its own (testing/claims.ts). Also what the tape and the headline say.
 */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { FAULT_MIXES } from '#analysis/chaos/fault-plans/mix.ts';
import { createPrng } from '#base/prng.ts';
import { liesIn, Tally, type Questioning } from '#runtime/explain/testing/ask-all.ts';
import { REASON_KINDS } from '#runtime/explain/testing/claims.ts';
import { randomRun } from '#runtime/explain/testing/random-run.ts';
import type { WhyFact, WhyQuestion } from '#protocol/explain/why.ts';

/** Virtual time under faults, µs. */
const MICROS = 6_000_000;
/** Playing a run costs more than questioning it, and so does each earlier instant that an answer needs. */
const HOW: Questioning = { present: 120, past: 30, share: 0.1, replayed: 0.1 };

/** A run of each mix of faults. Of the seeds that were tried, these bring about the most kinds of reason. */
const SEEDS: Readonly<Record<string, number>> = {
  every: 101,
  seldom: 79,
  points: 43,
  votes: 124,
  power: 65,
  membership: 86,
  'figure-8': 67,
  'double-vote': 28,
  'returning-member': 49,
  'isolated-leader': 110,
  'two-removals': 91,
  'learning-member': 12,
  'lagging-member': 73,
  'slow-reader': 94,
  restarts: 75,
  default: 40,
};

const QUESTIONS: readonly WhyQuestion['type'][] = [
  'booting',
  'no-leader',
  'leads',
  'member',
  'entry',
  'request',
  'message',
  'event',
  'link',
  'key',
  'lease',
  'watch',
  'term',
];
/** Reasons that these runs bring about a few times or never. Every other kind has to be met. */
const SELDOM: ReadonlySet<string> = new Set<WhyFact['type']>([
  'answer-on-the-way',
  'backs-up',
  'compacted',
  'conflict',
  'dropped-by-visitor',
  'endpoint-silent',
  'held-by-network',
  'inbox-full',
  'link-setting',
  'needs-snapshot',
  'never-committed',
  'not-applied',
  'older-term',
  'own-term-rule',
  'server-refused',
  'waits-to-apply',
  'watch-from',
]);

async function expectNoLies(
  seed: number,
  name: string,
  micros: number,
  tally: Tally,
): Promise<void> {
  const mix = FAULT_MIXES[name];
  if (mix === undefined) throw new Error(`no mix ${name}`);
  expect(
    await liesIn(randomRun(seed, mix, micros), createPrng(seed, 'why/instants'), HOW, tally),
    `seed ${seed}, ${name}`,
  ).toEqual([]);
}

it('is true, whatever is asked at thousands of instants of the present and the past', async () => {
  const tally = new Tally();
  for (const mix of Object.keys(FAULT_MIXES))
    await expectNoLies(SEEDS[mix] ?? 1, mix, MICROS, tally);
  expect(tally.present + tally.past).toBeGreaterThanOrEqual(2000);
  expect(tally.past).toBeGreaterThanOrEqual(400);
  expect(QUESTIONS.filter((kind) => (tally.questions.get(kind) ?? 0) < 20)).toEqual([]);
  expect(REASON_KINDS.filter((kind) => !tally.claims.has(kind) && !SELDOM.has(kind))).toEqual([]);
});

// With this one `npm run fuzz` comes to other seeds.
it('is true in a run of any seed and mix', () =>
  fc.assert(
    fc.asyncProperty(
      fc.integer({ min: 1, max: 1_000_000_000 }),
      fc.constantFrom(...Object.keys(FAULT_MIXES)),
      (seed, mix) => expectNoLies(seed, mix, MICROS / 2, new Tally()),
    ),
    { numRuns: 1, endOnFailure: true },
  ));
