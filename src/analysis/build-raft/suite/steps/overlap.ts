/** Directed scenarios about requests that begin with entries which the follower already has. */

import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Director } from '#analysis/build-raft/suite/director/director.ts';
import { everywhere, oneWay } from '#analysis/build-raft/suite/director/held-links.ts';
import { commitIndexOf, lastIndexOf } from '#analysis/build-raft/suite/public-state.ts';
import { assertDefined } from '#base/assert.ts';

/** Enough to pass a follower's next snapshot, with a `maxLog` of 4. */
const OVERLAPS = 3;

/** The bookmarks around the slow followers' rejections. */
interface Rejections {
  readonly since: number;
  readonly before: number;
}

/** Commits writes without the slow followers, which then catch up. Their replies stay held. */
function commitAhead(
  director: Director,
  leader: Member,
  slow: readonly Member[],
  count: number,
): Rejections {
  const { links } = director;
  director.writeAlone(leader, count);
  director.commit(leader, director.except(leader, ...slow));
  links.setAside();
  const since = links.bookmark;
  director.replicate(leader, slow);
  const before = links.bookmark;
  if (slow.some((follower) => commitIndexOf(follower) < commitIndexOf(leader))) {
    director.wake(leader);
    links.deliver(oneWay([leader], slow));
  }
  director.flush(slow);
  return { since, before };
}

/**
 * The slow followers learn of many commits at once, up to an entry that they have not acknowledged.
 * With `maxLog`, they must then compact their logs, typically further than the leader has.
 */
export function outrunCommits(
  director: Director,
  leader: Member,
  slow: readonly Member[],
): Rejections {
  const { dice, links, simulation } = director;
  const fast = director.except(leader, ...slow);
  director.elect(leader);
  director.writeAlone(leader, (simulation.cluster.maxLog ?? dice.between(0, 1)) + 1);
  director.replicate(leader, [...slow, ...fast]);
  director.acknowledge(leader, slow);
  director.commit(leader, fast);
  links.setAside();
  return commitAhead(director, leader, slow, dice.pick([1, 1, 1, 2, 3]));
}

/** Loses the slow followers' acknowledgments, and returns whether they can commit more writes. */
function commitOverlap(
  director: Director,
  leader: Member,
  slow: readonly Member[],
  { since, before }: Rejections,
  count: number,
): boolean {
  const { links } = director;
  links.setAside();
  director.writeAlone(leader, count);
  // A leader that sends ahead goes back only after a rejection.
  for (const follower of slow) links.replay(oneWay([follower], [leader]), 2, before, since);
  director.commit(leader, slow);
  return commitIndexOf(leader) >= lastIndexOf(leader);
}

/**
 * A request starts among a follower's committed entries, or inside its snapshot, and ends beyond
 * its log. That follower's reply decides the commit.
 */
export function overlappingEntries(director: Director): Member[] | undefined {
  const leader = director.member(0);
  const slow = director.votersExcept(leader);
  const rejections = outrunCommits(director, leader, slow);
  const count = director.dice.between(1, 2);
  return commitOverlap(director, leader, slow, rejections, count) ? undefined : [leader, ...slow];
}

/** Makes the slow followers compact their logs `lead` entries after the leader. */
export function staggerSnapshots(
  director: Director,
  leader: Member,
  slow: readonly Member[],
  lead: number,
): void {
  const { links, simulation } = director;
  const fast = director.except(leader, ...slow);
  director.elect(leader);
  director.writeAlone(leader, assertDefined(simulation.cluster.maxLog, 'maxLog') + 1);
  director.replicate(leader, fast);
  director.writeAlone(leader, lead);
  director.replicate(leader, slow);
  director.acknowledge(leader, fast);
  director.flush([leader]);
  director.acknowledge(leader, slow);
  links.setAside();
  director.commit(leader, slow);
  director.catchUp(leader);
  links.deliver(everywhere);
}

/**
 * Repeats the overlap at every other index, so that it meets the follower's next compaction.
 * @param shift 0 or 1, which selects the indexes
 */
export function repeatedOverlaps(director: Director, shift: number): Member[] | undefined {
  const leader = director.member(0);
  const slow = director.votersExcept(leader);
  // With an even lead, the leader would compact first and send its snapshot instead.
  staggerSnapshots(director, leader, slow, 1);
  director.writeAlone(leader, shift);
  director.commit(leader);
  for (let round = 0; round < OVERLAPS; round++) {
    const rejections = commitAhead(director, leader, slow, 1);
    if (!commitOverlap(director, leader, slow, rejections, 1)) return [leader, ...slow];
  }
  return undefined;
}
