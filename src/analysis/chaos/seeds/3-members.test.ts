import { describe, expect, it } from 'vitest';

import { blocksOf, runSeeds } from '#analysis/chaos/testing/many-seeds.ts';

describe('3 members stay safe under kills, freezes, partitions, membership changes, leadership transfers, snapshots and writes (up to 60 virtual seconds per seed; paper §5, figure 3)', () => {
  // The sampled seed uses the tiny thresholds, and is restored in every busy state.
  it.each(blocksOf(1, 40, [111, 111]))('seeds %d to %d', { timeout: 900_000 }, (from, to) => {
    const { violations, acknowledged, transfers, installs } = runSeeds(3, from, to);
    expect(violations).toEqual([]);
    expect(acknowledged).toBeGreaterThan(50 * (to - from + 1));
    expect(transfers).toBeGreaterThan(0);
    expect(installs).toBeGreaterThan(0);
  });
});
