import { describe, expect, it } from 'vitest';

import { blocksOf, runSeeds } from '#analysis/chaos/testing/many-seeds.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';

describe('5 members stay safe under kills, freezes, partitions, membership changes, leadership transfers, snapshots and writes (up to 60 virtual seconds per seed; paper §5, figure 3)', () => {
  it.each(blocksOf(1, 40))('seeds %d to %d', { ...FULL_RUN_ONLY, timeout: 900_000 }, (from, to) => {
    const { violations, acknowledged, transfers, installs } = runSeeds(5, from, to);
    expect(violations).toEqual([]);
    expect(acknowledged).toBeGreaterThan(50 * (to - from + 1));
    expect(transfers).toBeGreaterThan(0);
    expect(installs).toBeGreaterThan(0);
  });
});
