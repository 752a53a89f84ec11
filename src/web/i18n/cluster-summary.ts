/**
 * Summarizes a frame for the headline and hints, including which members are unhealthy. Only reads
 * the frame and computes no protocol facts.
 */

import type { Frame, Headline, MemberView } from '#protocol/frame.ts';
import type { SafetyProperty } from '#protocol/safety.ts';

/** The facts needed for the headline above the cluster view. */
export interface ClusterSummary {
  readonly headline: Headline;
  /**
   * The first violated property, its time (virtual µs), and the number of other properties violated
   * since.
   */
  readonly broken:
    | { readonly property: SafetyProperty; readonly at: number; readonly others: number }
    | undefined;
  /**
   * The highest-term member that considers itself leader. Used when no leader has a quorum, such as
   * a newly elected or isolated one.
   */
  readonly claims: { readonly name: string; readonly term: number } | undefined;
  readonly dead: readonly string[];
  readonly crashed: readonly string[];
  readonly frozen: readonly string[];
  /**
   * Running members outside the main partition. The main partition is the one with a majority, or
   * else the leader's, or else the largest.
   */
  readonly cutOff: readonly string[];
}

type SummaryInput = Pick<Frame, 'headline' | 'partition' | 'safety'> & {
  readonly members: readonly Pick<MemberView, 'name' | 'life' | 'role' | 'term'>[];
};

export function summarizeCluster(frame: SummaryInput): ClusterSummary {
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
