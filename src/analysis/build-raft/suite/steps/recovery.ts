/**
 * Directed scenarios that end in an awkward state, from which any majority must make progress.
 * With pre-vote, terms no longer spread with every timeout, so members can stay far apart.
 */

import type { Member } from '#analysis/build-raft/simulator/member.ts';
import { hasShortLogs } from '#analysis/build-raft/suite/director/directed.ts';
import type { Director } from '#analysis/build-raft/suite/director/director.ts';
import { everywhere, oneWay } from '#analysis/build-raft/suite/director/held-links.ts';
import type { Ticket } from '#analysis/build-raft/suite/director/scripted-clients.ts';
import { establish } from '#analysis/build-raft/suite/steps/replication.ts';
import { changeLeaders } from '#analysis/build-raft/suite/steps/short-leaderships.ts';

/** Returns a bare majority that includes the given members. */
export const majorityWith = (director: Director, ...included: Member[]): Member[] =>
  [...included, ...director.dice.shuffle(director.except(...included))].slice(
    0,
    director.votesNeeded + 1,
  );

/** Makes a member of the group its leader, if that member's log allows it. */
function offerLeadership(director: Director, member: Member, group: readonly Member[]): void {
  const voters = group.filter((other) => other !== member);
  if (director.isEligible(member, voters)) director.tryToElect(member, voters);
}

/** The member with the longest log is several terms behind a member that cannot win without it. */
export function longerLogLowerTerm(director: Director): Member[] {
  const { dice, links, simulation } = director;
  const [longer, ahead] = [director.member(0), director.member(1)];
  const voters = director.except(longer, ahead);
  establish(director, longer, dice.between(0, 1));
  director.writeAlone(longer, dice.between(1, 2));
  if (simulation.cluster.step >= 4) director.restart([longer]);
  else if (dice.chance(0.4)) director.isolate(longer);
  else {
    director.campaign(ahead, voters);
    director.depose(longer, [ahead]);
  }
  for (let terms = dice.pick([1, 2, 3, 3]); terms > 0; terms--) director.campaign(ahead, voters);
  if (dice.chance(0.3)) links.deliver(oneWay([ahead], voters));
  if (simulation.cluster.step >= 4 && dice.chance(0.3)) director.restart([ahead]);
  return majorityWith(director, longer, ahead);
}

/** A member returns with a higher term to a leader that has kept its majority. */
export function returningCandidate(director: Director): readonly Member[] {
  const { dice, links, members } = director;
  const [leader, ahead] = [director.member(0), director.member(1)];
  const voters = director.except(leader, ahead);
  establish(director, leader, 1);
  for (let terms = dice.between(1, 3); terms > 0; terms--) director.campaign(ahead, voters);
  links.setAside();
  // Without pre-vote, the voters' own timeouts may have ended the leader's term.
  offerLeadership(director, leader, [leader, ...voters]);
  director.writeAlone(leader, dice.between(0, 1));
  director.wake(leader);
  links.deliver(oneWay([leader], voters));
  return members;
}

/** After many short leaderships, a random bare majority remains, often with a random leader. */
export function anyMajority(director: Director): Member[] | undefined {
  const { dice, links } = director;
  changeLeaders(director, dice.between(1, 4));
  const group = majorityWith(director);
  const member = dice.pick(group);
  if (dice.chance(0.3)) director.isolate(member);
  if (dice.chance(0.5)) offerLeadership(director, member, group);
  if (dice.chance(0.5)) links.replay(oneWay(director.members, group), 20);
  // No situation is planned here, so a move that gets nowhere does not count.
  director.hasMissedGoal = false;
  return hasShortLogs(director) ? group : undefined;
}

/** Delivers the requests to every member, and loses the resulting messages partway. */
function stall(director: Director, tickets: readonly Ticket[]): void {
  const { clients, dice, links, members } = director;
  for (const ticket of tickets) {
    for (const member of members) clients.deliver(ticket, member);
    links.deliver(everywhere, undefined, dice.pick([0, 0, 1, 2, members.length]));
    links.setAside();
  }
}

/**
 * Every member has seen a read and a write whose messages were lost, so none can be relied on to
 * treat the retries as new. The leader stays, is replaced, or is replaced and then returns.
 */
export function openRequests(director: Director): Member[] {
  const { clients, dice, links } = director;
  const [first, rival] = [director.member(0), director.member(1)];
  establish(director, first, 1);
  const sends = [() => director.read(first), () => director.write(dice.pick([first, rival]))];
  const tickets = dice.some(sends).map((send) => send());
  if (dice.chance(0.7)) links.setAside();
  if (dice.chance(0.2)) {
    // The requests succeed, and only the replies are lost.
    for (const ticket of tickets) clients.setDeaf(ticket, true);
    for (const ticket of tickets) director.serve(first, director.except(first), ticket);
  }
  stall(director, tickets);

  const leader = dice.pick([first, first, rival]);
  const group = majorityWith(director, leader);
  if (leader === rival || dice.chance(0.6)) {
    const voters = director.except(first, rival);
    if (director.isEligible(rival, voters) && director.tryToElect(rival, voters)) {
      // This overwrites the open write, unless the rival has it.
      director.write(rival, clients.nextWrite());
      director.replicate(rival, director.except(rival));
      if (dice.chance(0.5)) stall(director, tickets);
    }
    if (dice.chance(0.2)) director.restart([dice.pick(group)]);
    offerLeadership(director, leader, group);
    if (dice.chance(0.4)) stall(director, tickets);
  }
  return group;
}
