/** Runs many seeds at one cluster size. */

import type { Coverage } from '#analysis/chaos/coverage.ts';
import { DEFAULT_MIX, FAULT_MIXES, type FaultMix } from '#analysis/chaos/fault-plans/mix.ts';
import {
  runSuiteSeed,
  usesTinyThresholds,
  type SeedOutcome,
} from '#analysis/chaos/testing/suite-seed.ts';

const SECONDS = 60;
/** With its replay and its invariant checks, a run this short costs as much as a normal one. */
const TINY_SECONDS = 10;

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
const outcomes = new Map<string, SeedOutcome>();

/** Runs a seed. Reuses a cached outcome unless the trace is needed. */
function runSeed(nodes: number, seed: number, mix: FaultMix, coverage?: Coverage): SeedOutcome {
  const run = { seed, nodes, mix, seconds: usesTinyThresholds(seed) ? TINY_SECONDS : SECONDS };
  if (coverage !== undefined) return runSuiteSeed(run, coverage);
  const key = JSON.stringify(run);
  const outcome = outcomes.get(key) ?? runSuiteSeed(run);
  outcomes.set(key, outcome);
  return outcome;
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
  coverage?: Coverage,
): SeedsResult {
  const violations: string[] = [];
  let acknowledged = 0;
  let changes = 0;
  let transfers = 0;
  let joins = 0;
  let installs = 0;
  for (let seed = from; seed <= to; seed++) {
    const mix = fixed ?? mixOf(seed);
    const { result, failures } = runSeed(nodes, seed, mix, coverage);
    violations.push(...failures);
    if (result === undefined) continue;
    acknowledged += result.acknowledged;
    changes += result.changes;
    transfers += result.transfers;
    joins += result.joins;
    installs += result.installs;
  }
  return { violations, acknowledged, changes, transfers, joins, installs };
}
