/** Holds every message between members, so that a scenario decides which ones arrive, and when. */

import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Packet } from '#analysis/build-raft/simulator/network.ts';
import type { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import type { Dice } from '#analysis/build-raft/suite/dice.ts';
import { runClocks } from '#analysis/build-raft/suite/director/run-clocks.ts';
import { isSaved, versionOf } from '#analysis/build-raft/suite/public-state.ts';
import type { PersistentState } from '#protocol/build-raft/handler.ts';

/** A set of one-way links. */
export type Route = (link: Pick<Packet, 'from' | 'to'>) => boolean;
export type Goal = () => boolean;

const never: Goal = () => false;

export const everywhere: Route = () => true;

export const oneWay =
  (senders: readonly Member[], receivers: readonly Member[]): Route =>
  ({ from, to }) =>
    senders.some(({ id }) => id === from) && receivers.some(({ id }) => id === to);

export function bothWays(member: Member, peers: readonly Member[]): Route {
  const [out, back] = [oneWay([member], peers), oneWay(peers, [member])];
  return (link) => out(link) || back(link);
}

/**
 * Members that answer every message never fall silent. These limits end such an exchange long
 * before a member, whose clock is stopped, could reach the `resource-limit` on messages.
 */
const DELIVERIES_PER_EXCHANGE = 300;
const DELIVERIES_PER_RUN = 2000;
/** The longest tick, and the most ticks per exchange, for a solution that sends from a timer. */
const TICK_MS = 110;
const TICKS_PER_EXCHANGE = 8;
const GROUP_COMMIT_MS = 25;

const hasChanged = (before: PersistentState, after: PersistentState): boolean =>
  versionOf(before) !== versionOf(after) || before.snapshot?.index !== after.snapshot?.index;

export class HeldLinks {
  private readonly simulation: Simulation;
  private readonly dice: Dice;
  /** Whether `deliver` repeats each message that changes the receiver's persistent state. */
  isEchoing = false;
  /** Whether `deliver` completes a background write once nothing else can reach its goal. */
  hurriesDisks = false;
  /** Follows each message of `deliver`. */
  onDelivered: ((packet: Packet) => void) | undefined;
  /** The messages that have been delivered or set aside. Any of them may still arrive. */
  readonly past: Packet[] = [];
  #deliveries = 0;
  /** Members whose answers may be waiting for a tick. Undefined once one has answered at once. */
  #silent: Set<string> | undefined = new Set();

  constructor(simulation: Simulation, dice: Dice) {
    this.simulation = simulation;
    this.dice = dice;
    const { ids } = simulation.cluster;
    for (const from of ids)
      for (const to of ids) simulation.network.setLink(from, to, { mode: 'held' });
  }

  get isExhausted(): boolean {
    return this.simulation.cluster.hasEnded || this.#deliveries >= DELIVERIES_PER_RUN;
  }

  /** Marks the past so far, for `replay`. */
  get bookmark(): number {
    return this.past.length;
  }

  /**
   * Delivers a route's messages in order, including those sent meanwhile, until the goal holds.
   * @returns whether the goal was reached
   */
  deliver(route: Route, goal: Goal = never, limit = DELIVERIES_PER_EXCHANGE): boolean {
    const { cluster, network } = this.simulation;
    let [count, ticks] = [0, 0];
    while (count < limit && !this.isExhausted && !goal()) {
      const packet = network.held.find(route);
      if (packet === undefined) {
        if (ticks++ < TICKS_PER_EXCHANGE && this.#tick(route)) continue;
        if (!this.hurriesDisks || goal === never || !this.#completeWrite(route)) break;
        count++;
        continue;
      }
      count++;
      const receiver = cluster.member(packet.to);
      const before = receiver.state.persistent;
      this.deliverOne(packet);
      if (this.isEchoing && hasChanged(before, receiver.state.persistent)) this.#hand(packet);
      this.onDelivered?.(packet);
    }
    return goal();
  }

  /** Delivers a waiting or a past message. */
  deliverOne(packet: Packet): void {
    const { held } = this.simulation.network;
    const position = held.indexOf(packet);
    if (position >= 0) this.past.push(...held.splice(position, 1));
    this.#hand(packet);
  }

  /** Delivers a copy of a route's latest waiting message, ahead of the earlier ones. */
  overtake(route: Route): void {
    const packet = this.simulation.network.held.findLast(route);
    if (packet !== undefined) this.#hand(packet);
  }

  /** Takes the waiting messages off a route. They are lost unless they are replayed. */
  setAside(route: Route = everywhere): void {
    const { network } = this.simulation;
    this.#tick(route);
    this.past.push(...network.held.filter(route));
    network.held = network.held.filter((packet) => !route(packet));
  }

  /** Delivers up to `limit` of a route's past messages, late or again, in random order. */
  replay(route: Route, limit = 12, before = this.bookmark, since = 0): void {
    const packets = this.past.slice(since, before).filter(route);
    for (const packet of this.dice.shuffle(packets).slice(0, limit)) this.#hand(packet);
  }

  /** Delivers the latest past message of a route again. */
  repeat(route: Route, before = this.bookmark): void {
    const packet = this.past.slice(0, before).findLast(route);
    if (packet !== undefined) this.#hand(packet);
  }

  /** Fires the next timer of each silent sender on a route. Returns false if there is none. */
  #tick(route: Route): boolean {
    const { ids, members, events } = this.simulation.cluster;
    const senders = members.filter(
      ({ id: from }) => this.#silent?.has(from) === true && ids.some((to) => route({ from, to })),
    );
    for (const sender of senders) {
      const before = events.length;
      this.#silent?.delete(sender.id);
      runClocks(this.simulation, [sender], TICK_MS, () => events.length > before);
    }
    return senders.length > 0;
  }

  /** Completes one write of a sender on a route. Returns false if there is none. */
  #completeWrite(route: Route): boolean {
    const { cluster } = this.simulation;
    const member = cluster.ids.find(
      (from) =>
        cluster.disk(from).writes.length > 0 && cluster.ids.some((to) => route({ from, to })),
    );
    return (
      member !== undefined && this.simulation.perform({ type: 'persisted', member }) !== undefined
    );
  }

  /** Gives a member that saves from a timer (group commit) time to start a write. */
  #awaitWrite(id: string): void {
    const { cluster } = this.simulation;
    if (!cluster.manualDisk) return;
    const [member, disk] = [cluster.member(id), cluster.disk(id)];
    const hasStarted = (): boolean => disk.writes.length > 0 || isSaved(member, disk);
    if (!hasStarted()) runClocks(this.simulation, [member], GROUP_COMMIT_MS, hasStarted);
  }

  #hand({ to, delivery }: Packet): void {
    if (this.isExhausted) return;
    this.#deliveries++;
    this.simulation.run(1);
    const waiting = this.simulation.network.held.length;
    this.simulation.perform(delivery);
    if (this.simulation.network.held.length === waiting) this.#awaitWrite(to);
    if (this.simulation.network.held.length > waiting) this.#silent = undefined;
    else this.#silent?.add(to);
  }
}
