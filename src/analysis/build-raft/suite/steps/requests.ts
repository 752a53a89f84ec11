/** Directed scenarios about reads and repeated requests (§8). */

import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Director } from '#analysis/build-raft/suite/director/director.ts';
import { bothWays, everywhere, oneWay } from '#analysis/build-raft/suite/director/held-links.ts';
import type { Ticket } from '#analysis/build-raft/suite/director/scripted-clients.ts';
import { establish } from '#analysis/build-raft/suite/steps/replication.ts';

/** Has a leader complete a write, so that every later read must see it. */
export function completeWrite(director: Director, leader: Member, followers: Member[]): void {
  const ticket = director.write(leader);
  director.commit(leader, followers);
  director.expect(director.serve(leader, followers, ticket));
}

/** Commits a write whose client never receives the reply. */
function loseReply(director: Director, leader: Member, retries: number): Ticket {
  const { clients, dice } = director;
  const ticket = director.write(leader, clients.nextWrite(dice.pick(['append', 'put'])));
  for (let retry = 0; retry < retries; retry++) clients.deliver(ticket, leader);
  clients.setDeaf(ticket, true);
  director.commit(leader);
  return ticket;
}

/**
 * A client repeats a write before it commits, after other writes, and at the next leader. A last
 * copy arrives after the client's next request.
 */
export function duplicateRequests(director: Director): void {
  const { clients, dice } = director;
  let leader = director.member(0);
  const changeLeader = (): void => {
    if (dice.chance(0.5)) director.catchUp(leader);
    if (dice.chance(0.4)) director.restart(dice.some(director.members));
    leader = dice.pick(director.except(leader));
    director.elect(leader);
  };
  director.elect(leader);
  const ticket = loseReply(director, leader, dice.between(0, 1));
  if (dice.chance(0.7)) completeWrite(director, leader, director.except(leader));
  if (dice.chance(0.6)) changeLeader();
  clients.setDeaf(ticket, false);
  clients.deliver(ticket, leader);
  director.serve(leader, director.except(leader), ticket);

  const next = dice.chance(0.7) ? director.write(leader) : director.read(leader);
  if (dice.chance(0.5)) director.serve(leader, director.except(leader), next);
  if (dice.chance(0.3)) changeLeader();
  clients.deliver(ticket, leader);
  director.serve(leader, director.except(leader), director.read(leader));
  director.catchUp(leader);
}

/**
 * A follower receives a write, and any forwarded copy ends up in an entry that a new leader
 * replaces. The old messages about it arrive again after the client's next write.
 */
export function forwardedWrite(director: Director): void {
  const { clients, dice, links } = director;
  const [old, follower, leader] = [director.member(0), director.member(1), director.member(2)];
  const others = director.except(leader);
  establish(director, old, 1);
  links.setAside();
  const since = links.bookmark;
  const ticket = director.write(follower);
  links.deliver(oneWay([follower], [old]));
  links.deliver(oneWay([old], [follower]), undefined, dice.between(1, 2));
  links.setAside();
  const before = links.bookmark;

  // In a small cluster, the follower's copy of the entry can prevent this.
  if (!director.tryToElect(leader, others)) return;
  completeWrite(director, leader, others);
  director.catchUp(leader);
  clients.deliver(ticket, dice.pick([follower, leader]));
  director.serve(leader, others, ticket);
  completeWrite(director, leader, others);
  links.replay(everywhere, 12, before, since);
  director.serve(leader, others, director.read(follower));
}

/** A client must get an answer when it repeats a write that has already been applied. */
export function lostReply(director: Director): readonly Member[] {
  const leader = director.member(0);
  director.elect(leader);
  const ticket = loseReply(director, leader, 0);
  director.catchUp(leader);
  director.clients.setDeaf(ticket, false);
  // The next leader inherits this write, and cannot commit it without an entry of its own term.
  director.write(leader);
  director.replicate(leader, director.except(leader));
  director.elect(director.member(1));
  return director.members;
}

/**
 * A leader's clock stops while its successor completes a write. It then receives a read, along with
 * old and duplicate replies that seem to confirm its leadership.
 */
export function staleLeader(director: Director): void {
  const { dice, links } = director;
  const [stale, successor] = [director.member(0), director.member(1)];
  const voters = director.votersExcept(stale, successor);
  const loyal = director.except(stale, successor, ...voters);
  const followers = director.except(stale);
  establish(director, stale, 1);
  if (dice.chance(0.5)) director.serve(stale, followers, director.read(stale));
  if (dice.chance(0.35)) {
    // Counters that start over make the messages of the earlier term look recent.
    for (let beat = 0; beat < 10; beat++) director.wake(stale);
    links.deliver(oneWay([stale], followers.slice(0, director.votesNeeded)));
    links.setAside();
    const beforeRestart = links.bookmark;
    director.restart([stale]);
    establish(director, stale, 1);
    for (const follower of followers) {
      links.repeat(oneWay([stale], [follower]), beforeRestart);
      links.repeat(oneWay([follower], [stale]), beforeRestart);
    }
  }
  director.wake(stale);
  links.deliver(bothWays(stale, followers));
  // A read that is still being confirmed must not vouch for a later one.
  if (dice.chance(0.5)) director.read(stale);
  else director.wake(stale);
  links.deliver(oneWay([stale], followers));
  links.setAside();
  const beforeElection = links.bookmark;

  director.elect(successor, voters);
  completeWrite(director, successor, voters);

  if (dice.chance(0.3)) director.write(stale);
  const ticket = director.read(stale);
  for (const follower of loyal) director.read(follower);
  for (const follower of followers) links.repeat(oneWay([follower], [stale]), beforeElection);
  links.replay(oneWay(followers, [stale]), 12, beforeElection);
  director.serve(stale, loyal, ticket);
  director.serve(stale, followers, ticket);
  director.catchUp(successor, [stale]);
}

/**
 * Has the first member complete a write as leader, without telling anyone that it is committed.
 * @returns that leader, followed by the other members that have the write
 */
export function hideLastCommit(director: Director): Member[] {
  const { dice, links } = director;
  const old = director.member(0);
  const followers = dice.chance(0.8) ? director.votersExcept(old) : director.except(old);
  establish(director, old, dice.between(0, 1));
  director.writeAlone(old, dice.between(0, 2));
  const write = director.write(old);
  director.commit(old, followers);
  links.setAside();
  director.expect(director.serve(old, [], write));
  return [old, ...followers];
}

/** A new leader receives a read before it knows that its predecessor's last write is committed. */
export function readFromNewLeader(director: Director): void {
  const { dice, links } = director;
  const old = director.member(0);
  const holders = hideLastCommit(director);
  const leader = dice.pick(holders);
  if (leader === old) director.restart([old]);
  else if (dice.chance(0.3)) director.read(leader);
  director.elect(leader);
  if (dice.chance(0.5)) links.setAside();
  const read = director.read(leader);
  // Followers that lack the write confirm the leadership without helping to commit anything.
  const lagging = director.except(...holders);
  director.serve(
    leader,
    [...lagging, ...director.except(leader, ...lagging)].slice(0, director.votesNeeded),
    read,
  );
}

/**
 * A new leader must answer a read although no client is writing. No write is left unfinished here,
 * so the reads of the liveness check are the first requests of the new term.
 */
export function readWithoutWrites(director: Director): readonly Member[] {
  // Two writes also succeed with a leader that cannot commit a single entry, such as a no-op.
  establish(director, director.member(0), 2);
  director.elect(director.member(1));
  return director.members;
}
