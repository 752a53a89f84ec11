import { expect, it } from 'vitest';

import { FAULT_MIXES, DEFAULT_MIX } from '#analysis/chaos/fault-plans/mix.ts';
import { runSeeds } from '#analysis/chaos/testing/many-seeds.ts';

it.each([3, 5])(
  '%d members stay safe through voter and learner changes, leadership transfers and crashes (paper §6)',
  { timeout: 900_000 },
  (nodes) => {
    const { violations, changes, joins, transfers } = runSeeds(
      nodes,
      1,
      10,
      FAULT_MIXES['membership'] ?? DEFAULT_MIX,
    );
    expect(violations).toEqual([]);
    expect(changes).toBeGreaterThan(10);
    expect(joins).toBeGreaterThan(3);
    expect(transfers).toBeGreaterThan(5);
  },
);
