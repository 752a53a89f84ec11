/** A test of the suite, and how one run of it is played. */

import { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import { checkLiveness } from '#analysis/build-raft/suite/liveness.ts';
import { assertDefined, elementAt } from '#base/assert.ts';
import { createPrng, type Prng } from '#base/prng.ts';
import type { Measure } from '#protocol/build-raft/efficiency.ts';
import type { Program } from '#protocol/build-raft/handler.ts';
import type { Step } from '#protocol/build-raft/run.ts';

export interface RaftTest {
  readonly id: string;
  readonly step: Step;
  /** The cluster sizes to choose from. */
  readonly sizes: readonly number[];
  /** The values of `ctx.maxLog` to choose from. By default, there is no limit. */
  readonly maxLogs?: readonly number[];
  /** Whether a check includes it only with the manual disk. */
  readonly needsManualDisk?: boolean;
  /** The default number of runs. */
  readonly seeds: number;
  /** If given, a run's seed selects one of these in place of `sizes`, `maxLogs` and `play`. */
  readonly variants?: readonly Variant[];
  /** The measure that a test of step 7 reports to `onMeasured`. */
  readonly measure?: Measure;
  /**
   * Injects faults and requests into a cluster that has just started. Only the rules give verdicts.
   * @param onMissedGoal reports that a directed scenario did not unfold as planned
   * @returns the group that must then make progress, or undefined to check safety only
   */
  play(
    simulation: Simulation,
    random: Prng,
    onMissedGoal: () => void,
    onMeasured: (value: number) => void,
  ): readonly string[] | undefined;
}

export type Variant = Pick<RaftTest, 'sizes' | 'maxLogs' | 'play'>;

/** Seeds 1, 2, 3, … go through the variants in order. */
export function variantOf(test: RaftTest, seed: number): Variant {
  const { variants = [test] } = test;
  return assertDefined(variants.at((seed % variants.length) - 1), 'variant');
}

export interface TestRun {
  /** Holds the actions, the events and the violation, if any. */
  readonly cluster: Cluster;
  /** The healthy group, and the number of actions before it became healthy. */
  readonly recovery: { readonly group: readonly string[]; readonly after: number } | undefined;
  /** No failure: it only measures how well a scenario steers. */
  readonly hasMissedGoal: boolean;
  readonly measured?: number | undefined;
}

export function runTest(
  program: Program,
  test: RaftTest,
  seed: number,
  manualDisk = program.manualDisk === true,
): TestRun {
  const random = createPrng(seed, test.id);
  const variant = variantOf(test, seed);
  const size = elementAt(variant.sizes, random.nextBelow(variant.sizes.length));
  const { maxLogs = test.maxLogs } = variant;
  const maxLog = maxLogs?.[random.nextBelow(maxLogs.length)];
  const cluster = new Cluster(program, { step: test.step, size, maxLog, manualDisk });
  const simulation = new Simulation(cluster, seed);
  for (const member of cluster.ids) simulation.perform({ type: 'start', member });
  let hasMissedGoal = false;
  let measured: number | undefined;
  const group = variant.play(
    simulation,
    random,
    () => void (hasMissedGoal = true),
    (value) => void (measured = value),
  );
  const recovery = group === undefined ? undefined : { group, after: cluster.actions.length };
  if (group !== undefined) checkLiveness(simulation, group);
  cluster.finish();
  return { cluster, recovery, hasMissedGoal, measured };
}
