/**
 * What the headline and the hints are about: the headline's facts and who is not well. Derived from a frame, without
 * deciding anything.
 */

import type { Frame, Headline, MemberView } from '#protocol/frame.ts';
import type { SafetyProperty } from '#protocol/safety.ts';

/** A frame in the few facts that the sentence above the stage needs. */
export interface ClusterSummary {
  readonly headline: Headline;
  /** What must hold and was broken first, and when (virtual µs); how many other properties were broken since. */
  readonly broken:
    | { readonly property: SafetyProperty; readonly at: number; readonly others: number }
    | undefined;
  /**
   * Without a leader that a majority follows: the member of the newest term that leads all the same, just elected or
   * left alone.
   */
  readonly claims: { readonly name: string; readonly term: number } | undefined;
  readonly dead: readonly string[];
  readonly crashed: readonly string[];
  readonly frozen: readonly string[];
  /**
   * Members that run outside the side that can go on: the one with a majority, whoever leads; where none has, the
   * leader's, or else the largest.
   */
  readonly cutOff: readonly string[];
}

type Seen = Pick<Frame, 'headline' | 'partition' | 'safety'> & {
  readonly members: readonly Pick<MemberView, 'name' | 'life' | 'role' | 'term'>[];
};

/** Reads the situation off a frame. */
export function situationOf(frame: Seen): ClusterSummary {
  const having = (life: string): readonly string[] =>
    frame.members.filter((member) => member.life === life).map((member) => member.name);
  const { headline, partition } = frame;
  const leader = headline.type === 'leader' ? headline.leader : undefined;
  const [largest = []] = [...partition].sort((a, b) => b.length - a.length);
  const hasMajority = largest.length > partition.flat().length / 2;
  const home = hasMajority
    ? largest
    : (partition.find((side) => leader !== undefined && side.includes(leader)) ?? largest);
  const [claims] = frame.members
    .filter((member) => member.life === 'up' && member.role === 'leader')
    .sort((a, b) => b.term - a.term);
  const found = frame.safety
    .filter(({ state }) => state === 'violated')
    .sort((a, b) => (a.since ?? 0) - (b.since ?? 0));
  const [first] = found;
  const [dead, crashed] = [having('dead'), having('crashed')];
  return {
    headline,
    broken:
      first === undefined
        ? undefined
        : { property: first.property, at: first.since ?? 0, others: found.length - 1 },
    claims: claims === undefined ? undefined : { name: claims.name, term: claims.term },
    dead,
    crashed,
    frozen: having('frozen'),
    cutOff: partition
      .filter((side) => side !== home)
      .flat()
      .filter((name) => !dead.includes(name) && !crashed.includes(name)),
  };
}
