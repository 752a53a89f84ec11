import { expect, it } from 'vitest';

import { FAULT_MIXES, DEFAULT_MIX } from '#analysis/chaos/fault-plans/mix.ts';
import { runSeeds } from '#analysis/chaos/testing/many-seeds.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';

const SEEDS = 5;

it.each([3, 5])(
  '%d members stay safe through voter and learner changes, leadership transfers and crashes (paper §6)',
  { ...FULL_RUN_ONLY, timeout: 900_000 },
  (nodes) => {
    const { violations, changes, joins, transfers } = runSeeds(
      nodes,
      1,
      SEEDS,
      FAULT_MIXES['membership'] ?? DEFAULT_MIX,
    );
    expect(violations).toEqual([]);
    expect(changes).toBeGreaterThan(SEEDS);
    expect(joins).toBeGreaterThan(SEEDS * 0.3);
    expect(transfers).toBeGreaterThan(SEEDS / 2);
  },
);
