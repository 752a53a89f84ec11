/**
 * Checks that explanations are true at any time in any run. Issues every kind of query and verifies
 * each claim independently against the run (testing/claims.ts). Also checks the timeline and the
 * headline.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { FAULT_MIXES, type FaultMix } from '#analysis/chaos/fault-plans/mix.ts';
import { createPrng } from '#base/prng.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import {
  findFalseClaims,
  Tally,
  type QuerySampling,
} from '#runtime/explain/testing/find-false-claims.ts';
import { REASON_KINDS } from '#runtime/explain/testing/claims.ts';
import { randomRun } from '#runtime/explain/testing/random-run.ts';
import type { WhyFact, WhyQuestion } from '#protocol/explain/why.ts';

/** Virtual µs to run with faults. */
const MICROS = 6_000_000;
/**
 * Simulating a run costs more than querying it, as does each past time that an explanation needs.
 */
const HOW: QuerySampling = { present: 120, past: 30, share: 0.1, replayed: 0.1 };

/** One seed per fault mix. Of those tried, these produce the most kinds of reasons. */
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
  'repair',
  'link',
  'key',
  'lease',
  'watch',
  'term',
];
/** Reasons that these runs produce rarely or never. Every other kind must occur. */
const RARE_REASONS: ReadonlySet<string> = new Set<WhyFact['type']>([
  'answer-on-the-way',
  'backs-up',
  'chosen-by-user',
  'committed-after-heal',
  'compacted',
  'conflict',
  'dropped-by-user',
  'obstacle',
  'held-by-network',
  'inbox-full',
  'fault-forgotten',
  'link-setting',
  'loading',
  'needs-snapshot',
  'never-committed',
  'no-quorum-check',
  'not-applied',
  'older-term',
  'own-term-rule',
  'server-refused',
  'stream-needs-leader',
  'waits-to-apply',
  'watch-from',
  // Only the user's own requests have these, so faults.test.ts covers them.
  'local-read',
  'no-timeout',
  // election-win.test.ts covers this.
  'timers-aligned',
  // removed-member.test.tsx covers this.
  'removed',
]);

async function expectTrueClaims(
  seed: number,
  name: string,
  micros: number,
  tally: Tally,
  changes: Partial<FaultMix> = {},
): Promise<void> {
  const mix = FAULT_MIXES[name];
  if (mix === undefined) throw new Error(`no mix ${name}`);
  const run = randomRun(seed, { ...mix, ...changes }, micros);
  expect(
    await findFalseClaims(run, createPrng(seed, 'why/instants'), HOW, tally),
    `seed ${seed}, ${name}`,
  ).toEqual([]);
}

it(
  'gives only true explanations at thousands of present and past times',
  FULL_RUN_ONLY,
  async () => {
    const tally = new Tally();
    for (const mix of Object.keys(FAULT_MIXES))
      await expectTrueClaims(SEEDS[mix] ?? 1, mix, MICROS, tally);
    // None of those runs fills a disk.
    await expectTrueClaims(1, 'default', MICROS / 2, tally, { full: 100 });
    expect(tally.present + tally.past).toBeGreaterThanOrEqual(2000);
    expect(tally.past).toBeGreaterThanOrEqual(400);
    expect(QUESTIONS.filter((kind) => (tally.questions.get(kind) ?? 0) < 20)).toEqual([]);
    expect(
      REASON_KINDS.filter((kind) => !tally.claims.has(kind) && !RARE_REASONS.has(kind)),
    ).toEqual([]);
  },
);

// `npm run fuzz` uses this test to cover other seeds.
it('gives only true explanations for any seed and fault mix', FULL_RUN_ONLY, () =>
  fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 1_000_000_000 }),
      fc.constantFrom(...Object.keys(FAULT_MIXES)),
      (seed, mix) => expectTrueClaims(seed, mix, MICROS / 2, new Tally()),
    ),
    { numRuns: 1, endOnFailure: true },
  ),
);
