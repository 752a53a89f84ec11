/**
 * Directed scenarios about reads at any member, amid old requests and replies. The contract lets
 * followers answer reads, typically with a read index from the leader (§6.4 of Ongaro's
 * dissertation). A solution whose followers only redirect clients passes them at little cost.
 */

import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Director } from '#analysis/build-raft/suite/director/director.ts';
import { bothWays, everywhere, oneWay } from '#analysis/build-raft/suite/director/held-links.ts';
import { establish } from '#analysis/build-raft/suite/steps/replication.ts';
import { completeWrite, hideLastCommit } from '#analysis/build-raft/suite/steps/requests.ts';

/** A part of the messages so far, between two bookmarks. */
interface Span {
  readonly since: number;
  readonly before: number;
}

const REPLAYED_MAX = 24;

/** Sends a read to each reader. Some finish, and the others stall partway. */
function earlierReads(director: Director, leader: Member, readers: readonly Member[]): Span {
  const { dice, links, members } = director;
  links.setAside();
  const since = links.bookmark;
  for (const reader of readers) {
    const ticket = director.read(reader);
    if (dice.chance(0.6)) director.serve(leader, director.except(leader), ticket);
    else links.deliver(everywhere, undefined, dice.between(0, 2 * members.length));
    links.setAside();
  }
  return { since, before: links.bookmark };
}

/** Delivers a span's messages to some members again, in random order. */
function replayTo(director: Director, receivers: readonly Member[], span: Span): void {
  director.links.replay(oneWay(director.members, receivers), REPLAYED_MAX, span.before, span.since);
}

/** Lets the followers hear from the leader, and loses their answers. */
function announce(director: Director, leader: Member, followers: readonly Member[]): void {
  const route = oneWay([leader], followers);
  if (!director.simulation.network.held.some(route)) director.wake(leader);
  director.links.deliver(route);
  director.links.setAside();
}

/** Commits a write that only a reader at `witness` sees. The leader's clock stays stopped. */
function revealWrite(director: Director, leader: Member, witness: Member, voters: Member[]): void {
  const { clients, links } = director;
  director.write(leader);
  director.commit(leader, voters);
  // The next entry carries the commit index.
  clients.send(leader, { type: 'put', key: 'y', value: 'next' });
  links.deliver(oneWay([leader], [witness]));
  director.flush([witness]);
  director.read(witness);
  links.deliver(bothWays(leader, voters));
}

/**
 * A follower misses a write and then receives a read. It gets the answers to its earlier reads
 * again, and then the leader's new messages out of order.
 */
export function readFromLaggingFollower(director: Director): void {
  const { dice, links } = director;
  const [leader, reader, witness] = [director.member(0), director.member(1), director.member(2)];
  const voters = director.except(leader, reader);
  establish(director, leader, 1);
  const old = earlierReads(
    director,
    leader,
    dice.pick([[reader], [reader, reader], [witness, reader]]),
  );
  if (dice.chance(0.35)) {
    // A counter that starts over gives the new read the ID of an old one.
    director.restart([reader]);
    announce(director, leader, [reader]);
  }
  const isAcknowledged = dice.chance(0.8);
  if (isAcknowledged) completeWrite(director, leader, voters);
  else revealWrite(director, leader, witness, voters);
  // The reader may get the entry, and even its commit, without the time to apply it.
  if (dice.chance(0.3)) links.deliver(oneWay([leader], [reader]), undefined, dice.between(1, 3));
  links.setAside();

  const since = links.bookmark;
  const ticket = director.read(reader);
  if (!isAcknowledged) director.read(leader);
  replayTo(director, [reader], old);
  director.flush([reader]);
  if (dice.chance(0.5)) replayTo(director, [leader], old);
  links.deliver(oneWay([reader], [leader]));
  links.deliver(bothWays(leader, voters));
  if (dice.chance(0.5)) {
    director.wake(leader);
    links.deliver(bothWays(leader, voters));
  }
  links.setAside();
  replayTo(director, [reader], { since, before: links.bookmark });
  director.flush([reader]);
  director.serve(leader, director.except(leader), ticket);
}

/** Members receive reads before their new leader knows that the last write is committed. */
export function readUnderNewLeader(director: Director): void {
  const { dice, links } = director;
  // What a member knew during its first leadership must not count in its second.
  const former = dice.chance(0.4) ? director.member(1) : undefined;
  if (former !== undefined) establish(director, former, 1);
  const holders = hideLastCommit(director);
  const leader = former ?? dice.pick(holders);
  if (leader === director.member(0)) director.restart([leader]);
  director.elect(leader);
  const followers = director.except(leader);
  announce(director, leader, followers);
  const tickets = dice.some(director.members, 2).map((member) => director.read(member));
  // No clock runs, so only messages about the reads are sent.
  links.deliver(oneWay(followers, [leader]));
  const lagging = director.except(...holders);
  if (dice.chance(0.5)) links.deliver(bothWays(leader, lagging));
  links.deliver(everywhere);
  director.serve(leader, followers, dice.pick(tickets));
}

/**
 * A replaced leader and the followers that still trust it receive reads, and then every message
 * about their earlier reads again. The leader may be elected again with those reads still open.
 */
export function readsInOldTerm(director: Director): void {
  const { dice, links, members } = director;
  const [stale, successor] = [director.member(0), director.member(1)];
  const voters = director.votersExcept(stale, successor);
  const side = director.except(successor, ...voters);
  establish(director, stale, 1);
  const old = earlierReads(director, stale, dice.shuffle(members).slice(0, 2));
  if (dice.chance(0.25)) {
    director.restart([stale]);
    establish(director, stale, 1);
  }
  director.elect(successor, voters);
  completeWrite(director, successor, voters);
  links.setAside();

  const since = links.bookmark;
  if (dice.chance(0.3)) replayTo(director, side, old);
  const tickets = dice.shuffle(side).map((member) => director.read(member));
  const withinSide = oneWay(side, side);
  // In the second round, every old reply follows every old request.
  for (let round = 0; round < 2; round++) {
    links.deliver(withinSide);
    replayTo(director, side, old);
  }
  director.flush(side);
  links.replay(withinSide, 8, links.bookmark, since);
  links.deliver(withinSide);
  if (dice.chance(0.5)) director.serve(stale, director.except(stale), dice.pick(tickets));
  else {
    director.replicate(successor, [stale]);
    director.elect(stale);
    announce(director, stale, director.except(stale));
    director.serve(stale, director.except(stale), dice.pick(tickets));
  }
}
