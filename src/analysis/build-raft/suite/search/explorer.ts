/** The moves of the schedule search in one run. Most of them choose their targets by coverage. */

import type { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import { INSTANT_DISK, STALLED_DISK } from '#analysis/build-raft/simulator/disk-schedule.ts';
import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Packet } from '#analysis/build-raft/simulator/network.ts';
import type { Dice } from '#analysis/build-raft/suite/dice.ts';
import type { Director } from '#analysis/build-raft/suite/director/director.ts';
import { bothWays, oneWay } from '#analysis/build-raft/suite/director/held-links.ts';
import {
  entryTermOf,
  isLeader,
  isUpToDate,
  lastIndexOf,
  snapshotIndexOf,
  termOf,
} from '#analysis/build-raft/suite/public-state.ts';
import {
  ofArrival,
  ofLogs,
  ofMember,
  situationOf,
  type Coverage,
} from '#analysis/build-raft/suite/search/coverage.ts';
import { setDisks } from '#analysis/build-raft/suite/steps/disk.ts';
import { elementAt } from '#base/assert.ts';
import type { Operation } from '#protocol/build-raft/handler.ts';

/**
 * The odds of each random choice. They are rough weights that let both outcomes occur in a short
 * search. Changing one changes every run, so check the result with `npm run raft-detection`.
 */
const ODDS = {
  // Elections
  restartOldLeader: 0.15,
  skipTerm: 0.7,
  rivalCampaigns: 0.4,
  reorderMembers: 0.5,
  // Replication
  deliverAcknowledgment: 0.7,
  loseMessagesBeforeCommit: 0.8,
  announceCommit: 0.5,
  deliverAllConsequences: 0.15,
  // Clients. Most requests share one key, so that their order matters.
  useMainKey: 0.8,
  putInsteadOfAppend: 0.3,
  emptyMainValue: 0.1,
  emptyOtherValue: 0.6,
  loseReply: 0.15,
  repeatOnlyPending: 0.5,
  // The target of a move. Otherwise, coverage chooses a member.
  timerOnLeader: 0.6,
  writeOnLeader: 0.8,
  readOnLeader: 0.5,
};

export class Explorer {
  readonly director: Director;
  private readonly coverage: Coverage;
  readonly #dice: Dice;
  readonly #cluster: Cluster;
  /** As in PCT, the members at the end fall far behind, until the order changes. */
  #priorities: readonly Member[];
  #isInterrupting = false;

  constructor(director: Director, coverage: Coverage) {
    this.director = director;
    this.coverage = coverage;
    this.#dice = director.dice;
    this.#cluster = director.simulation.cluster;
    this.#priorities = director.members;
  }

  get leader(): Member | undefined {
    return this.director.members.filter(isLeader).toSorted((a, b) => termOf(b) - termOf(a))[0];
  }

