/** Directed scenarios about the manual disk. */

import {
  INSTANT_DISK,
  STALLED_DISK,
  type DiskSpeed,
} from '#analysis/build-raft/simulator/disk-schedule.ts';
import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Scenario } from '#analysis/build-raft/suite/director/directed.ts';
import type { Director } from '#analysis/build-raft/suite/director/director.ts';
import { bothWays, oneWay } from '#analysis/build-raft/suite/director/held-links.ts';
import {
  entryTermOf,
  isLeader,
  lastIndexOf,
  termOf,
} from '#analysis/build-raft/suite/public-state.ts';
import { campaignUpTo } from '#analysis/build-raft/suite/steps/elections.ts';
import { establish } from '#analysis/build-raft/suite/steps/replication.ts';

export function setDisks(
  { simulation }: Director,
  members: readonly Member[],
  speed: DiskSpeed,
): void {
  for (const { id } of members) simulation.setDiskSpeed(id, speed);
}

function completeOneWrite({ simulation }: Director, members: readonly Member[]): void {
  for (const { id } of members) simulation.perform({ type: 'persisted', member: id });
}

function restartUnstalled(director: Director, members: readonly Member[]): void {
  director.restart(members);
  setDisks(director, members, INSTANT_DISK);
}

/** Sends a leader's log to followers. It may not arrive while either side waits for its disk. */
export function offerLog(director: Director, leader: Member, followers: readonly Member[]): void {
  const index = lastIndexOf(leader);
  const hasLog = (one: Member): boolean => entryTermOf(one, index) === entryTermOf(leader, index);
  director.converse(leader, followers, () => followers.every(hasLog), 3);
}

/** Completes writes one at a time. Before each, the leader has every chance to commit too early. */
function drain(director: Director, leader: Member, followers: Member[], slow: Member[]): void {
  const { dice, links } = director;
  for (let left = dice.between(2, 5); left > 0; left--) {
    if (dice.chance(0.3)) links.replay(oneWay([leader], followers), 3);
    if (dice.chance(0.5)) director.wake(leader);
    if (dice.chance(0.3)) director.flush(followers);
    links.deliver(bothWays(leader, followers), undefined, 20);
    completeOneWrite(director, dice.some(slow));
    director.acknowledge(leader, followers);
  }
}

/**
 * Voters restart between the requests of two candidates. They usually know the term beforehand,
 * because a call that saves a new term also saves the vote.
 */
export function unsavedVote(director: Director): void {
  const { dice, links } = director;
  const [leader, winner, loser] = [director.member(0), director.member(1), director.member(2)];
  const voters = director.votersExcept(winner, loser);
  const outdated = director.except(winner, loser, ...voters);
  director.elect(leader);
  director.write(leader);
  director.commit(leader, director.except(leader, ...outdated));
  links.setAside();
  const term = termOf(leader) + 1;
  for (const one of [...outdated, winner, loser])
    campaignUpTo(director, one, director.except(one, leader), term);
  director.expect(termOf(winner) === termOf(loser));

  setDisks(director, voters, dice.pick([INSTANT_DISK, STALLED_DISK]));
  const before = links.bookmark;
  if (dice.chance(0.8)) {
    // The voters learn the term from a candidate that they refuse, or from a rejected heartbeat.
    links.setAside(oneWay([winner], voters));
    links.deliver(oneWay(outdated, voters));
    if (isLeader(leader)) director.converse(leader, [winner], () => !isLeader(leader), 1);
  }
  setDisks(director, voters, STALLED_DISK);
  links.deliver(oneWay([winner], voters));
  for (let copies = dice.between(1, 2); copies > 0; copies--)
    links.replay(oneWay([winner], voters), 12, links.bookmark, before);
  if (dice.chance(0.4)) completeOneWrite(director, voters);
  director.acknowledge(winner, voters);
  restartUnstalled(director, voters);
  links.deliver(bothWays(loser, voters));
}

/** A candidate with a stalled disk receives its votes, restarts, and campaigns again. */
export function unsavedCandidacy(director: Director): void {
  const { dice, links } = director;
  const candidate = director.member(0);
  const voters = dice.some(director.except(candidate), director.votesNeeded);
  setDisks(director, [candidate], STALLED_DISK);
  director.campaign(candidate, voters);
  if (dice.chance(0.4)) {
    // The write of the first campaign completes during the second one.
    director.campaign(candidate, voters);
    completeOneWrite(director, [candidate]);
  }
  links.deliver(bothWays(candidate, voters), () => isLeader(candidate));
  restartUnstalled(director, [candidate]);
  director.campaign(candidate, voters);
  links.replay(oneWay(voters, [candidate]));
  links.deliver(bothWays(candidate, voters), () => isLeader(candidate));
}

/** Entries reach a bare majority in which some disks are stalled. Those members then restart. */
export function unsavedEntries(director: Director): void {
  const { dice } = director;
  const leader = director.member(0);
  const followers = director.votersExcept(leader);
  establish(director, leader, dice.between(0, 1));
  const slow = dice.pick([[leader], followers, dice.some([leader, ...followers])]);
  setDisks(director, slow, STALLED_DISK);
  for (let left = dice.between(1, 3); left > 0; left--) {
    director.write(leader);
    offerLog(director, leader, followers);
  }
  drain(director, leader, followers, slow);
  restartUnstalled(director, slow);
  const successor = dice.pick(director.members.filter((one) => director.isEligible(one)));
  director.elect(successor);
  director.write(successor);
  director.commit(successor);
}

