/**
 * Cluster options for chaos runs. They are derived from the seed, so the seed alone identifies a
 * run.
 */

import type { BrokenRule } from '#base/broken-rule.ts';
import { millis } from '#base/brand.ts';
import { releaseOf } from '#base/etcd-version.ts';
import { createPrng } from '#base/prng.ts';
import { V2_EVERY } from '#analysis/chaos/traffic-plan.ts';
import { defaultRunOptions, type RunOptions } from '#sim/run/options.ts';
import { NEWEST_LEVEL } from '#base/compatibility-level.ts';

/**
 * Heartbeat interval and election timeout pairs (ms), varied as in etcd's robustness tests.
 * Timeouts are whole multiples of the heartbeat, and the defaults are the most frequent.
 */
const TIMINGS: readonly (readonly [number, number])[] = [
  [100, 1000],
  [29, 290],
  [100, 1000],
  [101, 505],
  [100, 1000],
  [100, 2000],
];
/** Pairs of entries between snapshots and entries retained after one for lagging followers. */
const SNAPSHOTS: readonly (readonly [number, number])[] = [
  [50, 10],
  [100, 100],
  [1000, 5000],
];

/**
 * Returns the cluster options for a seed. Every third seed snapshots often, so that lagging
 * followers need snapshots. Every fourth uses asynchronous storage writes, and every sixth enables
 * the v2 API. Profiles alternate unless one is given.
 */
export function chaosOptions(
  seed: number,
  nodes: number,
  broken: readonly BrokenRule[],
  profile?: RunOptions['profile'],
): RunOptions {
  const base = defaultRunOptions(profile ?? (seed % 2 === 0 ? '3.5' : '3.4.23'));
  const snapshots = seed % 3 === 0 ? { snapshotCount: 50, snapshotCatchUpEntries: 10 } : {};
  return {
    ...base,
    ...snapshots,
    compatibilityLevel: NEWEST_LEVEL,
    nodes,
    broken,
    storage: seed % 4 === 0 ? 'async' : 'sync',
    enableV2: seed % V2_EVERY === 0 && releaseOf(base.profile).hasV2,
  };
}

/**
 * Extends `chaosOptions` with the settings that etcd's robustness tests vary: heartbeat interval,
 * election timeout and snapshot count. Used by the all-faults mix.
 */
export function variedOptions(
  seed: number,
  nodes: number,
  broken: readonly BrokenRule[],
  profile?: RunOptions['profile'],
): RunOptions {
  const random = createPrng(seed, 'chaos/options');
  const [heartbeat, election] = TIMINGS[random.nextBelow(TIMINGS.length)] ?? [100, 1000];
  const [snapshotCount, snapshotCatchUpEntries] = SNAPSHOTS[random.nextBelow(SNAPSHOTS.length)] ?? [
    50, 10,
  ];
  return {
    ...chaosOptions(seed, nodes, broken, profile),
    heartbeatMicros: millis(heartbeat),
    electionMicros: millis(election),
    snapshotCount,
    snapshotCatchUpEntries,
  };
}