  /**
   * Elects a member with a bare majority, preferably one whose log differs in a new way.
   * @param favorites the members to choose from, if any of them can win
   */
  changeLeader(favorites: readonly Member[] = []): void {
    const { director, leader: last } = this;
    const { members, votesNeeded } = director;
    if (last !== undefined && this.#cluster.step >= 4 && this.#dice.chance(ODDS.restartOldLeader))
      director.restart([last]);
    const eligible = members.filter((one) => one !== this.leader && director.isEligible(one));
    const preferred = eligible.filter((one) => favorites.includes(one));
    const candidates = preferred.length > 0 ? preferred : eligible;
    const candidate = this.coverage.choose(this.#dice.shuffle(candidates), ({ state }) =>
      situationOf(
        ...members.map((other) => ofLogs(state.persistent, other)).toSorted((a, b) => a - b),
      ),
    );
    if (candidate === undefined) return;
    const others = this.#dice.shuffle(director.except(candidate));
    const voters = others.filter((one) => isUpToDate(candidate, one));
    const quorum = voters.slice(0, votesNeeded);
    // A term without a leader leaves a gap in the logs, and vote requests that arrive too late.
    if (!isLeader(candidate) && this.#dice.chance(ODDS.skipTerm)) this.#skipTerm(candidate, quorum);
    // A member that enters the term by its own campaign takes a different path through the code.
    for (const rival of director.except(candidate, ...quorum))
      if (this.#dice.chance(ODDS.rivalCampaigns)) director.campaign(rival, quorum);
    director.tryToElect(candidate, quorum);
    if (this.#dice.chance(ODDS.reorderMembers)) this.#priorities = this.#dice.shuffle(members);
  }

  /** Has a member ask a bare majority for votes, including a voter with a more up-to-date log. */
  campaignWithOutdatedLog(): void {
    const { director } = this;
    const pairs = director.members
      .filter((one) => !isLeader(one))
      .flatMap((candidate) => director.members.map((voter) => ({ candidate, voter })))
      .filter(({ candidate, voter }) => !isUpToDate(candidate, voter));
    const pair = this.coverage.choose(pairs, ({ candidate, voter }) =>
      situationOf(
        ofLogs(candidate.state.persistent, voter),
        lastIndexOf(voter) === snapshotIndexOf(voter),
      ),
    );
    if (pair === undefined) return;
    const { candidate, voter } = pair;
    director.tryToElect(
      candidate,
      [voter, ...director.votersExcept(candidate, voter)].slice(0, director.votesNeeded),
    );
  }

  /** Lets the leader and its fastest followers talk undisturbed for a while. */
  converse(): void {
    const { director, leader } = this;
    if (leader === undefined) return;
    const others = this.#priorities.filter((one) => one !== leader);
    const followers = others.slice(0, this.#dice.between(director.votesNeeded, others.length));
    director.links.deliver(
      bothWays(leader, followers),
      undefined,
      this.#dice.between(2, 8 * followers.length),
    );
  }

  /** Delivers the message whose situation has been tried least. */
  deliver(packets: readonly Packet[], limit?: number): void {
    const packet = this.coverage.choose(
      packets,
      (one) => this.coverage.ofDelivery(this.#cluster, one),
      limit,
    );
    if (packet === undefined) return;
    this.#withConsequences(this.#cluster.member(packet.to), () =>
      this.director.links.deliverOne(packet),
    );
  }

  /**
   * Follows a delivery with a read or a late message while a rare situation lasts.
   * @param limit the number of tries after which a situation is no longer rare
   */
  interrupt(delivered: Packet, limit: number): void {
    if (this.#isInterrupting) return;
    this.#isInterrupting = true;
    if (this.#cluster.step >= 5) this.#readAround(delivered, limit);
    this.deliver(
      this.director.links.past.filter(({ to }) => to === delivered.to),
      limit,
    );
    this.#isInterrupting = false;
  }

  fireTimer(): void {
    this.#onMember('timer', ODDS.timerOnLeader, (member) => this.director.wake(member));
  }

  restart(): void {
    this.#onMember('restart', 0, (member) => this.director.restart([member]));
  }

  completeWrites(): void {
    const cluster = this.#cluster;
    const writers = this.#priorities.filter(({ id }) => cluster.disk(id).writes.length > 0);
    const member = this.coverage.choose(writers, (one) =>
      ofArrival(cluster, elementAt(cluster.disk(one.id).writes, 0).state, one),
    );
    if (member === undefined) return;
    this.#withConsequences(member, () => {
      for (let left = this.#dice.pick([1, 1, 2, 4]); left > 0; left--)
        this.director.simulation.perform({ type: 'persisted', member: member.id });
    });
  }

  /** Lets all disks catch up, and then stalls some of them. */
  changeDisks(stalled: readonly Member[]): void {
    const { director } = this;
    for (const { id } of director.members)
      for (let left = this.#cluster.disk(id).writes.length; left > 0; left--)
        director.simulation.perform({ type: 'persisted', member: id });
    setDisks(director, director.members, INSTANT_DISK);
    setDisks(director, stalled, STALLED_DISK);
  }

  /** Commits an entry of the leader's term everywhere, which removes all conflicting entries. */
  settle(): void {
    const { director, leader } = this;
    if (leader === undefined) return;
    if (entryTermOf(leader, lastIndexOf(leader)) !== termOf(leader)) this.#write(leader);
    // The messages go first, because `commit` completes writes whenever it has to wait.
    director.links.deliver(bothWays(leader, director.members));
    director.commit(leader);
  }

  write(): void {
    this.#onMember('write', ODDS.writeOnLeader, (member) => this.#write(member));
  }

  read(leaderChance = ODDS.readOnLeader): void {
    this.#onMember('read', leaderChance, (member) => this.#read(member));
  }

  /** Delivers another copy of a request, which may have finished long ago. */
  repeatRequest(): void {
    const { clients } = this.director;
    const tickets = this.#dice.chance(ODDS.repeatOnlyPending) ? clients.pending() : clients.tickets;
    if (tickets.length === 0) return;
    const ticket = this.#dice.pick(tickets);
    clients.setDeaf(ticket, false);
    this.#onMember('repeat', ODDS.writeOnLeader, (member) => clients.deliver(ticket, member));
  }

  replicate(): void {
    const { director, leader } = this;
    if (leader === undefined) return;
    const follower = this.coverage.choose(this.#dice.some(director.except(leader)), (one) =>
      ofLogs(leader.state.persistent, one),
    );
    if (follower === undefined) return;
    director.replicate(leader, [follower]);
    if (this.#dice.chance(ODDS.deliverAcknowledgment)) director.acknowledge(leader, [follower]);
  }

  /** Commits a few writes with a bare majority. With `maxLog`, they often lead to a snapshot. */
  makeProgress(): void {
    const { director, leader } = this;
    if (leader === undefined) return;
    const followers = this.#priorities
      .filter((one) => one !== leader)
      .slice(0, director.votesNeeded);
    for (let left = this.#dice.between(1, (this.#cluster.maxLog ?? 0) + 1); left > 0; left--)
      this.#write(leader);
    if (this.#dice.chance(ODDS.loseMessagesBeforeCommit))
      director.links.setAside(oneWay([leader], director.members));
    director.commit(leader, followers);
    if (this.#dice.chance(ODDS.announceCommit)) director.catchUp(leader, followers);
  }

  /** Has the leader write entries that reach only some members, and never learn which. */
  leaveEntries(): void {
    const { director, leader } = this;
    if (leader === undefined) return;
    const others = this.#dice.shuffle(director.except(leader));
    this.#write(leader);
    director.links.setAside(oneWay([leader], others));
    director.replicate(leader, others.slice(0, this.#dice.between(0, director.votesNeeded)));
    for (let left = this.#dice.pick([0, 0, 1, this.#cluster.maxLog ?? 2]); left > 0; left--)
      this.#write(leader);
  }

  #skipTerm(candidate: Member, voters: readonly Member[]): void {
    const { director } = this;
    director.campaign(candidate, voters);
    director.links.deliver(oneWay([candidate], this.#dice.some(director.except(candidate), 0)));
  }

  /** The key `y` is usually missing or empty. */
  #drawKey(): string {
    return this.#dice.chance(ODDS.useMainKey) ? 'x' : 'y';
  }

  #drawWrite(): Operation {
    const { clients } = this.director;
    if (this.#cluster.step < 5) return clients.nextWrite();
    const key = this.#drawKey();
    const type = this.#dice.chance(ODDS.putInsteadOfAppend) ? 'put' : 'append';
    const isEmpty = this.#dice.chance(key === 'y' ? ODDS.emptyOtherValue : ODDS.emptyMainValue);
    return isEmpty ? { type, key, value: '' } : { ...clients.nextWrite(type), key };
  }

  #read(member: Member): void {
    this.director.request(member, () => ({ type: 'get', key: this.#drawKey() }));
  }

  /** A read at the sender arrives just before the reply, which says nothing about that read. */
  #readAround(packet: Packet, limit: number): void {
    const { coverage, director } = this;
    const cluster = this.#cluster;
    const isReading = director.clients.tickets.some(
      ({ client }) => cluster.pendingRequest(client)?.operation.type === 'get',
    );
    const { kind } = coverage.originOf(cluster, packet);
    const reader = coverage.choose(
      [packet.to, packet.from],
      (id) => situationOf(kind, id === packet.to, isReading, ofMember(cluster, cluster.member(id))),
      limit,
    );
    if (reader !== undefined) this.#read(cluster.member(reader));
  }

  #write(member: Member): void {
    const { clients } = this.director;
    this.director.request(member, () => this.#drawWrite());
    const ticket = clients.tickets.at(-1);
    if (ticket !== undefined && this.#cluster.step >= 5 && this.#dice.chance(ODDS.loseReply))
      clients.setDeaf(ticket, true);
  }

  #onMember(move: string, leaderChance: number, act: (member: Member) => void): void {
    const { coverage, director } = this;
    const member =
      (this.#dice.chance(leaderChance) ? this.leader : undefined) ??
      coverage.choose(this.#dice.shuffle(director.members), (one) =>
        situationOf(coverage.numberOf(move), ofMember(this.#cluster, one)),
      );
    if (member !== undefined) this.#withConsequences(member, () => act(member));
  }

  /** Lets some consequences of an action play out, ahead of the waiting messages. */
  #withConsequences(member: Member, action: () => void): void {
    const {
      links,
      simulation: { network },
      votesNeeded,
    } = this.director;
    const waiting = new Set<object>(network.held);
    const isNew = (link: object): boolean => !waiting.has(link);
    action();
    if (this.#dice.chance(ODDS.deliverAllConsequences)) {
      links.deliver(isNew, undefined, 12);
      return;
    }
    const others = this.#dice.shuffle(this.director.except(member));
    const receivers = others.filter(({ id }) =>
      network.held.some((one) => one.to === id && isNew(one)),
    );
    // A solution may send only on its next tick.
    const peers = receivers.length > 0 ? receivers : others;
    for (const peer of peers.slice(0, this.#dice.pick([0, 1, 1, votesNeeded, peers.length]))) {
      const route = bothWays(member, [peer]);
      links.deliver((link) => route(link) && isNew(link), undefined, this.#dice.pick([1, 2, 2, 4]));
    }
  }
}
