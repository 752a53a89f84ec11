import { describe, expect, it } from 'vitest';
import { branchLanes } from '#web/features/timeline/drawing/branch-lanes.ts';

describe('branchLanes', () => {
  const lanes = branchLanes(
    { heads: [10_000_000, 6_000_000], forkedAt: 4_000_000, parting: 4_100_000 },
    500,
  );

  it('uses one time scale, with the longer branch spanning the full width', () => {
    expect(lanes.lanes.map(({ to }) => to)).toEqual([488, 294.4]);
    expect(lanes.common.x).toBeCloseTo(4 + 0.4 * 484);
  });

  it('never places the divergence before the fork', () => {
    expect(lanes.parting).toBeGreaterThanOrEqual(lanes.common.x);
    expect(
      branchLanes({ heads: [1, 1], forkedAt: 5, parting: undefined }, 100).common.x,
    ).toBeLessThanOrEqual(100);
  });
});
