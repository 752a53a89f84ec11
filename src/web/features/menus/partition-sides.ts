/** Predicts the effect of a partition preset. */

import type { Frame, MemberView } from '#protocol/frame.ts';
import { isVoter } from '#protocol/member-roles.ts';
import { isRemoved, withUnstarted } from '#web/features/cluster/drawing/membership.ts';

type Sides = readonly (readonly MemberView[])[];

/** Returns the sides that a preset's `play isolate` or `play partition` command creates. */
export function sidesOf(line: string, members: readonly MemberView[]): Sides {
  const named = line.split(' ')[2]?.split(',') ?? [];
  return [true, false].map((isNamed) =>
    members.filter(({ name }) => named.includes(name) === isNamed),
  );
}

/**
 * Returns whether the running voters on some side of a preset's command are a majority of all
 * voters, which include those that were added and have not started.
 */
export function keepsQuorum(line: string, cluster: Pick<Frame, 'members' | 'membership'>): boolean {
  const voters = sidesOf(
    line,
    withUnstarted(cluster).filter((member) => isVoter(member) && !isRemoved(member, cluster)),
  );
  const total = voters.flat().length;
  return voters.some((side) => side.filter(({ life }) => life === 'up').length * 2 > total);
}
