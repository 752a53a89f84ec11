import type { SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/**
 * Returns whether, with these members running, a member is a voter with two-way connectivity to a
 * quorum that includes itself.
 * @param isHealed whether to ignore cut links
 */
export function reachesQuorum(
  { links, slots }: SimState,
  { actor, status }: SimMember,
  running: readonly SimMember[],
  isHealed = false,
): boolean {
  const near = running.filter(
    (other) => isHealed || !(links.isCut(actor, other.actor) || links.isCut(other.actor, actor)),
  );
  // A member that has just started knows no voters yet, so count all members.
  if (status === undefined || status.voters.length === 0) return near.length * 2 > slots.length;
  const { id, voters } = status;
  return (
    voters.includes(id) &&
    voters.filter((voter) => near.some((other) => other.status?.id === voter)).length * 2 >
      voters.length
  );
}

/** Returns whether any of the running members reaches a quorum. */
export const canReachQuorum = (
  core: SimState,
  running: readonly SimMember[],
  isHealed = false,
): boolean => running.some((member) => reachesQuorum(core, member, running, isHealed));
