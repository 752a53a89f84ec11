/**
 * Steers any Raft implementation toward a situation. All clocks are stopped and all messages are
 * held, except as a move requires. Moves wait for goals over the public state, so they assume
 * nothing about timers, message types or batch sizes. A missed goal is recorded and is no failure.
 */

import { INSTANT_DISK } from '#analysis/build-raft/simulator/disk-schedule.ts';
import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import { runClocks } from '#analysis/build-raft/suite/director/run-clocks.ts';
import type { Dice } from '#analysis/build-raft/suite/dice.ts';
import {
  bothWays,
  HeldLinks,
  oneWay,
  type Goal,
} from '#analysis/build-raft/suite/director/held-links.ts';
import {
  ScriptedClients,
  type Ticket,
} from '#analysis/build-raft/suite/director/scripted-clients.ts';
import {
  commitIndexOf,
  entryTermOf,
  isLeader,
  isUpToDate,
  lastIndexOf,
  termOf,
} from '#analysis/build-raft/suite/public-state.ts';
import { elementAt } from '#base/assert.ts';
import { majorityOf } from '#base/majority.ts';
import type { Operation } from '#protocol/build-raft/handler.ts';

/** Twice the longest election timeout that the contract allows, with a margin. */
const LONGEST_SILENCE_MS = 4500;
/** Enough for a follower that collects its acknowledgments for a moment. */
const FLUSH_MS = 25;
const LONGEST_HEARTBEAT_MS = 300;
const ELECTION_ATTEMPTS = 6;
/** The linearizability search is exponential in the number of unfinished requests. */
const PENDING_MAX = 5;

export class Director {
  readonly simulation: Simulation;
  readonly dice: Dice;
  readonly links: HeldLinks;
  readonly clients: ScriptedClients;
  /** All members, in random order. */
  readonly members: readonly Member[];
  /** The number of other members that complete a quorum. */
  readonly votesNeeded: number;
  hasMissedGoal = false;
  /** The first time that a leader failed to repair a follower's log with nothing in its way. */
  stall: { readonly leader: Member; readonly follower: Member } | undefined;
  /** Disturbances that follow each election, replication and commit. */
  readonly interludes: (() => void)[] = [];
  /** The longest time that a member has taken to time out. */
  #timeoutMs = 0;

  constructor(simulation: Simulation, dice: Dice) {
    this.simulation = simulation;
    this.dice = dice;
    const { cluster, network } = simulation;
    this.members = dice.shuffle(cluster.members);
    this.votesNeeded = majorityOf(cluster.ids.length) - 1;
    for (const id of cluster.ids) {
      simulation.setClockRate(id, 0);
      simulation.setDiskSpeed(id, INSTANT_DISK);
    }
    network.keepOnly(() => false);
    this.links = new HeldLinks(simulation, dice);
    this.clients = new ScriptedClients(simulation);
  }

  member(position: number): Member {
    return elementAt(this.members, position);
  }

  except(...excluded: readonly Member[]): Member[] {
    return this.members.filter((member) => !excluded.includes(member));
  }

  /** Returns just enough voters for a quorum, in the order of `members`. */
  votersExcept(...excluded: readonly Member[]): Member[] {
    return this.except(...excluded).slice(0, this.votesNeeded);
  }

  /** Records whether a goal that the scenario depends on was reached. */
  expect(isReached: boolean): void {
    this.hasMissedGoal ||= !isReached;
  }

  /** Runs a member's clock until it sends something, typically a heartbeat or a vote request. */
  wake(member: Member): void {
    const { cluster, network, now } = this.simulation;
    const [waiting, term] = [network.held.length, termOf(member)];
    const hasActed = (): boolean =>
      isLeader(member) ? this.simulation.now > now + LONGEST_HEARTBEAT_MS : termOf(member) > term;
    // What it sends may be waiting for a write, which the next delivery will hurry.
    const isBlocked = (): boolean =>
      this.links.hurriesDisks && cluster.disk(member.id).writes.length > 0 && hasActed();
    const isDone = (): boolean => network.held.length > waiting || isBlocked();
    runClocks(this.simulation, [member], LONGEST_SILENCE_MS, isDone);
    this.#timeoutMs = Math.max(this.#timeoutMs, this.simulation.now - now);
  }

  /** Runs the members' clocks just long enough for work that they have put off. */
  flush(members: readonly Member[]): void {
    runClocks(this.simulation, members, FLUSH_MS);
  }

  /** Lets a member time out alone. A leader that checks for a quorum steps down. */
  isolate(member: Member): void {
    if (isLeader(member))
      runClocks(this.simulation, [member], LONGEST_SILENCE_MS, () => !isLeader(member));
    else this.wake(member);
    this.links.setAside(oneWay([member], this.members));
  }

