/**
 * Directed scenarios about snapshots (§7). They cannot tell which message carries a snapshot. They
 * force compaction through `maxLog`, and then hold, reorder or repeat everything on a link.
 */

import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Director } from '#analysis/build-raft/suite/director/director.ts';
import { bothWays, everywhere, oneWay } from '#analysis/build-raft/suite/director/held-links.ts';
import { lastIndexOf, snapshotIndexOf } from '#analysis/build-raft/suite/public-state.ts';
import { staggerSnapshots } from '#analysis/build-raft/suite/steps/overlap.ts';
import { establish, writeOutOfOrder } from '#analysis/build-raft/suite/steps/replication.ts';
import { changeLeaders } from '#analysis/build-raft/suite/steps/short-leaderships.ts';
import { assertDefined } from '#base/assert.ts';

export const maxLogOf = ({ simulation }: Director): number =>
  assertDefined(simulation.cluster.maxLog, 'maxLog');

/** Commits and applies writes on the leader and these followers. */
function advance(
  director: Director,
  leader: Member,
  followers: readonly Member[],
  count: number,
): void {
  if (count === 0) return;
  for (let i = 0; i < count; i++) director.write(leader);
  director.commit(leader, followers);
  director.catchUp(leader, followers);
  director.links.setAside();
}

/** Writes until the leader's snapshot covers an entry that only these followers have received. */
export function compact(
  director: Director,
  leader: Member,
  followers = director.except(leader),
): void {
  const last = lastIndexOf(leader);
  for (let left = maxLogOf(director) + 1; left > 0 && snapshotIndexOf(leader) <= last;) {
    const count = director.dice.between(1, 3);
    advance(director, leader, followers, count);
    left -= count;
  }
  director.expect(snapshotIndexOf(leader) > last);
}

/** Has the first member compact its log while the second one is cut off. */
export function leaveBehind(director: Director): {
  leader: Member;
  behind: Member;
  others: Member[];
} {
  const [leader, behind] = [director.member(0), director.member(1)];
  const others = director.except(leader, behind);
  // With the longer logs, the follower lacks only the snapshot's last entry, or has a snapshot too.
  establish(director, leader, director.dice.between(0, maxLogOf(director) + 1));
  compact(director, leader, others);
  advance(director, leader, others, director.dice.pick([0, 0, 1, 2]));
  return { leader, behind, others };
}

/** Every member compacts its log, first under one leader and then under the next. */
export function firstSnapshots(director: Director): readonly Member[] {
  for (const leader of director.members.slice(0, 2)) {
    director.elect(leader);
    compact(director, leader);
  }
  return director.members;
}

/** A bare majority needs a follower that lacks entries which the others no longer have. */
export function followerBehindSnapshot(director: Director): readonly Member[] {
  const { leader, behind, others } = leaveBehind(director);
  const { dice, links } = director;
  // The exchange breaks off, so the snapshot or its acknowledgment may be lost.
  director.wake(leader);
  if (dice.chance(0.4)) director.replicate(leader, [behind], snapshotIndexOf(leader));
  else links.deliver(bothWays(leader, [behind]), undefined, dice.pick([0, 2, 2, 4]));
  const partners = dice.chance(0.85) ? [leader, ...others] : others;
  return [behind, ...partners.slice(0, director.votesNeeded)];
}

/** Members restart from snapshots that they have made or installed. */
export function restartFromSnapshot(director: Director): readonly Member[] {
  const { dice, members } = director;
  const { leader, behind } = leaveBehind(director);
  director.replicate(leader, [behind], snapshotIndexOf(leader));
  director.restart(members);
  return dice.some(members, director.votesNeeded + 1);
}

/** An outdated candidate asks voters whose logs hold little or nothing after their snapshots. */
export function compactedVoters(director: Director): void {
  const { behind, others } = leaveBehind(director);
  if (director.dice.chance(0.3)) director.restart(others);
  director.tryToElect(behind, director.except(behind));
}

