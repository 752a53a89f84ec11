/** Compares the members' logs by their last entries (Raft §5.3 and §5.4.1). */

import type { MemberView } from '#protocol/frame.ts';
import type { SafetyView } from '#protocol/safety.ts';

/** Returns whether some leader does not replicate to every other member. */
const hasOutsiders = (members: readonly MemberView[]): boolean =>
  members.some(
    (leader) =>
      leader.role === 'leader' &&
      leader.life === 'up' &&
      members.some(({ name }) => ![leader, ...leader.progress].some((peer) => peer.name === name)),
  );

/**
 * Returns the members whose log is less up-to-date than the newest one, or undefined if there is
 * nothing to compare. The logs of different clusters are unrelated.
 */
export function membersBehind(members: readonly MemberView[]): readonly string[] | undefined {
  const [newest] = members.toSorted((a, b) => b.lastTerm - a.lastTerm || b.lastIndex - a.lastIndex);
  if (!newest?.lastIndex || members.length < 2 || hasOutsiders(members)) return undefined;
  return members
    .filter((each) => each.lastTerm !== newest.lastTerm || each.lastIndex !== newest.lastIndex)
    .map(({ name }) => name);
}

/** Returns false once Raft is violated, because equal last entries no longer imply equal logs. */
export const canCompareLogs = (safety: readonly SafetyView[]): boolean =>
  !safety.some(({ group, state }) => group === 'raft' && state === 'violated');
