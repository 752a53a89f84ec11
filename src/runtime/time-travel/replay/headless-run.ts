/**
 * Replays a run in this thread with no UI, from a checkpoint or from the start, optionally with
 * extra commands. Used for what-if queries. It never affects displayed or stored state.
 */

import type { InspectResult } from '#etcd/server/contract/inspection.ts';
import type { ReplayEnvironment } from '#runtime/time-travel/replay/replica.ts';
import type { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { InspectQuery } from '#etcd/server/contract/step.ts';
import { simTime } from '#base/brand.ts';
import { restoreCheckpoint } from '#sim/simulator/checkpoint.ts';
import type { Condition } from '#sim/conditions/condition.ts';
import { InProcessHost, type MemberMachine } from '#sim/hosts/in-process-host.ts';
import { runNextStep } from '#sim/hosts/player.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import { Simulator, type SubmitResult } from '#sim/simulator/simulator.ts';
import type { MemoryDisk } from '#etcd/wal/memory-disk.ts';
import { fromSerializable } from '#base/serializable.ts';
import { inspect } from '#etcd/server/member/inspect.ts';
import { recoverStopped } from '#etcd/server/member/recover-stopped.ts';
import type { DataStatus } from '#protocol/branch-comparison.ts';
import { databaseIn, isLoaded } from '#sim/state/sim-member.ts';

export interface MemberReader {
  readonly data: DataStatus;
  /** Returns undefined unless the data is readable. */
  readonly read: <Query extends Extract<InspectQuery, { type: 'log' | 'entries' | 'keys' }>>(
    question: Query,
  ) => InspectResult<Query>;
}

/** Wall time to run before yielding, in µs. */
const TURN_MICROS = 40_000;

export interface HeadlessRunSetup {
  readonly environment: ReplayEnvironment;
  /** Excludes the commands after the fork. */
  readonly spec: RunSpec;
  /** Checkpoints of the same branch. */
  readonly past: CheckpointCache;
  readonly isStale?: () => boolean;
}

/** Mutable. Owned by its creator. */
export class HeadlessRun {
  readonly sim: Simulator;
  readonly #host: InProcessHost<MemberMachine, MemoryDisk>;
  readonly #setup: HeadlessRunSetup;

  /**
   * Starts from the latest checkpoint at or before `at` (virtual µs).
   * @throws DecodeError
   */
  constructor(at: number, setup: HeadlessRunSetup) {
    const { environment, spec, past } = setup;
    this.#setup = setup;
    this.#host = new InProcessHost(environment.memberKind);
    const simSetup = { spec, programs: environment.programs };
    const base = past.nearest(at);
    this.sim =
      base === undefined
        ? Simulator.begin(simSetup)
        : restoreCheckpoint(simSetup, base.checkpoint, this.#host);
  }

  /** Time of the next step, if any. */
  get nextAt(): number | undefined {
    return this.sim.nextStepAt();
  }

  runNextStep(): void {
    runNextStep(this.sim, this.#host);
  }

  /**
   * Runs all steps up to and including `at`.
   * @returns false if the request became stale
   */
  async playTo(at: number): Promise<boolean> {
    const reached = await this.#play(at, () => false);
    if (reached === 'stale') return false;
    if (at > this.sim.now) this.sim.advanceTo(simTime(at));
    return true;
  }

  /**
   * Runs until a condition holds, checking it now and after each step.
   * @param limit time limit in virtual µs
   * @returns whether it holds, or undefined if the request became stale
   */
  async advanceTo(condition: Condition, limit: number): Promise<boolean | undefined> {
    const end = await this.#play(limit, () => this.#holds(condition));
    if (end === 'held') return true;
    if (end === 'stale') return undefined;
    if (limit > this.sim.now) this.sim.advanceTo(simTime(limit));
    return false;
  }

  #holds(condition: Condition): boolean {
    condition.played(undefined);
    for (;;) {
      const look = condition.look(this.sim);
      if (look.type === 'value') return look.holds;
      for (const question of look.questions)
        condition.answer(question, this.ask(question.actor, question.inspection));
    }
  }

  async #play(limit: number, isDone: () => boolean): Promise<'held' | 'limit' | 'stale'> {
    const { environment, isStale } = this.#setup;
    if (isDone()) return 'held';
    let turn = environment.now();
    for (let next = this.nextAt; next !== undefined && next <= limit; next = this.nextAt) {
      this.runNextStep();
      if (isDone()) return 'held';
      if (environment.now() - turn <= TURN_MICROS) continue;
      await new Promise<void>((resolve) => environment.after(0, resolve));
      if (isStale?.() === true) return 'stale';
      turn = environment.now();
    }
    return 'limit';
  }

  /** Submits a command, discarding the run's later commands. */
  submit(command: SimCommand): SubmitResult {
    return this.sim.submit(command);
  }

  /** Reads a member's data, from its disk if it is stopped or still starting. */
  readerOf(actor: number): MemberReader {
    const slot = this.sim.core.slots[actor - 1];
    if (slot?.info === undefined) return { data: 'empty', read: () => undefined };
    if (isLoaded(slot)) return { data: 'readable', read: (question) => this.ask(actor, question) };
    const info = { ...slot.info, ...databaseIn(slot) };
    const server = recoverStopped(slot.config, info, this.#host.disk(actor));
    if (typeof server === 'string') return { data: server, read: () => undefined };
    return { data: 'readable', read: (question) => fromSerializable(inspect(server, question)) };
  }

  /** Queries a member. Returns undefined if it is not running. */
  ask<Query extends InspectQuery>(actor: number, question: Query): InspectResult<Query> {
    const life = this.sim.core.slots[actor - 1]?.life;
    return life === 'up' || life === 'frozen' ? this.#host.inspect(actor, question) : undefined;
  }
}