/** Old snapshots, entries and replies arrive after a follower has moved past them. */
export function lateSnapshot(director: Director): void {
  const { dice, links } = director;
  const { leader, behind } = leaveBehind(director);
  const since = links.bookmark;
  director.catchUp(leader, [behind]);
  const until = links.bookmark;
  const followers = director.votersExcept(leader);
  advance(director, leader, followers, dice.pick([0, 0, 1, 2, maxLogOf(director) + 1]));
  director.write(leader);
  director.commit(leader, followers);
  if (dice.chance(0.3)) director.restart([behind]);
  links.replay(bothWays(leader, [behind]), 12, until, since);
  links.replay(everywhere, 16);
  advance(director, leader, director.except(leader), 1);
}

/** Writes until the leader will have to compact its log once all of it is committed. */
function fillLog(director: Director, leader: Member): void {
  const full = snapshotIndexOf(leader) + maxLogOf(director) + 1;
  for (let left = full - lastIndexOf(leader); left > 0; left--) director.write(leader);
}

/**
 * Delivers the oldest reply of each follower, and holds back the snapshot that the leader sends in
 * return while the other replies arrive. Returns a function that delivers the snapshot.
 */
function delaySnapshot(director: Director, leader: Member, slow: readonly Member[]): () => void {
  const { links } = director;
  const toSlow = oneWay([leader], slow);
  const since = links.bookmark;
  director.flush([leader]);
  director.wake(leader);
  links.deliver(oneWay(slow, [leader]), undefined, slow.length);
  director.wake(leader);
  links.setAside(toSlow);
  const until = links.bookmark;
  director.acknowledge(leader, slow);
  links.setAside(toSlow);
  return () => links.replay(toSlow, 6, until, since);
}

/**
 * A follower's acknowledgments are so late that the leader sends it a snapshot of entries that it
 * already has. Before that arrives, the leader commits `ahead` later entries with its help.
 * @param isApplied whether the follower learns of that commit before the snapshot arrives
 */
function sendNeedlessSnapshot(director: Director, ahead: number, isApplied: boolean): void {
  const { links } = director;
  const leader = director.member(0);
  const slow = director.votersExcept(leader);
  const fast = director.except(leader, ...slow);
  const toSlow = oneWay([leader], slow);
  fillLog(director, leader);
  director.replicate(leader, fast);
  for (let left = ahead - 1; left > 0; left--) director.write(leader);
  // A leader that sends ahead falls back on its snapshot only after a rejection.
  writeOutOfOrder(director, leader, slow);
  links.deliver(toSlow);

  director.acknowledge(leader, fast);
  const deliverSnapshot = delaySnapshot(director, leader, slow);
  if (isApplied) director.catchUp(leader, slow);
  deliverSnapshot();
  director.catchUp(leader);
  links.deliver(everywhere);
}

/** The first round may leave the follower compacting at other indexes than the leader. */
export function matchingSnapshot(director: Director): void {
  const { dice } = director;
  establish(director, director.member(0), dice.between(1, maxLogOf(director) - 1));
  const isApplied = dice.chance(0.5);
  sendNeedlessSnapshot(director, dice.between(2, 3), isApplied);
  sendNeedlessSnapshot(director, 1, isApplied);
}

/**
 * A snapshot ends between a follower's own snapshot and its commit index. The follower compacts two
 * entries after the leader, and learns of each commit separately, which leaves room for that.
 */
export function outdatedSnapshot(director: Director): void {
  const { links } = director;
  const [leader, slow, fast] = [director.member(0), director.member(1), director.member(2)];
  const toSlow = oneWay([leader], [slow]);
  staggerSnapshots(director, leader, [slow], 2);
  const index = snapshotIndexOf(leader);
  director.write(leader);
  director.wake(leader);
  writeOutOfOrder(director, leader, [slow]);
  for (let left = maxLogOf(director); left > 0; left--) {
    links.deliver(toSlow);
    director.commit(leader, [fast]);
    if (snapshotIndexOf(leader) > index) break;
    director.write(leader);
    director.wake(leader);
  }
  const deliverSnapshot = delaySnapshot(director, leader, [slow]);
  advance(director, leader, [slow], 1);
  deliverSnapshot();
  advance(director, leader, [slow], 1);
}

