/**
 * Runs one seeded cluster under random faults and writes with all checkers enabled, then checks
 * that the healed cluster recovers with every acknowledged write. Faults are recorded as simulator
 * commands, so the run can be replayed like any other.
 */

import { elementAt } from '#base/assert.ts';
import { endpointOf } from '#base/text/member-urls.ts';
import {
  hasConverged,
  healingCommands,
  RECOVERY_MICROS,
  SETTLE_MICROS,
} from '#analysis/chaos/recovery.ts';
import { RunChecks } from '#analysis/chaos/run-checks.ts';
import { pickFault, quietMicros, type FaultMix } from '#analysis/chaos/fault-plans/mix.ts';
import { removeCorruptedMember } from '#analysis/chaos/fault-plans/machines.ts';
import { startAdded } from '#analysis/chaos/fault-plans/membership.ts';
import type { GuidedPlan } from '#analysis/chaos/fault-plans/guided-faults.ts';
import { checkStores, type AcknowledgedPut } from '#analysis/chaos/durability.ts';
import { readerCommands, trafficCommands, type TrafficPlan } from '#analysis/chaos/traffic-plan.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';
import { simTime, MICROS_PER_SECOND, type NodeId, type SimTime } from '#base/brand.ts';
import { fromUtf8 } from '#base/bytes.ts';
import { createPrng } from '#base/prng.ts';
import { extended } from '#base/serializable.ts';
import type { ProgramRegistry } from '#terminal/program.ts';
import type { SyncNodeHost } from '#sim/state/member-host.ts';
import { runNextStep } from '#sim/hosts/player.ts';
import { LOAD_PROGRAMS } from '#sim/traffic/programs.ts';
import { memberConfigs, type RunOptions } from '#sim/run/options.ts';
import { newRunSpec, type RunSpec, type TimedCommand } from '#sim/commands/spec.ts';
import type { TraceSink } from '#sim/state/trace-log.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

export interface ChaosPlan {
  readonly seed: number;
  readonly options: RunOptions;
  readonly mix: FaultMix;
  /** Duration of fault injection, in virtual time. */
  readonly micros: number;
  /** Number of clients that write their own keys. */
  readonly writers: number;
  /** Traffic from the other clients, if any. */
  readonly traffic: TrafficPlan | undefined;
  /** Programs that run as additional clients. Each gets the members' endpoints as arguments. */
  readonly extraClients?: ProgramRegistry;
  /** Receives the trace. */
  readonly sink?: TraceSink;
  /** Makes decisions for taken-over members. Called before each step. */
  readonly person?: (sim: Simulator, host: SyncNodeHost) => void;
}

/** Counts of notable events in a run. */
export interface ChaosCounts {
  /** Acknowledged writes. */
  readonly acknowledged: number;
  /** Completed configuration changes. */
  readonly changes: number;
  /** Completed leadership transfers. */
  readonly transfers: number;
  /** Members that were added and started successfully. */
  readonly joins: number;
  /** Snapshots that followers installed from a leader. */
  readonly installs: number;
  /** Client requests whose responses were checked. */
  readonly operations: number;
}

export interface ChaosResult extends ChaosCounts {
  readonly violations: readonly Violation[];
  readonly spec: RunSpec;
  readonly hash: string;
  /** Virtual time at which all faults were healed, or Infinity if the run ended earlier. */
  readonly healedAt: number;
  /** Virtual time at the end. */
  readonly endedAt: SimTime;
}

/** Virtual time between attempts to remove a member with a corrupted log, in µs. */
const GIVE_UP_MICROS = 7_000_000;

/** The last observed end of a member's log. */
interface LogEnd {
  readonly incarnation: number;
  readonly lastIndex: number;
}

/** Returns the programs that a plan's run, or a replay of it, can start. */
export const programsOf = ({ extraClients }: ChaosPlan): ProgramRegistry => ({
  ...LOAD_PROGRAMS,
  ...extraClients,
});

/** Runs a plan to completion or until the first violation. */
export function runChaos(plan: ChaosPlan, host: SyncNodeHost): ChaosResult {
  return new ChaosRun(plan, host).run();
}

