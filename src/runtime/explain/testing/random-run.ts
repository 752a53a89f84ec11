/**
 * A run with random faults, executed as the page would, with an independent record of everything
 * that happens.
 */

import { runChaos } from '#analysis/chaos/run.ts';
import type { FaultMix } from '#analysis/chaos/fault-plans/mix.ts';
import { seedPlan } from '#analysis/chaos/seed-plan.ts';
import { createPrng } from '#base/prng.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import { Witness } from '#runtime/explain/testing/witness.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import type { RunOptions } from '#sim/run/options.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';

export interface RandomRun {
  readonly lab: LiveRunFixture;
  readonly witness: Witness;
  /** Cached verdicts for claims about earlier times. */
  readonly verdicts: Map<string, boolean | Promise<boolean>>;
  /** Virtual µs. */
  readonly endsAt: number;
}

/**
 * Generates the commands of a run with random faults, and records its trace.
 * @param micros virtual time to run with faults
 * @param options replaces some of the seed's options
 */
export function randomSpec(
  seed: number,
  mix: FaultMix,
  micros: number,
  options: Partial<RunOptions> = {},
): Pick<RandomRun, 'witness' | 'endsAt'> & { readonly spec: RunSpec } {
  const random = createPrng(seed, 'why/run');
  const witness = new Witness();
  const plan = seedPlan(seed, [3, 5, 3, 4][random.nextBelow(4)] ?? 3, micros, mix, []);
  // Requests dominate the cost, but most queries are about faults, so clients pause longer in most
  // runs.
  const rest = [1, 4, 4][random.nextBelow(3)] ?? 1;
  const traffic = plan.traffic && { ...plan.traffic, pauseMs: plan.traffic.pauseMs * rest };
  const sink = { block: (bytes: Uint8Array): void => witness.take(bytes) };
  const { spec, endedAt } = runChaos(
    {
      ...plan,
      options: { ...plan.options, ...options },
      mix: { ...mix, pauseMs: mix.pauseMs * rest },
      traffic,
      sink,
    },
    createEtcdHost(),
  );
  return { spec, witness, endsAt: endedAt };
}

/** @param micros virtual time to run with faults */
export function randomRun(
  seed: number,
  mix: FaultMix,
  micros: number,
  options: Partial<RunOptions> = {},
): RandomRun {
  const { spec, witness, endsAt } = randomSpec(seed, mix, micros, options);
  const lab = new LiveRunFixture(spec.seed, spec.options, spec.commands);
  lab.onStep = (run) => witness.look(run.played, run.sim.core);
  return { lab, witness, endsAt, verdicts: new Map() };
}
