/** The conditions that all measurements share, and how a measurement becomes a test. */

import { fact } from '#analysis/build-raft/rules/fact.ts';
import type { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import { Clients } from '#analysis/build-raft/suite/clients.ts';
import { HealthyGroup } from '#analysis/build-raft/suite/progress/healthy-group.ts';
import { stalledElection } from '#analysis/build-raft/suite/progress/stalled-election.ts';
import type { RaftTest } from '#analysis/build-raft/suite/raft-test.ts';
import { assertDefined } from '#base/assert.ts';
import type { Prng } from '#base/prng.ts';
import { amount, BUDGETS, TIME_LIMIT_MS, type Measure } from '#protocol/build-raft/efficiency.ts';
import type { RunEvent } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

export const DELAY_MS = 5;
const STABLE_MS = 5000;

export interface Measurement {
  readonly value: number;
  /** Returns the result, followed by where it came from. Called only for a value over budget. */
  explain(result: { readonly value: string; readonly budget: string }): readonly Fact[];
}

/** Returns undefined if the run ended, or the situation could not be set up. Neither is a pass. */
export type Benchmark = (bench: Bench) => Measurement | undefined;

export class Bench {
  readonly simulation: Simulation;
  readonly random: Prng;
  readonly onMissedGoal: () => void;
  readonly cluster: Cluster;
  readonly #group: HealthyGroup;

  constructor(simulation: Simulation, random: Prng, onMissedGoal: () => void) {
    this.simulation = simulation;
    this.random = random;
    this.onMissedGoal = onMissedGoal;
    this.cluster = simulation.cluster;
    this.#group = new HealthyGroup(simulation, this.cluster.ids);
    simulation.network.fixedDelayMs = DELAY_MS;
  }

  get lastEvent(): RunEvent {
    return assertDefined(this.cluster.events.at(-1), 'last event');
  }

  /** Returns the events that occur during the work. */
  record(work: () => unknown): RunEvent[] {
    const start = this.cluster.events.length;
    work();
    return this.cluster.events.slice(start);
  }

  /** Waits until all members have followed one leader for `ms`, or else ends the run. */
  stableLeader(ms = STABLE_MS): Member | undefined {
    const { simulation, cluster } = this;
    const group = this.#group;
    const end = simulation.now + TIME_LIMIT_MS;
    const hasLeader = (): boolean => group.leadership() !== undefined;
    while (simulation.now < end && simulation.run(end - simulation.now, hasLeader)) {
      const leadership = assertDefined(group.leadership(), 'leadership');
      if (!simulation.run(ms, () => !group.keeps(leadership)) && !cluster.hasEnded)
        return cluster.member(leadership.leader);
    }
    if (!cluster.hasEnded) this.fail(stalledElection(group, TIME_LIMIT_MS / 1000).facts);
    return undefined;
  }

  /**
   * Puts the values at once, each from its own client into its own key. Ends the run unless all of
   * them succeed. Clients skip crashed members, so that their own timeouts are not measured.
   */
  put(values: readonly string[], first?: Member, members = this.cluster.members): void {
    const running = members.filter(({ isUp }) => isUp).map(({ id }) => id);
    const clients = new Clients(this.simulation, running);
    const ids = values.map((value, index) => {
      const client = `c${index + 1}`;
      clients.submit(client, { type: 'put', key: `k${index + 1}`, value }, first?.id);
      return client;
    });
    const findBusy = (): string | undefined => ids.find((id) => clients.isBusy(id));
    clients.run(TIME_LIMIT_MS, () => findBusy() === undefined);
    const client = findBusy();
    if (client !== undefined)
      this.fail([fact('put-stalled', this.lastEvent, { client, seconds: TIME_LIMIT_MS / 1000 })]);
  }

  /** Does nothing if the run has already ended. */
  fail(facts: readonly Fact[]): void {
    const members = this.cluster.ids.filter((id) =>
      facts.some(({ values }) => values['member'] === id),
    );
    this.cluster.report({ rule: 'efficiency', facts, members, indexes: [] });
  }
}

export const measured = (id: string, measure: Measure, benchmark: Benchmark): RaftTest => ({
  id,
  step: 7,
  seeds: 1,
  sizes: [3],
  measure,
  play(simulation, random, onMissedGoal, onMeasured) {
    const bench = new Bench(simulation, random, onMissedGoal);
    const measurement = benchmark(bench);
    if (measurement === undefined || bench.cluster.hasEnded) return undefined;
    const [value, budget] = [Math.round(measurement.value), BUDGETS[measure]];
    onMeasured(value);
    if (value > budget)
      bench.fail(measurement.explain({ value: amount(value), budget: amount(budget) }));
    return undefined;
  },
});
