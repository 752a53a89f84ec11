/** Directed scenarios about the election restriction and the commit rule (§5.4). */

import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Director } from '#analysis/build-raft/suite/director/director.ts';
import { bothWays, oneWay } from '#analysis/build-raft/suite/director/held-links.ts';
import { commitIndexOf, lastIndexOf } from '#analysis/build-raft/suite/public-state.ts';
import { establish } from '#analysis/build-raft/suite/steps/replication.ts';

/** A member that lacks a committed entry campaigns. Its log is shorter, or older and any length. */
export function outdatedCandidate(director: Director): void {
  const { dice } = director;
  const [outdated, leader] = [director.member(0), director.member(1)];
  const voters = director.votersExcept(outdated, leader);
  if (dice.chance(0.5)) {
    establish(director, outdated, dice.between(0, 1));
    director.writeAlone(outdated, dice.between(1, 4));
    director.elect(leader, voters);
  } else {
    establish(director, leader, dice.between(0, 2));
  }
  director.writeAlone(leader, dice.between(1, 2));
  director.commit(leader, voters);
  if (director.simulation.cluster.step >= 4) director.restart(dice.some([leader, ...voters]));
  director.tryToElect(outdated, director.except(outdated));
}

/** A deposed leader is the only member of a bare majority that can win, despite its shorter log. */
export function oneEligibleCandidate(director: Director): Member[] {
  const [outdated, leader, voter] = [director.member(0), director.member(1), director.member(2)];
  director.elect(outdated);
  director.writeAlone(outdated, 4);
  director.elect(leader, [voter]);
  director.writeAlone(leader, 1);
  director.commit(leader, [voter]);
  director.depose(outdated, [voter]);
  director.tryToElect(outdated, [leader]);
  return [outdated, leader];
}

/**
 * An entry of an earlier term reaches a majority, and can still be overwritten.
 * @param backlog the number of such entries
 */
export function figure8(director: Director, backlog?: number): void {
  const { dice, links } = director;
  const [first, rival] = [director.member(0), director.member(1)];
  const others = director.except(first, rival);
  const early = others.slice(0, director.votesNeeded - 1);
  establish(director, first, dice.pick([0, 0, 1]));
  const oldest = lastIndexOf(first) + 1;
  // With many old entries, a limited batch leaves out the entries of the leader's own term.
  director.writeAlone(first, backlog ?? dice.pick([1, 1, 1, 2, 2, 3, 11, 34]));
  if (dice.chance(0.5)) director.replicate(first, early);

  director.elect(rival, others);
  director.writeAlone(rival, 1);

  director.elect(first, others);
  for (const follower of others.slice(0, director.votesNeeded)) {
    // A heartbeat lets a follower that already has the entry say so.
    links.deliver(bothWays(first, [follower]), undefined, 1);
    director.replicate(first, [follower], oldest);
  }
  if (dice.chance(0.5)) director.write(first);
  director.acknowledge(first, others);
  if (commitIndexOf(first) < oldest) director.wake(first);
  director.tryToElect(rival, others);
}

/** A candidate's log is up to date when it passes any pre-vote, but not when it asks for votes. */
export function overtakenCandidate(director: Director): void {
  const { dice, links } = director;
  const [leader, candidate] = [director.member(0), director.member(1)];
  const voters = director.except(leader, candidate);
  establish(director, leader, 1);
  director.campaign(candidate, voters);
  director.writeAlone(leader, dice.between(1, 2));
  director.commit(leader, voters);
  // A voter may ignore the request for as long as it trusts the leader.
  if (dice.chance(0.5)) for (const voter of voters) director.wake(voter);
  links.deliver(bothWays(candidate, voters));
  links.replay(oneWay(voters, [candidate]));
}
