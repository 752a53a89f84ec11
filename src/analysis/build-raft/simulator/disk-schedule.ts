/** Decides when background writes complete, and which of them survive a crash. */

import type { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import type { Network } from '#analysis/build-raft/simulator/network.ts';
import type { Prng } from '#base/prng.ts';

export interface DiskSpeed {
  /** The chance that a member's writes complete right after a call, before any other event. */
  readonly instantChance: number;
  readonly maxDelayMs: number;
}

export const HEALTHY_DISK: DiskSpeed = { instantChance: 0, maxDelayMs: 10 };
/** Makes a solution that waits for its writes answer as promptly as one that calls `persist`. */
export const INSTANT_DISK: DiskSpeed = { instantChance: 1, maxDelayMs: 10 };
export const STALLED_DISK: DiskSpeed = { instantChance: 0, maxDelayMs: Infinity };

export class DiskSchedule {
  private readonly cluster: Cluster;
  private readonly network: Network;
  private readonly random: Prng;
  readonly #speeds = new Map<string, DiskSpeed>();
  /** The time at which each write completes, unless it has to wait for an earlier one. */
  readonly #due = new WeakMap<object, number>();

  constructor(cluster: Cluster, network: Network, random: Prng) {
    this.cluster = cluster;
    this.network = network;
    this.random = random;
  }

  /** The member's unfinished writes start over at the new speed. */
  setSpeed(now: number, member: string, speed: DiskSpeed): void {
    this.#speeds.set(member, speed);
    for (const write of this.cluster.disk(member).writes) this.#due.delete(write);
    this.schedule(now, member);
  }

  /** Chooses the times of a member's new writes. */
  schedule(now: number, member: string): void {
    const { writes } = this.cluster.disk(member);
    const firstNew = writes.findLastIndex((write) => this.#due.has(write)) + 1;
    for (const write of writes.slice(firstNew)) this.#due.set(write, now + this.#drawDelay(member));
  }

  /** Returns the time at which a member's oldest write completes. */
  nextCompletion(member: string): number {
    const oldest = this.cluster.disk(member).writes[0];
    return (oldest && this.#due.get(oldest)) ?? Infinity;
  }

  drawIsInstant(member: string): boolean {
    if (this.#isMeasuring()) return false;
    return this.random.nextFloat() < this.#speed(member).instantChance;
  }

  /** Returns the event that started the last write to survive a crash. Often, none survives. */
  drawSurvivor(member: string): number | undefined {
    const { writes } = this.cluster.disk(member);
    if (writes.length === 0) return undefined;
    return writes[this.random.nextBelow(2 * writes.length)]?.startedBy;
  }

  #drawDelay(member: string): number {
    if (this.#isMeasuring()) return 1;
    return 1 + (this.#speed(member).maxDelayMs - 1) * (1 - this.random.nextFloat());
  }

  /** Step 7 fixes all delays, so that its measures do not depend on luck. */
  #isMeasuring(): boolean {
    return this.network.fixedDelayMs !== undefined;
  }

  #speed(member: string): DiskSpeed {
    return this.#speeds.get(member) ?? HEALTHY_DISK;
  }
}
