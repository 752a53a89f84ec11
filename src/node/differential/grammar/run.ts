/**
 * Sends requests from the whole API to a simulated cluster, with all checkers on. The cluster is
 * correct, so any violation is a bug in a checker or in the engine.
 */

import { elementAt } from '#base/assert.ts';
import { millis } from '#base/brand.ts';
import { NEWEST_LEVEL } from '#base/compatibility-level.ts';
import { PROFILES, type EtcdVersion } from '#base/etcd-version.ts';
import { SERVER_RULES } from '#etcd/api/releases/rules.ts';
import { authSetup } from '#node/differential/generate-auth.ts';
import {
  CheckedCluster,
  type CheckedRun,
  type Tamper,
} from '#node/differential/grammar/cluster.ts';
import {
  DATA_LOSS_FAULTS,
  drawFault,
  RECOVERABLE_FAULTS,
  REPAIRS,
} from '#node/differential/grammar/faults.ts';
import {
  LARGE_VALUE_BYTES,
  largeRequests,
  nextRequests,
  type Workload,
} from '#node/differential/grammar/requests.ts';
import type { DifferentialOperation } from '#node/differential/operation.ts';
import { RandomSource } from '#node/differential/random-source.ts';
import { defaultRunOptions, type RunOptions } from '#sim/run/options.ts';

const ROUNDS = 100;
const FAULT_SHARE = 0.15;
const REPAIR_SHARE = 0.15;
const SKIP_SHARE = 0.02;
const DATA_LOSS_ROUND = 80;

export interface GrammarPlan extends Workload {
  readonly seed: number;
  readonly profile: EtcdVersion;
  readonly hasFaults: boolean;
  /** Whether the last fault destroys a member's data. The cluster is not healed afterward. */
  readonly losesData: boolean;
  /** The longest time between two requests, if there are faults. */
  readonly skipMillisMax: number;
  readonly hasLargeValues: boolean;
  readonly compactsAutomatically: boolean;
}

/** Any eight consecutive seeds cover every release with and without faults. */
export function grammarPlan(seed: number): GrammarPlan {
  const profile = elementAt(PROFILES, Math.floor(seed / 2) % PROFILES.length);
  return {
    seed,
    profile,
    hasFaults: seed % 2 === 1,
    losesData: seed % 22 === 7,
    skipMillisMax: seed % 34 === 17 ? 600_000 : 15_000,
    hasAuth: seed % 5 === 0,
    hasLocks: seed % 7 === 0,
    hasLargeValues: seed % 59 === 24,
    compactsAutomatically: seed % 13 === 0,
    refusesNegativeWatches: SERVER_RULES[profile].refusesNegativeWatches,
  };
}

const optionsOf = (plan: GrammarPlan): RunOptions => ({
  ...defaultRunOptions(plan.profile),
  compatibilityLevel: NEWEST_LEVEL,
  snapshotCount: 50,
  snapshotCatchUpEntries: 10,
  ...(plan.hasLargeValues && { maxRequestBytes: LARGE_VALUE_BYTES + 1000 }),
  settings: {
    watchProgressNotifyMicros: millis(1000),
    ...(plan.compactsAutomatically && {
      autoCompaction: { mode: 'periodic', retentionMicros: millis(1000) },
    }),
  },
});

export function runGrammar(plan: GrammarPlan, tamper?: Tamper): CheckedRun {
  const d = new RandomSource(plan.seed, 'grammar');
  // A separate source, so that this choice does not affect the requests.
  const streams = new RandomSource(plan.seed, 'grammar/streams');
  const routing = {
    usesGateway: () => d.chance(0.1),
    opensWatchStream: () => d.chance(0.1),
    streamsRange: () => SERVER_RULES[plan.profile].hasRangeStream && streams.chance(0.5),
  };
  const cluster = new CheckedCluster(plan.seed, optionsOf(plan), routing, tamper);
  const { sim, clients } = cluster;
  const sendInTurn = (operations: readonly DifferentialOperation[]): void => {
    for (const op of operations) {
      cluster.send([op]);
      cluster.pass(150);
    }
  };
  if (plan.hasAuth) sendInTurn(authSetup(d));
  const faults = new RandomSource(plan.seed, 'grammar/faults');
  const inject = (choices: readonly string[]): void => {
    // Lets the latest request put Raft messages in flight.
    cluster.pass(faults.below(6));
    sim.submit(drawFault(choices, sim, faults));
    cluster.pass(1);
  };
  for (let round = 0; round < ROUNDS; round++) {
    const client = elementAt(clients, d.below(clients.length));
    if (plan.hasLargeValues && round === ROUNDS / 2) sendInTurn(largeRequests());
    cluster.send(nextRequests(d, cluster.revision, plan), client);
    if (plan.losesData && round === DATA_LOSS_ROUND) inject(DATA_LOSS_FAULTS);
    if (plan.hasFaults && !(plan.losesData && round >= DATA_LOSS_ROUND)) {
      if (faults.chance(REPAIR_SHARE)) inject(REPAIRS);
      if (d.chance(FAULT_SHARE)) inject(RECOVERABLE_FAULTS);
      if (faults.chance(SKIP_SHARE)) cluster.pass(faults.below(plan.skipMillisMax));
    }
    cluster.pass(d.chance(0.04) ? 800 : d.of(0, 0, 1, 3, 10, 40));
  }
  return plan.losesData ? cluster.check('if-level') : cluster.finish();
}
