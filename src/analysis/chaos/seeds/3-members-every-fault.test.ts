import { describe, expect, it } from 'vitest';

import { EVERY_FAULT } from '#analysis/chaos/fault-plans/mix.ts';
import { blocksOf, runSeeds } from '#analysis/chaos/testing/many-seeds.ts';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';

// Seeds 1 to 16 run in coverage.test.ts.
describe('3 members stay safe under all machine, disk, link, clock and client faults (up to 60 virtual seconds per seed; paper §5, figure 3)', () => {
  it.each(blocksOf(17, 56))(
    'seeds %d to %d',
    { ...FULL_RUN_ONLY, timeout: 900_000 },
    (from, to) => {
      const { violations, acknowledged, transfers, installs } = runSeeds(3, from, to, EVERY_FAULT);
      expect(violations).toEqual([]);
      expect(acknowledged).toBeGreaterThan(50 * (to - from + 1));
      expect(transfers).toBeGreaterThan(0);
      expect(installs).toBeGreaterThan(0);
    },
  );
});
