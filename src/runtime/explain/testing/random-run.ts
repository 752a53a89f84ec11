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
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';

export interface RandomRun {
  readonly lab: LiveRunFixture;
  readonly witness: Witness;
  /** Cached verdicts for claims about earlier times. */
  readonly verdicts: Map<string, boolean | Promise<boolean>>;
  /** Virtual µs. */
  readonly endsAt: number;
}

/** @param micros virtual time to run with faults */
export function randomRun(seed: number, mix: FaultMix, micros: number): RandomRun {
  const random = createPrng(seed, 'why/run');
  const witness = new Witness();
  const plan = seedPlan(seed, [3, 5, 3, 4][random.nextBelow(4)] ?? 3, micros, mix, []);
  // Requests dominate the cost, but most queries are about faults, so clients pause longer in most
  // runs.
  const rest = [1, 4, 4][random.nextBelow(3)] ?? 1;
  const traffic = plan.traffic && { ...plan.traffic, pauseMs: plan.traffic.pauseMs * rest };
  const sink = { block: (bytes: Uint8Array): void => witness.take(bytes) };
  const { spec, endedAt } = runChaos(
    { ...plan, mix: { ...mix, pauseMs: mix.pauseMs * rest }, traffic, sink },
    createEtcdHost(),
  );
  const lab = new LiveRunFixture(spec.seed, spec.options, spec.commands);
  lab.onStep = (run) => witness.look(run.played, run.sim.core);
  return { lab, witness, endsAt: endedAt, verdicts: new Map() };
}
