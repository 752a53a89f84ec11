/** Derives a chaos plan from a seed and the constants in this file. */

import { chaosOptions, variedOptions } from '#analysis/chaos/clusters.ts';
import type { ChaosPlan } from '#analysis/chaos/run.ts';
import {
  EVERY_FAULT,
  LATE_MESSAGES,
  POINTS_MIX,
  RARE_FAULTS,
  type FaultMix,
} from '#analysis/chaos/fault-plans/mix.ts';
import { trafficOf, variedTraffic } from '#analysis/chaos/traffic-plan.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import type { RunOptions } from '#sim/run/options.ts';

/** Number of clients that write their own keys. */
const WRITERS = 1;

/** Traffic that reaches the compaction crash points and is affected by the loss of a leader. */
const POINTS_TRAFFIC = { compactMs: 500, requireLeader: true } as const;

/**
 * Returns a seed's default fault mix: rare faults for one seed in four, crash points for one in
 * eight, late messages for one in eight, and all faults at random otherwise.
 */
export function mixOfSeed(seed: number): FaultMix {
  if (seed % 4 === 0) return RARE_FAULTS;
  if (seed % 8 === 6) return POINTS_MIX;
  // One odd and one even seed in 16, because the etcd version alternates.
  return seed % 16 === 2 || seed % 16 === 13 ? LATE_MESSAGES : EVERY_FAULT;
}

/** @param micros duration of fault injection, in virtual time */
export function seedPlan(
  seed: number,
  nodes: number,
  micros: number,
  mix: FaultMix,
  broken: readonly BrokenRule[] = [],
  profile?: RunOptions['profile'],
): ChaosPlan {
  const isPoints = mix.name === POINTS_MIX.name;
  const isSeldom = mix.name === RARE_FAULTS.name || isPoints;
  const isVaried = mix.name === EVERY_FAULT.name || isSeldom;
  const drawn = (isVaried ? variedOptions : chaosOptions)(seed, nodes, broken, profile);
  const options = isSeldom ? { ...drawn, snapshotCount: 50, snapshotCatchUpEntries: 10 } : drawn;
  const traffic = isVaried ? variedTraffic(seed) : trafficOf(seed);
  return {
    seed,
    options,
    mix,
    micros,
    writers: WRITERS,
    traffic: isPoints ? { ...traffic, ...POINTS_TRAFFIC } : traffic,
  };
}