  restart(members: readonly Member[]): void {
    for (const { id } of members) this.simulation.perform({ type: 'crash', member: id });
    this.simulation.run(1);
    for (const { id } of members) this.simulation.perform({ type: 'start', member: id });
  }

  /** Restarts members without their unfinished writes, if the step allows crashes. */
  loseWrites(members: readonly Member[]): void {
    if (this.simulation.cluster.step < 4) return;
    for (const { id } of members)
      this.simulation.perform({ type: 'crash', member: id, keepsUpTo: undefined });
    this.restart(members);
  }

  /** Makes a member a candidate in a new term, past any pre-vote. Its vote requests stay held. */
  campaign(candidate: Member, voters: readonly Member[] = this.except(candidate)): void {
    const term = termOf(candidate);
    const goal = (): boolean =>
      termOf(candidate) > term && candidate.state.volatile.role !== 'follower';
    for (let attempt = 0; attempt < 4 && !goal() && !isLeader(candidate); attempt++) {
      if (attempt === 1) this.#forgetLeader(voters);
      this.links.setAside(bothWays(candidate, this.members));
      this.#timeOut(candidate);
      this.links.deliver(bothWays(candidate, voters), goal);
    }
  }

  /** Makes a stale leader learn of a later term from one of the witnesses. */
  depose(leader: Member, witnesses: readonly Member[]): void {
    const informed = witnesses.filter((witness) => termOf(witness) > termOf(leader));
    const hasSteppedDown = (): boolean => !isLeader(leader);
    if (informed.length === 0 || hasSteppedDown()) return;
    this.links.setAside();
    this.converse(leader, informed, hasSteppedDown, 1);
    // Stale messages may go unanswered. Another leader speaks last, since it may change the log.
    for (const witness of informed.toSorted((a, b) => Number(isLeader(a)) - Number(isLeader(b)))) {
      if (hasSteppedDown()) return;
      this.wake(witness);
      this.links.deliver(oneWay([witness], [leader]), hasSteppedDown);
    }
  }

  /** Stops the instant the candidate becomes leader. Its first AppendEntries stay held. */
  tryToElect(candidate: Member, voters: readonly Member[]): boolean {
    const route = bothWays(candidate, voters);
    const goal = (): boolean =>
      isLeader(candidate) && voters.every((voter) => termOf(voter) <= termOf(candidate));
    const isEligible = this.isEligible(candidate, voters);
    let refusals = 0;
    if (!goal()) this.depose(candidate, voters);
    for (let attempt = 0; attempt < ELECTION_ATTEMPTS && !goal(); attempt++) {
      const newest = Math.max(...voters.map(termOf));
      const term = termOf(candidate);
      this.links.setAside();
      this.#timeOut(candidate);
      const isNewTerm = termOf(candidate) > newest;
      if (this.links.deliver(route, goal) || this.links.isExhausted) break;
      // The candidate was behind, and has now learned the current term.
      if (term < newest && termOf(candidate) >= newest) continue;
      const wasHeard = isNewTerm && voters.every((voter) => termOf(voter) >= termOf(candidate));
      if (!isEligible && (wasHeard || refusals > 0)) break;
      if (refusals++ === 0) this.#forgetLeader(voters);
    }
    const isElected = goal();
    this.#pause();
    return isElected;
  }

  elect(candidate: Member, voters: readonly Member[] = this.except(candidate)): void {
    this.expect(this.tryToElect(candidate, voters));
  }

  /** Returns whether the candidate's log is recent enough to win with these voters. */
  isEligible(candidate: Member, voters: readonly Member[] = this.except(candidate)): boolean {
    return voters.filter((voter) => isUpToDate(candidate, voter)).length >= this.votesNeeded;
  }

  /** Sends a write to a member. The messages that it causes stay held. */
  write(member: Member, operation = this.clients.nextWrite()): Ticket {
    const last = lastIndexOf(member);
    const ticket = this.clients.send(member, operation);
    // A leader may collect requests until its next timer.
    if (isLeader(member) && lastIndexOf(member) === last) this.wake(member);
    return ticket;
  }

  /** Sends writes to a leader that reaches no follower. */
  writeAlone(leader: Member, count: number): void {
    for (let i = 0; i < count; i++) this.write(leader);
    this.links.setAside(oneWay([leader], this.members));
  }

  /** Gives a leader an entry of its own term, unless it has one, such as a no-op. */
  ensureOwnEntry(leader: Member): void {
    if (entryTermOf(leader, lastIndexOf(leader)) !== termOf(leader)) this.writeAlone(leader, 1);
  }

