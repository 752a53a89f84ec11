/** A directed scenario about requests that begin with entries which the follower already has. */

import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Director } from '#analysis/build-raft/suite/director/director.ts';
import { oneWay } from '#analysis/build-raft/suite/director/held-links.ts';
import { commitIndexOf, lastIndexOf } from '#analysis/build-raft/suite/public-state.ts';

/**
 * The slow followers learn of many commits at once, up to an entry that they have not acknowledged.
 * With `maxLog`, they must then compact their logs, typically further than the leader has.
 * @returns the bookmarks around their rejections. Their acknowledgments stay held.
 */
export function outrunCommits(
  director: Director,
  leader: Member,
  slow: readonly Member[],
): { readonly since: number; readonly before: number } {
  const { dice, links, simulation } = director;
  const fast = director.except(leader, ...slow);
  director.elect(leader);
  director.writeAlone(leader, (simulation.cluster.maxLog ?? dice.between(0, 1)) + 1);
  director.replicate(leader, [...slow, ...fast]);
  director.acknowledge(leader, slow);
  director.commit(leader, fast);
  links.setAside();

  director.writeAlone(leader, dice.pick([1, 1, 1, 2, 3]));
  director.commit(leader, fast);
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
 * A request starts among a follower's committed entries, or inside its snapshot, and ends beyond
 * its log. That follower's reply decides the commit.
 */
export function overlappingEntries(director: Director): Member[] | undefined {
  const { dice, links } = director;
  const leader = director.member(0);
  const slow = director.votersExcept(leader);
  const { since, before } = outrunCommits(director, leader, slow);
  links.setAside();
  director.writeAlone(leader, dice.between(1, 2));
  // A leader that sends ahead goes back only after a rejection.
  for (const follower of slow) links.replay(oneWay([follower], [leader]), 2, before, since);
  director.commit(leader, slow);
  return commitIndexOf(leader) < lastIndexOf(leader) ? [leader, ...slow] : undefined;
}
