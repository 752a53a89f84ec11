/** The members that the page treats as the leader and as voters. */

import { isDown } from '#base/process-status.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';

type Contender = Pick<MemberView, 'role' | 'life' | 'term' | 'leadsWithoutQuorum'>;

/**
 * Returns the member that the page calls "the leader". It prefers a leader with a quorum, then a
 * running one, then the higher term. A frozen leader counts only until a later term starts.
 */
export function shownLeaderOf<T extends Contender>(members: readonly T[]): T | undefined {
  const rank = ({ life, leadsWithoutQuorum }: T): number =>
    life === 'frozen' ? 2 : Number(leadsWithoutQuorum);
  const counts = ({ life, term }: T): boolean =>
    life === 'up' || (life === 'frozen' && members.every((other) => other.term <= term));
  return members
    .filter((member) => member.role === 'leader' && counts(member))
    .toSorted((a, b) => rank(a) - rank(b) || b.term - a.term)[0];
}

/** Returns false for a learner, and for a member that exited because it was removed. */
export const isVoter = ({ learner, ended }: Pick<MemberView, 'learner' | 'ended'>): boolean =>
  !learner && ended !== 'removed';

/** Leaves out the members that were removed and are down. They may never learn of their removal. */
export const remainingMembers = <T extends Pick<MemberView, 'name' | 'life' | 'ended'>>({
  members,
  membership,
}: Pick<Frame, 'membership'> & { readonly members: readonly T[] }): readonly T[] =>
  members.filter(
    (each) =>
      each.ended !== 'removed' && !(isDown(each) && membership?.removed.includes(each.name)),
  );
