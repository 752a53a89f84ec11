/** Directed scenarios about log replication (§5.3). */

import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Director } from '#analysis/build-raft/suite/director/director.ts';
import { bothWays, everywhere, oneWay } from '#analysis/build-raft/suite/director/held-links.ts';

/** Elects a leader, and commits `count` writes on every member. */
export function establish(director: Director, leader: Member, count: number): void {
  director.elect(leader);
  if (count === 0) return;
  director.writeAlone(leader, count);
  director.commit(leader);
  director.catchUp(leader);
}

/**
 * Sends a write that overtakes the leader's waiting messages to these followers. Their replies stay
 * held, and are rejections if the leader sends ahead.
 */
export function writeOutOfOrder(
  director: Director,
  leader: Member,
  followers: readonly Member[],
): void {
  const { links, simulation } = director;
  const countWaiting = (): number =>
    simulation.network.held.filter(oneWay([leader], followers)).length;
  const waiting = countWaiting();
  director.write(leader);
  // A needless heartbeat would take the write's place, and some followers never reject one.
  if (countWaiting() === waiting) director.wake(leader);
  for (const follower of followers) links.overtake(oneWay([leader], [follower]));
}

/** A rejection arrives after the follower has committed some of the entries that it asked for. */
export function lateRejection(director: Director): void {
  const { links } = director;
  const [leader, follower] = [director.member(0), director.member(1)];
  const [out, back] = [oneWay([leader], [follower]), oneWay([follower], [leader])];
  establish(director, leader, 1);
  links.deliver(everywhere);
  for (let left = 2; left > 0; left--) {
    director.write(leader);
    director.wake(leader);
  }
  writeOutOfOrder(director, leader, [follower]);
  const since = links.bookmark;
  links.setAside(back);
  const until = links.bookmark;
  links.deliver(out, undefined, 1);
  director.acknowledge(leader, [follower]);
  links.setAside();
  director.wake(leader);
  links.deliver(out);
  links.setAside();
  links.replay(back, 2, until, since);
  director.commit(leader, [follower]);
}

/** Acknowledgments arrive after further writes, and old messages arrive again. */
export function lateMessages(director: Director): void {
  const { dice, links } = director;
  const leader = director.member(0);
  const followers = director.except(leader);
  director.elect(leader);
  // Indexes that reach two digits expose a median that is sorted as text.
  if (dice.chance(0.4)) director.writeAlone(leader, dice.between(6, 8));
  for (let round = 0; round < 3; round++) {
    for (let writes = dice.between(1, 2); writes > 0; writes--) director.write(leader);
    const reached = dice.some(followers);
    director.replicate(leader, reached);
    if (dice.chance(0.6)) director.write(leader);
    for (const follower of reached) {
      director.acknowledge(leader, [follower]);
      links.repeat(oneWay([follower], [leader]));
    }
    if (dice.chance(0.5)) links.setAside();
    links.replay(bothWays(leader, reached), 4);
  }
  director.commit(leader, director.votersExcept(leader));
  links.replay(everywhere, 8);
  links.deliver(everywhere);
}

/** An isolated leader accepts writes that its successors replace, and keeps sending them. */
export function conflictingLogs(director: Director): void {
  const { dice, links } = director;
  const [old, first] = [director.member(0), director.member(1)];
  const voters = director.votersExcept(old, first);
  const minority = [old, ...director.except(old, first, ...voters).filter(() => dice.chance(0.5))];
  establish(director, old, dice.pick([0, 1, 2, 3, 3]));
  director.writeAlone(old, dice.between(1, 3));
  director.replicate(old, minority.slice(1));

  director.elect(first, voters);
  // A heartbeat matches the start of the old leader's log, and says nothing about the rest.
  if (dice.chance(0.25)) links.deliver(oneWay([first], minority));
  director.writeAlone(first, dice.between(1, 3));
  director.acknowledge(first, minority);
  director.commit(first, voters);
  if (dice.chance(0.5)) {
    director.write(old);
    links.deliver(oneWay([old], dice.some(voters)));
    links.replay(oneWay([old], voters), 3);
  }

  // A later leader starts probing beyond the conflict, where its predecessor started before it.
  const leader = dice.chance(0.6) ? dice.pick(voters) : first;
  const majority = [first, ...voters].filter((member) => member !== leader);
  if (leader !== first) {
    if (dice.chance(0.7)) director.catchUp(first, voters);
    director.elect(leader, majority);
    director.writeAlone(leader, dice.between(0, 2));
  }
  if (dice.chance(0.5)) links.setAside();
  for (let step = dice.between(0, 3); step > 0; step--) {
    // The repair is interrupted by heartbeats and by duplicate rejections.
    director.wake(leader);
    links.deliver(bothWays(leader, minority), undefined, 2);
    for (let copies = dice.pick([0, 1, 6]); copies > 0; copies--)
      links.repeat(oneWay(minority, [leader]));
    if (dice.chance(0.5)) links.deliver(oneWay([leader], minority));
    if (dice.chance(0.5)) links.setAside();
  }
  director.catchUp(leader, minority);
  links.replay(bothWays(leader, minority), 8);
  links.deliver(bothWays(leader, minority));
}

/**
 * A conflict follows `shared` entries of one term. If a repair skips back to the start of that
 * term and a batch holds fewer entries, the first messages end before the conflict.
 * @param newer the leader's entries from the conflict on. A leader that doubles its stride
 * overshoots by almost as many, if their number is just above a power of two.
 */
export function lateConflict(director: Director, shared: number, newer = 2): void {
  const [old, first, leader] = [director.member(0), director.member(1), director.member(2)];
  establish(director, old, shared);
  director.writeAlone(old, 2);
  director.elect(first, [leader]);
  director.writeAlone(first, newer);
  director.commit(first, [leader]);
  director.catchUp(first, [leader]);
  // Unlike its predecessor, this leader starts probing beyond the conflict.
  director.elect(leader, [first]);
  director.catchUp(leader, [old]);
}

/**
 * A leader loses entries that one follower had acknowledged, and is elected again. The old
 * acknowledgments say nothing about the new entries at those indexes.
 */
export function returningLeader(director: Director): void {
  const { dice, links } = director;
  const [leader, follower, rival] = [director.member(0), director.member(1), director.member(2)];
  const voters = director.except(leader, follower, rival);
  director.elect(leader);
  director.writeAlone(leader, dice.between(4, 5));
  director.replicate(leader, [follower]);
  director.acknowledge(leader, [follower]);

  director.elect(rival, voters);
  director.writeAlone(rival, 1);
  director.replicate(rival, [leader]);
  director.elect(leader, [rival, ...voters]);
  director.write(leader);
  links.replay(oneWay([follower], [leader]));
  for (const voter of voters) {
    director.replicate(leader, [voter]);
    director.acknowledge(leader, [voter]);
  }
}

/** A bare majority includes a follower that has missed many entries and a change of leader. */
export function laggingFollower(director: Director): Member[] {
  const { dice } = director;
  const [old, lagging, leader] = [director.member(0), director.member(1), director.member(2)];
  const current = director.except(lagging, leader);
  establish(director, old, dice.between(0, 1));
  director.writeAlone(old, dice.between(6, 22));
  director.commit(old, director.except(old, lagging));
  director.elect(leader, current);
  return [leader, lagging, ...current.slice(0, director.votesNeeded - 1)];
}