class ChaosRun {
  readonly #plan: ChaosPlan;
  readonly #host: SyncNodeHost;
  readonly #sim: Simulator;
  readonly #checks: RunChecks;
  readonly #more: Violation[] = [];
  readonly #acknowledged: AcknowledgedPut[] = [];
  readonly #logs = new Map<number, LogEnd>();
  /** IDs of members that joined after the start. */
  readonly #joined = new Set<NodeId>();
  #changes = 0;
  #transfers = 0;
  #installs = 0;
  #healedAt = Infinity;
  readonly #random: ReturnType<typeof createPrng>;

  constructor(plan: ChaosPlan, host: SyncNodeHost) {
    this.#plan = plan;
    this.#host = host;
    this.#random = createPrng(plan.seed, 'chaos/faults');
    const names = memberConfigs(plan.seed, plan.options).map(({ name }) => name);
    this.#checks = new RunChecks(names, host, plan.options.profile, plan.mix);
    const listener = extended(this.#checks.listener, {
      output: (_process: string, _stderr: boolean, data: Uint8Array) =>
        this.#parseOutput(fromUtf8(data)),
    });
    const sink = plan.sink === undefined ? {} : { sink: plan.sink };
    this.#sim = Simulator.begin({
      spec: newRunSpec(plan.seed, plan.options),
      programs: programsOf(plan),
      listener,
      ...sink,
    });
    this.#checks.attach(this.#sim);
  }

  run(): ChaosResult {
    this.#instant();
    this.#startWriters();
    const end = this.#sim.now + this.#plan.micros;
    const { plan } = this.#plan.mix;
    if (plan === undefined) this.#injectRandomFaults(end);
    else this.#follow(plan(this.#sim, this.#random), end);
    if (this.#isClean()) this.#recover();
    if (this.#isClean()) this.#more.push(...checkStores(this.#sim, this.#host, this.#acknowledged));
    // After a member-level violation, client-visible violations would only be consequences of it.
    if (this.#isClean()) this.#more.push(...this.#checks.checkClients());
    return {
      violations: this.#violations(),
      acknowledged: this.#acknowledged.length,
      changes: this.#changes,
      transfers: this.#transfers,
      joins: this.#joined.size,
      installs: this.#installs,
      operations: this.#checks.history().operations.length,
      spec: this.#sim.spec(),
      hash: this.#sim.traceHash().hash,
      healedAt: this.#healedAt,
      endedAt: this.#sim.now,
    };
  }

  #injectRandomFaults(end: number): void {
    const { mix } = this.#plan;
    while (this.#sim.now < end && this.#isClean()) {
      this.#playTo(Math.min(end, this.#sim.now + quietMicros(mix, this.#random)));
      if (!this.#isClean()) return;
      for (const command of pickFault(mix, this.#sim, this.#random)) this.#submit(command);
    }
  }

  #follow(steps: ReturnType<GuidedPlan>, end: number): void {
    for (
      let next = steps.next();
      next.done !== true && this.#sim.now < end && this.#isClean();
      next = steps.next()
    ) {
      for (const command of next.value.commands) this.#submit(command);
      const limit = Math.min(end, this.#sim.now + next.value.micros);
      while (!next.value.holds() && this.#sim.now < limit && this.#isClean())
        this.#playTo(Math.min(limit, this.#sim.nextStepAt() ?? limit));
    }
  }

  #violations(): readonly Violation[] {
    return [...this.#checks.violations, ...this.#more];
  }

  #isClean(): boolean {
    return this.#checks.isClean && this.#more.length === 0;
  }

  #parseOutput(text: string): void {
    if (text.startsWith('Leadership transferred')) this.#transfers++;
    if (/^Member +[0-9a-f]+ (?:added|removed|promoted)/.test(text)) this.#changes++;
    const ack = /^ack (\S+) (\d+)$/.exec(text.trim());
    if (ack !== null) this.#acknowledged.push({ key: elementAt(ack, 1), revision: Number(ack[2]) });
  }

  #startWriters(): void {
    const endpoints = this.#sim.core.slots.flatMap((s) => s.config.clientUrls).map(endpointOf);
    const { traffic, seed } = this.#plan;
    if (traffic !== undefined)
      for (const command of trafficCommands(traffic, endpoints, seed)) this.#submit(command);
    if (this.#plan.mix.hasReaders)
      for (const command of readerCommands(endpoints, seed)) this.#submit(command);
    for (let i = 0; i < this.#plan.writers; i++) {
      const own = [
        ...endpoints.slice(i % endpoints.length),
        ...endpoints.slice(0, i % endpoints.length),
      ];
      const argv = [
        'writer',
        '--endpoints',
        own.join(','),
        '--prefix',
        `w${i}-`,
        '--bytes',
        `${this.#plan.mix.valueBytes}`,
        '--pause-ms',
        `${this.#plan.mix.pauseMs}`,
        '--timeout-ms',
        '3000',
        '--report',
      ];
      this.#startClient(`writer${i}`, argv);
    }
    for (const name of Object.keys(this.#plan.extraClients ?? {}))
      this.#startClient(name, [name, ...endpoints]);
  }

  #startClient(name: string, argv: readonly string[]): void {
    this.#submit({
      type: 'start',
      process: name,
      client: name,
      argv,
      env: {},
      stdin: undefined,
      columns: 0,
    });
  }

  #submit(command: TimedCommand['command']): void {
    if (this.#sim.submit(command).type === 'ok') this.#instant();
  }

  #playTo(at: number): void {
    for (
      let next = this.#sim.nextStepAt();
      next !== undefined && next <= at && this.#isClean();
      next = this.#sim.nextStepAt()
    )
      this.#instant();
    if (this.#isClean()) this.#sim.advanceTo(simTime(at));
  }

  /** Runs one step and checks every member that took part. */
  #instant(): void {
    this.#plan.person?.(this.#sim, this.#host);
    const instant = runNextStep(this.#sim, this.#host);
    if (instant === undefined) return;
    this.#checks.look(this.#sim, instant);
    for (const { actor } of instant.work) {
      const slot = this.#sim.core.slots[actor - 1];
      if (slot?.life !== 'up' || slot.status === undefined) continue;
      this.#countInstall(actor, slot.incarnation, slot.status);
      if (slot.config.initialClusterState === 'existing') this.#joined.add(slot.status.id);
    }
  }

  /** Counts a snapshot install when the log starts past its previous end. */
  #countInstall(
    actor: number,
    incarnation: number,
    { firstIndex, lastIndex }: { readonly firstIndex: number; readonly lastIndex: number },
  ): void {
    const before = this.#logs.get(actor);
    if (before?.incarnation === incarnation && firstIndex > before.lastIndex + 1) this.#installs++;
    if (before?.incarnation !== incarnation || before.lastIndex !== lastIndex)
      this.#logs.set(actor, { incarnation, lastIndex });
  }

  /** Heals all faults, stops the writers, and waits for the members to converge. */
  #recover(): void {
    this.#healedAt = this.#sim.now;
    for (const command of healingCommands(this.#sim, this.#plan.options.walLatency))
      this.#submit(command);
    const limit = this.#sim.now + RECOVERY_MICROS;
    let giveUpAt = this.#sim.now + GIVE_UP_MICROS;
    while (this.#isClean() && this.#sim.now < limit) {
      this.#playTo(this.#sim.now + 100_000);
      // Start any members that were added earlier, or there may be no quorum.
      for (const command of startAdded(this.#sim)) this.#submit(command);
      if (this.#sim.now >= giveUpAt) {
        for (const command of removeCorruptedMember(this.#sim)) this.#submit(command);
        giveUpAt = this.#sim.now + GIVE_UP_MICROS;
      }
      if (!hasConverged(this.#sim, this.#checks.commitMax)) continue;
      // As in etcd, HashKV may include revisions that physical compaction has not yet removed.
      this.#playTo(this.#sim.now + SETTLE_MICROS);
      if (hasConverged(this.#sim, this.#checks.commitMax)) return;
    }
    if (this.#isClean())
      this.#more.push({
        property: 'liveness',
        members: this.#sim.core.slots.map((s) => s.name),
        index: 0,
        at: this.#sim.now,
        detail: `the cluster did not converge within ${RECOVERY_MICROS / MICROS_PER_SECOND} s after all faults were healed`,
      });
  }
}
