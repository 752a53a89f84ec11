/**
 * Summarizes a frame for the headline and hints, including which members are unhealthy. Only reads
 * the frame and computes no protocol facts.
 */

import type { Frame, Headline, MemberView } from '#protocol/frame.ts';
import { isVoter, remainingMembers, shownLeaderOf } from '#protocol/member-roles.ts';
import { firstViolation, type SafetyProperty } from '#protocol/safety.ts';

/** The facts needed for the headline above the cluster view. */
export interface ClusterSummary {
  readonly headline: Headline;
  /**
   * The first violated property, its time (virtual µs), and the number of other violated
   * properties.
   */
  readonly broken:
    | { readonly property: SafetyProperty; readonly at: number; readonly others: number }
    | undefined;
  /** The leader to name when none has a quorum, such as a newly elected or isolated one. */
  readonly claims:
    | { readonly name: string; readonly term: number; readonly isFrozen: boolean }
    | undefined;
  /** Other running leaders that are neither stale nor in a separate cluster. */
  readonly rivals: readonly string[];
  /** Whether every member is down or frozen, so that the network does not matter. */
  readonly isHalted: boolean;
  readonly removed: readonly string[];
  readonly dead: readonly string[];
  readonly crashed: readonly string[];
  readonly frozen: readonly string[];
  /**
   * Running members outside the main partition. The main partition has a majority of the voters, or
   * else is the leader's, or else the largest.
   */
  readonly cutOff: readonly string[];
  /** Other running members whose link with the leader is cut in either direction. */
  readonly unlinked: readonly string[];
}

type SummaryInput = Pick<Frame, 'headline' | 'partition' | 'safety' | 'membership'> & {
  readonly links?: Frame['links'];
  readonly members: readonly Pick<
    MemberView,
    'name' | 'life' | 'role' | 'term' | 'leadsWithoutQuorum' | 'learner' | 'ended'
  >[];
};

export function summarizeCluster(frame: SummaryInput): ClusterSummary {
  const { headline, members } = frame;
  const named = (
    matches: (member: SummaryInput['members'][number]) => boolean,
  ): readonly string[] => members.filter(matches).map(({ name }) => name);
  const claims = headline.type === 'leader' ? undefined : shownLeaderOf(members);
  const leader = headline.type === 'leader' ? headline.leader : claims?.name;
  const known =
    headline.type === 'leader'
      ? [leader, ...headline.stale, ...(headline.separate ?? [])]
      : [leader];
  // A side can also list clients.
  const sides = frame.partition.map((side) => members.filter(({ name }) => side.includes(name)));
  const home =
    sides.find((side) => side.filter(isVoter).length * 2 > members.filter(isVoter).length) ??
    sides.find((side) => side.some(({ name }) => name === leader)) ??
    sides.toSorted((a, b) => b.length - a.length)[0];
  const found = frame.safety.filter(({ state }) => state === 'violated');
  const first = firstViolation(found);
  const remaining = remainingMembers(frame);
  const removed = named((member) => !remaining.includes(member));
  const cutOff = sides
    .flatMap((side) => (side === home ? [] : side))
    .filter(({ life }) => life === 'up' || life === 'frozen')
    .map(({ name }) => name);
  const isUnlinked = (name: string): boolean =>
    !cutOff.some((each) => each === name || each === leader) &&
    (frame.links ?? []).some(
      ({ from, to, cut }) =>
        cut && (from === leader ? to === name : to === leader && from === name),
    );
  return {
    headline,
    broken:
      first === undefined
        ? undefined
        : { property: first.property, at: first.since ?? 0, others: found.length - 1 },
    claims: claims && { name: claims.name, term: claims.term, isFrozen: claims.life === 'frozen' },
    rivals: named(
      ({ name, role, life }) => role === 'leader' && life === 'up' && !known.includes(name),
    ),
    isHalted:
      headline.type === 'no-leader' &&
      !headline.quorumPossible &&
      members.every(({ life }) => life !== 'up'),
    removed,
    dead: named(({ name, life }) => life === 'dead' && !removed.includes(name)),
    crashed: named(({ name, life }) => life === 'crashed' && !removed.includes(name)),
    frozen: named(({ name, life }) => life === 'frozen' && name !== leader),
    cutOff,
    unlinked: named(
      ({ name, life, role }) => life === 'up' && role !== 'leader' && isUnlinked(name),
    ),
  };
}