/** A new leader replaces entries that a member has saved or is saving. Needs five members. */
export function replacedWrite(director: Director): void {
  const { dice, links } = director;
  const [first, follower, second] = [director.member(0), director.member(1), director.member(2)];
  const voters = director.except(first, follower, second);
  const slow = dice.pick([follower, follower, first]);
  establish(director, first, 1);
  if (dice.chance(0.5)) setDisks(director, [slow], STALLED_DISK);
  // Replacing a single entry leaves the length of the log unchanged, which is easy to overlook.
  for (let left = dice.pick([1, 1, 1, 2, 4]); left > 0; left--) director.write(first);
  offerLog(director, first, [follower]);

  director.elect(second, voters);
  // Saving the new term would also save any entries that arrive in the same call.
  if (dice.chance(0.8)) links.replay(oneWay([second], [slow]));
  if (dice.chance(0.8))
    links.deliver(oneWay([second], [slow]), () => termOf(slow) >= termOf(second));
  setDisks(director, [slow], STALLED_DISK);
  director.write(second);
  const helpers = voters.slice(1);
  offerLog(director, second, [slow, ...helpers]);
  if (dice.chance(0.7)) return drain(director, second, [slow, ...helpers], [slow]);

  // As the next leader, the member must not count its old entries as copies of its new ones.
  setDisks(director, [slow], INSTANT_DISK);
  director.tryToElect(slow, voters);
  setDisks(director, [slow], STALLED_DISK);
  director.write(slow);
  offerLog(director, slow, voters);
  drain(director, slow, voters, [slow]);
}

/** The messages from which a member can learn a term without a vote or an entry to save. */
export const TERM_SOURCES = ['heartbeat', 'vote request', 'rejection'] as const;

/**
 * As in Figure 8, a new leader finds an old entry on a follower. If the follower acknowledges it
 * and then forgets the new term, a rival from the term between can replace it. Needs five members.
 */
export function forgottenTerm(
  director: Director,
  source: (typeof TERM_SOURCES)[number],
): Member[] | undefined {
  const { dice, links, simulation } = director;
  const [follower, leader, rival] = [director.member(0), director.member(1), director.member(2)];
  const voters = director.except(follower, leader, rival);
  director.elect(follower);
  director.writeAlone(follower, dice.between(1, 2));
  director.replicate(follower, [leader]);
  // With the longer log, the follower refuses its vote.
  director.writeAlone(follower, 1);
  director.elect(rival, voters);
  director.writeAlone(rival, 1);
  director.elect(leader, voters);

  setDisks(director, [follower], STALLED_DISK);
  if (source !== 'vote request') links.setAside();
  if (source === 'rejection') director.depose(follower, voters);
  director.converse(leader, [follower], () => false, 2);
  simulation.perform({ type: 'crash', member: follower.id, keepsUpTo: undefined });
  restartUnstalled(director, [follower]);
  links.setAside();
  const index = lastIndexOf(rival);
  const isReplaced = (): boolean => entryTermOf(follower, index) === entryTermOf(rival, index);
  if (!director.converse(rival, [follower], isReplaced)) return undefined;
  return [leader, follower, dice.pick(voters)];
}

/** Leaves a follower behind the leader's snapshot, which it then receives with a stalled disk. */
function sendSnapshot(director: Director, leader: Member, behind: Member): void {
  const { dice, links, simulation } = director;
  const others = director.except(leader, behind);
  for (let left = (simulation.cluster.maxLog ?? 0) + dice.between(0, 2); left > 0; left--) {
    director.write(leader);
    director.commit(leader, others);
  }
  director.catchUp(leader, others);
  links.setAside();
  setDisks(director, [behind], STALLED_DISK);
  const last = lastIndexOf(behind);
  director.expect(director.converse(leader, [behind], () => lastIndexOf(behind) > last));
}

/** A write completes after a snapshot has replaced the entries that it was saving. */
export function snapshotDuringWrite(director: Director): void {
  const [leader, behind] = [director.member(0), director.member(1)];
  establish(director, leader, 1);
  setDisks(director, [behind], STALLED_DISK);
  director.write(leader);
  offerLog(director, leader, [behind]);
  sendSnapshot(director, leader, behind);
  director.write(leader);
  offerLog(director, leader, [behind]);
  drain(director, leader, [behind], [behind]);
}

/** A follower with a stalled disk receives a snapshot and restarts. The leader then needs it. */
export function unsavedSnapshot(director: Director): Member[] {
  const { dice, links } = director;
  const [leader, behind] = [director.member(0), director.member(1)];
  establish(director, leader, 1);
  sendSnapshot(director, leader, behind);
  if (dice.chance(0.6)) links.repeat(oneWay([leader], [behind]));
  director.acknowledge(leader, [behind]);
  restartUnstalled(director, [behind]);
  return [leader, behind];
}

/** Runs a scenario while some disks often fall behind. */
export const onSlowDisks =
  (scenario: Scenario): Scenario =>
  (director) => {
    const { dice, members } = director;
    const speed = { instantChance: dice.pick([0.3, 0.6]), maxDelayMs: dice.pick([30, 300, 3000]) };
    setDisks(director, dice.some(members), speed);
    const group = scenario(director);
    // A slow disk is reason enough for a slow repair.
    director.stall = undefined;
    return group;
  };
