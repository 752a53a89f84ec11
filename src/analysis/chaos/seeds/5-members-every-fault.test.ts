import { describe, expect, it } from 'vitest';

import { EVERY_FAULT } from '#analysis/chaos/fault-plans/mix.ts';
import { blocksOf, runSeeds } from '#analysis/chaos/testing/many-seeds.ts';

describe('5 members stay safe under all machine, disk, link, clock and client faults (up to 60 virtual seconds per seed; paper §5, figure 3)', () => {
  it.each(blocksOf(1, 40, [2, 2]))('seeds %d to %d', { timeout: 900_000 }, (from, to) => {
    const { violations, acknowledged, transfers, installs } = runSeeds(5, from, to, EVERY_FAULT);
    expect(violations).toEqual([]);
    expect(acknowledged).toBeGreaterThan(50 * (to - from + 1));
    expect(transfers).toBeGreaterThan(0);
    expect(installs).toBeGreaterThan(0);
  });
});
