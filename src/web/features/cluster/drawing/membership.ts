/** Combines a frame's members with the cluster's configuration and the sides of a partition. */

import { majorityOf } from '#base/majority.ts';
import { isDown } from '#base/process-status.ts';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { MemberView } from '#protocol/frame.ts';
import { isVoter } from '#protocol/member-roles.ts';
import type { ClusterData, SceneOptions } from '#web/features/cluster/drawing/cluster-data.ts';

type Cluster = Pick<ClusterData, 'members' | 'membership'>;

export const unstartedMember = (name: string, learner: boolean): MemberView => ({
  ...DEFAULT_MEMBER_VIEW,
  name,
  life: 'dead',
  incarnation: 0,
  term: 0,
  learner,
});

/** Returns the members, followed by those that were added but have never started. */
export const withUnstarted = ({ members, membership }: Cluster): readonly MemberView[] => [
  ...members,
  ...(membership?.unstarted.map((name) =>
    unstartedMember(name, membership.learners.includes(name)),
  ) ?? []),
];

export const isRemoved = ({ name, ended }: MemberView, { membership }: Cluster): boolean =>
  ended === 'removed' || membership?.removed.includes(name) === true;

/** Returns whether the running members count different numbers of voters. */
export function isDisputed(cluster: Cluster): boolean {
  const counts = cluster.members
    .filter((each) => !isDown(each) && !isRemoved(each, cluster))
    .map(({ name }) => cluster.membership?.voterCounts[name] ?? 0);
  return new Set(counts.filter((count) => count > 0)).size > 1;
}

export interface Side {
  readonly members: readonly MemberView[];
  /** The members and clients that the partition lists. Empty for those that reach every side. */
  readonly listed: readonly string[];
}

/**
 * Groups the members by their side, smallest first. Members that the partition does not list come
 * last, so a cluster without a partition is a single group.
 */
export function sidesOf({
  members,
  partition,
}: Pick<ClusterData, 'members' | 'partition'>): readonly Side[] {
  if (partition.length < 2) return [{ members, listed: [] }];
  const sides = partition
    .map((listed) => ({ listed, members: members.filter(({ name }) => listed.includes(name)) }))
    .toSorted((a, b) => a.members.length - b.members.length);
  const rest = members.filter(({ name }) => !partition.flat().includes(name));
  return rest.length === 0 ? sides : [...sides, { members: rest, listed: [] }];
}

/** Returns the members that a side can reach, including its own. */
export const reachOf = (side: Side, sides: readonly Side[]): readonly MemberView[] =>
  sides
    .filter((each) => each === side || each.listed.length === 0 || side.listed.length === 0)
    .flatMap(({ members }) => members);

/** Returns the parts of a side's title, such as `Minority`, `2 of 5` and `cannot commit`. */
export function sideTitle(
  side: Side,
  sides: readonly Side[],
  cluster: Cluster,
  { messages, hidesVerdict }: Pick<SceneOptions, 'messages' | 'hidesVerdict'>,
): readonly string[] {
  const words = messages.stage.side;
  if (side.listed.length === 0 || side.members.length === 0) return [];
  const { members, membership } = cluster;
  const voters = membership?.voters ?? members.filter(isVoter).map(({ name }) => name);
  const votes = ({ name }: MemberView): boolean => voters.includes(name);
  const isRunning = (member: MemberView): boolean => votes(member) && member.life === 'up';
  // A side acts on its own configuration, which can be outdated or belong to another cluster.
  const countsOthers = (member: MemberView): boolean => {
    const count = membership?.voterCounts[member.name] ?? 0;
    return (
      !isDown(member) &&
      count > 0 &&
      (count !== voters.length || !(votes(member) || member.learner))
    );
  };
  if (side.members.some(countsOthers)) return [words.disputed];
  const quorum = majorityOf(voters.length);
  const size = side.members.filter(votes).length;
  const running = side.members.filter(isRunning).length;
  const count =
    running < size ? words.running(running, voters.length) : words.count(size, voters.length);
  if (running >= quorum) return [words.majority, count];
  if (reachOf(side, sides).filter(isRunning).length >= quorum) return [count];
  const name = 2 * size < voters.length ? words.minority : words.noMajority;
  return hidesVerdict === true ? [name, count] : [name, count, words.cannotCommit];
}
