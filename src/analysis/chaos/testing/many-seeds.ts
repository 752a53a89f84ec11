/** Runs many seeds at one cluster size. This defines "safe" for the test suite. */

import { runChaos, type ChaosResult } from '#analysis/chaos/run.ts';
import { DEFAULT_MIX, FAULT_MIXES, type FaultMix } from '#analysis/chaos/fault-plans/mix.ts';
import { seedPlan } from '#analysis/chaos/seed-plan.ts';
import { formatViolation } from '#analysis/checker/report/violation.ts';
import { IS_SAMPLED } from '#base/testing/sampling.ts';
import type { TraceSink } from '#sim/state/trace-log.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';

const MICROS = 60_000_000;

export interface SeedsResult {
  /** Each includes the command that reproduces it. */
  readonly violations: readonly string[];
  /** Counts showing that the runs did real work. See `ChaosResult`. */
  readonly acknowledged: number;
  readonly changes: number;
  readonly transfers: number;
  readonly joins: number;
  readonly installs: number;
}

/** Every fifth seed is calm enough for the cluster to accept membership changes. */
const mixOf = (seed: number): FaultMix =>
  seed % 5 === 0 ? (FAULT_MIXES['membership'] ?? DEFAULT_MIX) : DEFAULT_MIX;

/** Cache shared by the test files in a worker, some of which use the same run. */
const results = new Map<string, ChaosResult>();

/** Runs a seed. Reuses a cached result unless the trace is needed. */
function runSeed(nodes: number, seed: number, mix: FaultMix, sink?: TraceSink): ChaosResult {
  const plan = seedPlan(seed, nodes, MICROS, mix);
  if (sink !== undefined) return runChaos({ ...plan, sink }, createEtcdHost());
  const key = JSON.stringify([nodes, seed, mix]);
  const result = results.get(key) ?? runChaos(plan, createEtcdHost());
  results.set(key, result);
  return result;
}

/**
 * Runs the seeds from `from` to `to`, inclusive.
 * @param fixed overrides each seed's own mix
 */
export function runSeeds(
  nodes: number,
  from: number,
  to: number,
  fixed?: FaultMix,
  sink?: TraceSink,
): SeedsResult {
  const violations: string[] = [];
  let acknowledged = 0;
  let changes = 0;
  let transfers = 0;
  let joins = 0;
  let installs = 0;
  for (let seed = from; seed <= to; seed++) {
    const mix = fixed ?? mixOf(seed);
    const result = runSeed(nodes, seed, mix, sink);
    acknowledged += result.acknowledged;
    changes += result.changes;
    transfers += result.transfers;
    joins += result.joins;
    installs += result.installs;
    for (const v of result.violations)
      violations.push(
        `${formatViolation(v)}\n  npm run chaos -- --seeds ${seed}..${seed} --nodes ${nodes} --for 60s --mix ${mix.name}`,
      );
  }
  return { violations, acknowledged, changes, transfers, joins, installs };
}

type SeedRange = readonly [from: number, to: number];

/**
 * Splits a seed range into blocks of twenty, one per test.
 * @param sample the only block of a sampled run. It needs a leadership transfer and a snapshot.
 */
export function blocksOf(from: number, to: number, sample?: SeedRange): readonly SeedRange[] {
  if (IS_SAMPLED && sample !== undefined) return [sample];
  return Array.from({ length: Math.ceil((to - from + 1) / 20) }, (_, i) => [
    from + 20 * i,
    Math.min(to, from + 20 * i + 19),
  ]);
}
