/**
 * Runs one seed as the test suite does. This defines "safe" for it. Unlike the `chaos` command,
 * the suite rotates through every release, and runs a third of the seeds with the tiny thresholds.
 */

import type { Coverage } from '#analysis/chaos/coverage.ts';
import type { FaultMix } from '#analysis/chaos/fault-plans/mix.ts';
import { runChaos, type ChaosPlan, type ChaosResult } from '#analysis/chaos/run.ts';
import { seedPlan } from '#analysis/chaos/seed-plan.ts';
import { maintenanceClient } from '#analysis/chaos/testing/maintenance-client.ts';
import { replayWithRestores } from '#analysis/chaos/testing/restoring-replay.ts';
import { formatViolation } from '#analysis/checker/report/violation.ts';
import { elementAt } from '#base/assert.ts';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import { PROFILES } from '#base/etcd-version.ts';
import { TINY_THRESHOLDS, withThresholds } from '#base/testing/tiny-thresholds.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';

export interface SuiteSeed {
  readonly seed: number;
  readonly nodes: number;
  readonly mix: FaultMix;
  /** Duration of fault injection, in virtual time. */
  readonly seconds: number;
}

export interface SeedOutcome {
  /** Undefined if the run threw an error. */
  readonly result: ChaosResult | undefined;
  /** Each includes the command that reproduces it. */
  readonly failures: readonly string[];
}

// Other options depend on `seed % 3`, so these rotations shift to meet them in every combination.
export const usesTinyThresholds = (seed: number): boolean =>
  (seed + Math.floor(seed / 3)) % 3 === 1;
const profileOfSeed = (seed: number) =>
  elementAt(PROFILES, (seed + Math.floor(seed / 9)) % PROFILES.length);

function reproduction({ seed, nodes, mix, seconds }: SuiteSeed): string {
  const flags = `--nodes ${nodes} --mix ${mix.name}`;
  return usesTinyThresholds(seed)
    ? `node tools/testing/chaos-seeds.ts --from ${seed} --seeds 1 ${flags} --seconds ${seconds}`
    : `npm run chaos -- --seeds ${seed}..${seed} ${flags} --for ${seconds}s --profile ${profileOfSeed(seed)}`;
}

function runPlain(plan: ChaosPlan): SeedOutcome {
  const result = runChaos(plan, createEtcdHost());
  return { result, failures: result.violations.map((violation) => formatViolation(violation)) };
}

function runAndReplay(plan: ChaosPlan, coverage: Coverage | undefined): SeedOutcome {
  const { result, failures } = runPlain(plan);
  if (result === undefined || failures.length > 0) return { result, failures };
  const { hash, restores } = replayWithRestores(plan, result);
  coverage?.add('replay', 'restore', restores.length);
  for (const busy of restores.flat()) coverage?.add('restored while', busy);
  const mismatch = `the trace changes when checkpoints are restored: ${hash}, not ${result.hash}`;
  return { result, failures: hash === result.hash ? [] : [mismatch] };
}

/** @param coverage receives the trace, and counts the groups `profile` and `restored while` */
export function runSuiteSeed(run: SuiteSeed, coverage?: Coverage): SeedOutcome {
  const { seed, nodes, mix, seconds } = run;
  const plan = {
    ...seedPlan(seed, nodes, seconds * MICROS_PER_SECOND, mix, [], profileOfSeed(seed)),
    ...(coverage === undefined ? {} : { sink: coverage }),
  };
  coverage?.add('profile', plan.options.profile);
  const explain = (failure: string): string => `${failure}\n  ${reproduction(run)}`;
  try {
    const { result, failures } = usesTinyThresholds(seed)
      ? withThresholds(TINY_THRESHOLDS, () =>
          runAndReplay({ ...plan, extraClients: { maintenance: maintenanceClient } }, coverage),
        )
      : runPlain(plan);
    return { result, failures: failures.map(explain) };
  } catch (error) {
    const stack = error instanceof Error ? error.stack : undefined;
    return { result: undefined, failures: [explain(stack ?? String(error))] };
  }
}
