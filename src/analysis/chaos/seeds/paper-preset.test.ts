import { expect, it } from 'vitest';

import { FAULT_MIXES } from '#analysis/chaos/fault-plans/mix.ts';
import { runChaos } from '#analysis/chaos/run.ts';
import { mixOfSeed, seedPlan } from '#analysis/chaos/seed-plan.ts';
import { formatViolation } from '#analysis/checker/report/violation.ts';
import { assertDefined } from '#base/assert.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import type { RunOptions } from '#sim/run/options.ts';

const PAPER = { preset: 'paper', preVote: false, checkQuorum: false } as const;
const MEMBERSHIP = assertDefined(FAULT_MIXES['membership'], 'the membership mix');

function expectSafe(seed: number, options: Partial<RunOptions>): void {
  const plan = seedPlan(seed, 5, 30_000_000, seed % 5 === 0 ? MEMBERSHIP : mixOfSeed(seed));
  const result = runChaos(
    { ...plan, options: { ...plan.options, ...PAPER, ...options } },
    createEtcdHost(),
  );
  expect(result.violations.map((violation) => formatViolation(violation))).toEqual([]);
  expect(result.acknowledged).toBeGreaterThan(0);
}

it.each([3, 4, 5, 6])('the paper preset stays safe with seed %d', FULL_RUN_ONLY, (seed) =>
  expectSafe(seed, {}),
);

it.each([7, 10])('rejecting stale terms stays safe with seed %d', FULL_RUN_ONLY, (seed) =>
  expectSafe(seed, { rejectStaleTerms: true }),
);

it.each([8, 15])('the paper’s election rules stay safe with seed %d', FULL_RUN_ONLY, (seed) =>
  expectSafe(seed, { rejectStaleTerms: true, paperElections: true }),
);
