/** The guarantees of the paper's Figure 3. `tools/testing/chaos-seeds.ts` searches more seeds. */
import { expect, it } from 'vitest';

import { EVERY_FAULT } from '#analysis/chaos/fault-plans/mix.ts';
import { runSeeds } from '#analysis/chaos/testing/many-seeds.ts';
import { IS_SAMPLED } from '#base/testing/sampling.ts';

const COMMON = { faults: 'kills, freezes, partitions and membership changes', mix: undefined };
const EVERY = { faults: 'all machine, disk, link, clock and client faults', mix: EVERY_FAULT };

/** Three members get every fault in coverage.test.ts. */
const SEARCHES = [
  { nodes: 3, ...COMMON, from: 1, to: 10 },
  { nodes: 5, ...COMMON, from: 1, to: 10 },
  { nodes: 5, ...EVERY, from: 1, to: 10 },
];
/** Seed 111 uses the tiny thresholds, and is restored in every busy state. */
const SAMPLES = [
  { nodes: 3, ...COMMON, from: 111, to: 111 },
  { nodes: 5, ...EVERY, from: 2, to: 2 },
];

it.each(IS_SAMPLED ? SAMPLES : SEARCHES)(
  '$nodes members stay safe under $faults, with seeds $from to $to',
  ({ nodes, mix, from, to }) => {
    const { violations, acknowledged, transfers, installs } = runSeeds(nodes, from, to, mix);
    expect(violations).toEqual([]);
    expect(acknowledged).toBeGreaterThan(50 * (to - from + 1));
    expect(transfers).toBeGreaterThan(0);
    expect(installs).toBeGreaterThan(0);
  },
);
