/** The arithmetic of two groups of members that the learner tries to pull apart. */

import { majorityOf } from '#base/majority.ts';

/** Members, numbered from 1. */
export type Group = readonly number[];

export interface Count {
  readonly has: number;
  readonly of: number;
  readonly needs: number;
}

export const firstMembers = (size: number): Group => Array.from({ length: size }, (_, i) => i + 1);

export const lastMembers = (count: number, size: number): Group => firstMembers(size).slice(-count);

/** Counts a group in each set of voters. A joint configuration has two sets. */
export const countsOf = (group: Group, voterSets: readonly Group[]): readonly Count[] =>
  voterSets.map((voters) => ({
    has: sharedBy(group, voters).length,
    of: voters.length,
    needs: majorityOf(voters.length),
  }));

export const isQuorum = (group: Group, voterSets: readonly Group[]): boolean =>
  countsOf(group, voterSets).every(({ has, needs }) => has >= needs);

export const sharedBy = (one: Group, other: Group): Group =>
  one.filter((member) => other.includes(member)).toSorted((a, b) => a - b);

export const toggled = (group: Group, member: number): Group =>
  group.includes(member) ? group.filter((each) => each !== member) : [...group, member];

/** Moves a mark toward `to`, pushing the marks in its way like beads on a wire. */
export function pushed(
  group: Group,
  from: number,
  to: number,
  size: number,
): { readonly group: Group; readonly at: number } {
  const direction = Math.sign(to - from);
  let free = from + direction;
  while (direction !== 0 && group.includes(free)) free += direction;
  if (direction === 0 || !group.includes(from) || free < 1 || free > size)
    return { group, at: from };
  const isPushed = (member: number): boolean =>
    member >= Math.min(from, free) && member <= Math.max(from, free);
  const moved = group.map((member) => (isPushed(member) ? member + direction : member));
  return pushed(moved, from + direction, to, size);
}

/** A cluster that grows from three voters to five, as in Figure 10 of the Raft paper. */
export const CONFIGURATIONS = {
  old: [firstMembers(3)],
  joint: [firstMembers(3), firstMembers(5)],
  new: [firstMembers(5)],
} as const;