  read(member: Member): Ticket {
    return this.clients.send(member, { type: 'get', key: 'x' });
  }

  /** Sends a new request, or repeats an unfinished one if there are too many of those. */
  request(member: Member, draw: () => Operation): void {
    const pending = this.clients.pending();
    if (this.simulation.cluster.step >= 5 && pending.length >= PENDING_MAX) {
      this.clients.deliver(this.dice.pick(pending), member);
      return;
    }
    const operation = draw();
    if (operation.type === 'get') this.clients.send(member, operation);
    else this.write(member, operation);
  }

  /** Lets a leader talk to some followers, with heartbeats as needed, until the goal holds. */
  converse(leader: Member, followers: readonly Member[], goal: Goal, heartbeats?: number): boolean {
    const route = bothWays(leader, followers);
    // The slowest solution moves one entry back, or forward, per heartbeat.
    const limit = heartbeats ?? 4 + 2 * lastIndexOf(leader);
    for (let heartbeat = 0; !this.links.deliver(route, goal); heartbeat++) {
      if (heartbeat >= limit || !isLeader(leader) || this.links.isExhausted) return false;
      if (heartbeat > 0) this.flush(followers);
      if (!this.links.deliver(route, goal)) this.wake(leader);
    }
    return true;
  }

  /** Stops for each follower the instant it has the entry. Its acknowledgment stays held. */
  replicate(leader: Member, followers: readonly Member[], index = lastIndexOf(leader)): void {
    const term = entryTermOf(leader, index);
    for (const follower of followers) {
      if (this.converse(leader, [follower], () => entryTermOf(follower, index) === term)) continue;
      this.hasMissedGoal = true;
      if (isLeader(leader)) this.stall ??= { leader, follower };
    }
    this.#pause();
  }

  /** Delivers the followers' waiting replies, and nothing that the leader sends in return. */
  acknowledge(leader: Member, followers: readonly Member[]): void {
    this.links.deliver(oneWay(followers, [leader]));
  }

  /** Stops the instant the leader has committed its log, before the followers learn of it. */
  commit(leader: Member, followers: readonly Member[] = this.except(leader)): void {
    const index = lastIndexOf(leader);
    this.replicate(leader, followers, index);
    this.expect(this.converse(leader, followers, () => commitIndexOf(leader) >= index, 3));
    this.#pause();
  }

  /** Brings the followers' logs and commit indexes up to the leader's. */
  catchUp(leader: Member, followers: readonly Member[] = this.except(leader)): void {
    const index = commitIndexOf(leader);
    this.replicate(leader, followers);
    const goal = (): boolean => followers.every((follower) => commitIndexOf(follower) >= index);
    this.expect(this.converse(leader, followers, goal, 3));
    this.apply([leader, ...followers]);
  }

  /** Gives members that apply their entries from a timer the time to do so. */
  apply(members: readonly Member[]): void {
    for (const member of members) {
      const hasApplied = (): boolean => member.state.volatile.lastApplied >= commitIndexOf(member);
      runClocks(this.simulation, [member], 4 * FLUSH_MS, hasApplied);
    }
  }

  /** Gives a leader the chance to answer a request with the help of some followers. */
  serve(leader: Member, followers: readonly Member[], ticket: Ticket): boolean {
    const isAnswered = (): boolean => !this.clients.pending().includes(ticket);
    for (let heartbeat = 0; heartbeat < 3; heartbeat++) {
      this.links.deliver(bothWays(leader, followers));
      if (isAnswered() || !isLeader(leader)) break;
      if (heartbeat > 0) this.flush(followers);
      this.wake(leader);
    }
    return isAnswered();
  }

  #pause(): void {
    for (const interlude of this.interludes) interlude();
  }

  /** Wakes a member for a new election. A candidate may first repeat its vote requests. */
  #timeOut(member: Member): void {
    const term = termOf(member);
    const wasCandidate = member.state.volatile.role === 'candidate';
    this.wake(member);
    if (!wasCandidate || termOf(member) > term) return;
    runClocks(this.simulation, [member], 1.5 * this.#timeoutMs, () => termOf(member) > term);
  }

  /** Lets voters time out in isolation, since they may refuse to vote while they know a leader. */
  #forgetLeader(voters: readonly Member[]): void {
    for (const voter of voters) {
      if (isLeader(voter))
        runClocks(this.simulation, [voter], 3 * this.#timeoutMs, () => !isLeader(voter));
      else this.wake(voter);
    }
    this.links.setAside(oneWay(voters, this.members));
  }
}
