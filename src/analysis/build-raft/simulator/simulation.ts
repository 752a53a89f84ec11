/** Drives a cluster in virtual time: fires timers, carries messages and completes disk writes. */

import type { Choice } from '#analysis/build-raft/simulator/action.ts';
import type { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import { DiskSchedule, type DiskSpeed } from '#analysis/build-raft/simulator/disk-schedule.ts';
import { Network, packetsOf, type Packet } from '#analysis/build-raft/simulator/network.ts';
import { assertDefined } from '#base/assert.ts';
import { createPrng, type Prng } from '#base/prng.ts';
import type { HandlerRan, RunEvent } from '#protocol/build-raft/run.ts';

/** The writes that `onPersisted` may add to an instant completion. Such a chain need not end. */
const INSTANT_FOLLOW_UPS = 3;

/** A member's own clock, which may run fast, run slow or stop, and the timers set on it. */
class MemberClock {
  /** Expiry times by timer name, on this clock. */
  readonly deadlines = new Map<string, number>();
  #rate = 1;
  /** The simulation's time at the last change of rate, and this clock's reading then. */
  #since = { now: 0, local: 0 };

  read(now: number): number {
    return this.#since.local + (now - this.#since.now) * this.#rate;
  }

  setRate(now: number, rate: number): void {
    this.#since = { now, local: this.read(now) };
    this.#rate = rate;
  }

  /** Returns the timer that fires next, with its simulation time. */
  nextTimer(): { readonly name: string; readonly at: number } | undefined {
    if (this.#rate === 0) return undefined;
    let next: { name: string; at: number } | undefined;
    for (const [name, deadline] of this.deadlines) {
      const at = this.#since.now + (deadline - this.#since.local) / this.#rate;
      if (next === undefined || at < next.at) next = { name, at };
    }
    return next;
  }
}

export class Simulation {
  readonly cluster: Cluster;
  now: number;
  readonly network: Network;
  readonly #clocks = new Map<string, MemberClock>();
  readonly #disks: DiskSchedule;
  readonly #seeds: Prng;
  #lastId: number;

  /** The cluster may have a past. Its timers and writes start over, with no message in flight. */
  constructor(cluster: Cluster, seed: number) {
    this.cluster = cluster;
    this.now = cluster.events.at(-1)?.at ?? 0;
    this.#lastId = cluster.events.reduce((last, { id }) => Math.max(last, id), 0);
    this.network = new Network(createPrng(seed, 'network'));
    this.#seeds = createPrng(seed, 'handlers');
    this.#disks = new DiskSchedule(cluster, this.network, createPrng(seed, 'disks'));
    for (const { id, timers } of cluster.members) {
      const clock = new MemberClock();
      for (const [name, { ms }] of timers) clock.deadlines.set(name, this.now + ms);
      this.#clocks.set(id, clock);
      this.#disks.schedule(this.now, id);
    }
  }

  /** Sets the speed of a member's clock: 1 is accurate, and 0 stops it. */
  setClockRate(member: string, rate: number): void {
    this.#clock(member).setRate(this.now, rate);
  }

  setDiskSpeed(member: string, speed: DiskSpeed): void {
    this.#disks.setSpeed(this.now, member, speed);
  }

  /** Performs an action now, and schedules what follows from it. */
  perform(choice: Choice): RunEvent | undefined {
    const seed = this.#seeds.nextUint32();
    const decided =
      choice.type === 'crash'
        ? { keepsUpTo: this.#disks.drawSurvivor(choice.member), ...choice }
        : choice;
    const event = this.cluster.perform({ id: ++this.#lastId, at: this.now, seed, ...decided });
    if (event?.type === 'crash') this.#clock(event.member).deadlines.clear();
    if (event?.type === 'handler') {
      this.#schedule(event);
      this.#scheduleWrites(event);
    }
    return event;
  }

  /** Delivers the held packets that pass the test, now and in order. */
  release(test: (packet: Packet) => boolean): void {
    const released = this.network.held.filter(test);
    this.network.held = this.network.held.filter((packet) => !test(packet));
    for (const { delivery } of released) this.perform(delivery);
  }

  /**
   * Runs for `ms`, or until the run ends or the goal holds. The goal is tested after every event.
   * @returns whether the goal was reached
   */
  run(ms: number, goal: () => boolean = () => false): boolean {
    const end = this.now + ms;
    while (!this.cluster.hasEnded) {
      if (goal()) return true;
      if (!this.#advance(end)) break;
    }
    return false;
  }

  /** Performs the next action that is due by `end`. Returns false if there is none. */
  #advance(end: number): boolean {
    let at = this.network.nextArrival;
    let local: Choice | undefined;
    for (const [member, clock] of this.#clocks) {
      const savedAt = this.#disks.nextCompletion(member);
      if (savedAt < at) {
        at = savedAt;
        local = { type: 'persisted', member };
      }
      const next = clock.nextTimer();
      if (next === undefined || next.at >= at) continue;
      at = next.at;
      local = { type: 'timer', member, name: next.name };
    }
    this.now = Math.max(this.now, Math.min(at, end));
    if (at > end) return false;
    const choice = local ?? this.network.arrive()?.delivery;
    if (choice !== undefined) this.perform(choice);
    return true;
  }

  #clock(member: string): MemberClock {
    return assertDefined(this.#clocks.get(member), `clock of ${member}`);
  }

  #scheduleWrites({ member, event }: HandlerRan): void {
    const { writes } = this.cluster.disk(member);
    if (writes.length === 0) return;
    this.#disks.schedule(this.now, member);
    if (event.type === 'persisted' || !this.#disks.drawIsInstant(member)) return;
    for (let left = writes.length + INSTANT_FOLLOW_UPS; left > 0 && writes.length > 0; left--)
      this.perform({ type: 'persisted', member });
  }

  #schedule(call: HandlerRan): void {
    const clock = this.#clock(call.member);
    if (call.event.type === 'timer') clock.deadlines.delete(call.event.name);
    for (const effect of call.effects) {
      if (effect.type === 'setTimer')
        clock.deadlines.set(effect.name, clock.read(this.now) + effect.ms);
      else if (effect.type === 'cancelTimer') clock.deadlines.delete(effect.name);
    }
    for (const packet of packetsOf(call)) this.network.send(this.now, packet);
  }
}
