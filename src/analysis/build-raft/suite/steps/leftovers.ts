/** Directed scenarios about the messages and state that are left over from an earlier role. */

import { INSTANT_DISK, STALLED_DISK } from '#analysis/build-raft/simulator/disk-schedule.ts';
import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Director } from '#analysis/build-raft/suite/director/director.ts';
import { bothWays, oneWay } from '#analysis/build-raft/suite/director/held-links.ts';
import { lastIndexOf, snapshotIndexOf } from '#analysis/build-raft/suite/public-state.ts';
import { offerLog, setDisks } from '#analysis/build-raft/suite/steps/disk.ts';
import { establish } from '#analysis/build-raft/suite/steps/replication.ts';
import { compact, leaveBehind, maxLogOf } from '#analysis/build-raft/suite/steps/snapshots.ts';

/** A leader restarts, and receives the votes and acknowledgments of its term again. */
export function votesAfterRestart(director: Director): void {
  const leader = director.member(0);
  const others = director.except(leader);
  director.elect(leader);
  director.links.deliver(bothWays(leader, others));
  director.restart([leader]);
  director.links.replay(oneWay(others, [leader]), 24);
}

/** A snapshot arrives again after its recipient has become the leader of a later term. */
export function snapshotForLeader(director: Director): readonly Member[] {
  const { links } = director;
  const { leader, behind } = leaveBehind(director);
  const since = links.bookmark;
  director.catchUp(leader, [behind]);
  const until = links.bookmark;
  director.elect(behind);
  links.replay(oneWay([leader], [behind]), 12, until, since);
  director.elect(leader);
  return director.members;
}

/**
 * A snapshot is delayed until its sender leads a later term, and the follower knows that term.
 * @param deliveries the number of messages that arrive before the delay
 */
export function snapshotFromEarlierTerm(director: Director, deliveries: number): Member[] {
  const { links } = director;
  const { leader, behind } = leaveBehind(director);
  const since = links.bookmark;
  director.wake(leader);
  links.deliver(bothWays(leader, [behind]), undefined, deliveries);
  links.setAside();
  const until = links.bookmark;
  director.restart([leader]);
  director.elect(leader, [behind]);
  links.setAside();
  links.replay(oneWay([leader], [behind]), 12, until, since);
  director.acknowledge(leader, [behind]);
  return [leader, behind];
}

/**
 * A snapshot shortens a deposed leader's log. When it leads again, the discarded entries that it
 * had saved, or was saving, must not count as copies of its new ones.
 */
export function shortenedBySnapshot(director: Director, isSaving: boolean): void {
  const { simulation } = director;
  const [old, successor] = [director.member(0), director.member(1)];
  const voters = director.votersExcept(old, successor);
  establish(director, old, 1);
  if (isSaving) setDisks(director, [old], STALLED_DISK);
  director.writeAlone(old, maxLogOf(director) + 4);
  director.elect(successor, voters);
  compact(director, successor, voters);
  const index = snapshotIndexOf(successor);
  director.converse(successor, [old], () => snapshotIndexOf(old) >= index, 4);
  setDisks(director, [old], INSTANT_DISK);
  simulation.run(INSTANT_DISK.maxDelayMs);
  if (lastIndexOf(old) < lastIndexOf(successor)) director.replicate(successor, [old]);

  setDisks(director, [old], STALLED_DISK);
  // A solution that saves its vote in the background cannot win with a stalled disk.
  if (!director.tryToElect(old, voters)) return;
  director.write(old);
  offerLog(director, old, voters);
  director.acknowledge(old, voters);
}

/**
 * A follower has compacted entries that the new leader does not know to be committed. A leader that
 * backs up by more than one entry lands inside that snapshot, and cannot commit without it.
 */
export function snapshotAheadOfLeader(director: Director): Member[] {
  const [old, follower, leader] = [director.member(0), director.member(1), director.member(2)];
  director.elect(old);
  director.writeAlone(old, maxLogOf(director) + 1);
  director.replicate(old, [leader]);
  director.links.setAside();
  director.commit(old, [follower]);
  director.catchUp(old, [follower]);
  director.elect(leader, [follower]);
  director.writeAlone(leader, director.dice.pick([2, 4]));
  director.restart([leader]);
  director.elect(leader, [follower]);
  return [leader, follower];
}