/** A restarted leader's log matches its successor's snapshot, but conflicts after it. */
export function conflictAfterSnapshot(director: Director): void {
  const { dice } = director;
  const [old, successor] = [director.member(0), director.member(1)];
  const voters = director.votersExcept(old, successor);
  director.elect(old);
  fillLog(director, old);
  director.replicate(old, voters);
  // The successor learns of all commits at once, so its snapshot ends later than the leader's.
  for (let left = dice.between(1, 2); left > 0; left--) director.write(old);
  director.replicate(old, [successor]);
  director.acknowledge(old, voters);
  director.commit(old, voters);
  director.acknowledge(old, [successor]);
  director.links.setAside();
  director.catchUp(old);
  director.writeAlone(old, dice.between(1, 3));
  if (dice.chance(0.6)) director.restart([old]);
  director.elect(successor, voters);
  director.writeAlone(successor, 1);
  director.commit(successor, director.votersExcept(successor));
  director.catchUp(successor);
}

/** A deposed leader receives a snapshot that ends within its own, conflicting entries. */
export function conflictingSnapshot(director: Director): void {
  const { dice, links } = director;
  const [old, successor] = [director.member(0), director.member(1)];
  const voters = director.votersExcept(old, successor);
  establish(director, old, maxLogOf(director) - dice.between(1, 2));
  director.writeAlone(old, dice.between(4, 6));
  // A second copy of the conflicting entries lets `log-matching` see if they are kept.
  director.replicate(old, director.except(old, successor, ...voters));
  director.elect(successor, voters);
  compact(director, successor, voters);
  if (dice.chance(0.5)) director.write(successor);
  director.replicate(successor, [old], snapshotIndexOf(successor));
  links.replay(everywhere, 6);
  advance(director, successor, director.except(successor), 2);
}

/** Members apply and compact the entries of one term when they are already in the next. */
export function compactAfterElection(director: Director): void {
  const { dice } = director;
  const [old, successor] = [director.member(0), director.member(1)];
  director.elect(old);
  director.writeAlone(old, maxLogOf(director) + dice.between(1, 2));
  director.replicate(old, director.except(old));
  // The successor may learn of the commit, and then pass it on without an entry of its own.
  if (dice.chance(0.7)) {
    director.commit(old);
    director.writeAlone(old, dice.between(0, 1));
    director.catchUp(old, [successor]);
  }
  director.elect(successor);
  director.writeAlone(successor, dice.between(0, 1));
  director.catchUp(successor);
  advance(director, successor, director.except(successor), 1);
}

/** A client repeats a write to a leader that knows of it only through a snapshot. */
export function retryAfterSnapshot(director: Director): void {
  const { clients, dice } = director;
  const [leader, successor] = [director.member(0), director.member(1)];
  const isInstalled = dice.chance(0.5);
  const followers = isInstalled ? director.except(leader, successor) : director.except(leader);
  establish(director, leader, dice.between(0, 2));
  const ticket = director.write(leader);
  clients.setDeaf(ticket, true);
  for (let left = dice.pick([1, 1, 2]); left > 0; left--) compact(director, leader, followers);
  advance(director, leader, followers, dice.between(0, 2));
  director.catchUp(leader);
  if (!isInstalled || dice.chance(0.3)) director.restart(director.members);
  clients.setDeaf(ticket, false);
  director.elect(successor);
  for (const one of [ticket, dice.pick(clients.tickets)]) clients.deliver(one, successor);
  advance(director, successor, director.except(successor), 1);
  director.serve(successor, director.except(successor), director.read(successor));
}

/** Alternates short leaderships with bursts of writes that leave a minority behind a snapshot. */
export function compactingLeaders(director: Director): void {
  const { dice, links, members } = director;
  for (let round = 0; round < 3; round++) {
    const leader = dice.pick(members.filter((one) => director.isEligible(one)));
    const others = director.except(leader);
    if (director.tryToElect(leader, others)) {
      const followers = dice.shuffle(others).slice(0, director.votesNeeded);
      advance(director, leader, followers, dice.between(2, maxLogOf(director) + 1));
      director.wake(leader);
      links.deliver(bothWays(leader, others), undefined, dice.between(0, 8));
    }
    changeLeaders(director, 1);
    links.replay(everywhere, 6);
  }
  // No situation is planned here, so a move that gets nowhere does not count.
  director.hasMissedGoal = false;
}
