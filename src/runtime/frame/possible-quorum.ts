/** Determines whether a quorum is possible and how to restore it. */

import { isDown } from '#base/process-status.ts';
import { canRecoverFromDisk, type SimMember } from '#sim/state/sim-member.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { QuorumRemedy } from '#protocol/frame.ts';

/**
 * Returns whether, with these members running, some voter has two-way connectivity to a quorum that
 * includes itself.
 * @param isHealed whether to ignore cut links
 */
function canReachQuorum(
  { core: { links, slots } }: Simulator,
  running: readonly SimMember[],
  isHealed = false,
): boolean {
  return running.some(({ actor, status }) => {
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
  });
}

const living = (sim: Simulator): readonly SimMember[] =>
  sim.core.slots.filter(({ life }) => life === 'up');
const isStartable = (slot: SimMember): boolean => isDown(slot) && canRecoverFromDisk(slot);

/** Returns whether the running members could elect a leader. */
export const isQuorumPossible = (sim: Simulator): boolean => canReachQuorum(sim, living(sim));

/**
 * Returns the smallest subset of `able` that would restore quorum, or an empty array if there is
 * none.
 */
function smallestQuorumSubset(sim: Simulator, able: readonly SimMember[]): readonly SimMember[] {
  let groups: readonly (readonly SimMember[])[] = [[]];
  for (let size = 1; size <= able.length; size++) {
    groups = groups.flatMap((group) =>
      able.slice(able.indexOf(group.at(-1) as SimMember) + 1).map((slot) => [...group, slot]),
    ); // For an empty group, indexOf returns -1.
    const found = groups.find((group) => canReachQuorum(sim, [...living(sim), ...group]));
    if (found !== undefined) return found;
  }
  return [];
}

/**
 * Returns the fewest members to restart to restore quorum, or an empty array if restarting does not
 * help.
 */
export const membersToRestart = (sim: Simulator): readonly string[] =>
  smallestQuorumSubset(sim, sim.core.slots.filter(isStartable)).map(({ name }) => name);

/**
 * Suggests a step toward restoring quorum when restarting members is not enough. Returns undefined
 * if nothing helps.
 */
export function suggestRemedy(sim: Simulator): QuorumRemedy | undefined {
  if (canReachQuorum(sim, living(sim), true)) return { type: 'heal' };
  const able = sim.core.slots.filter((slot) => slot.life === 'frozen' || isStartable(slot));
  const frozen = smallestQuorumSubset(sim, able).find(({ life }) => life === 'frozen');
  if (frozen !== undefined) return { type: 'thaw', member: frozen.name };
  return canReachQuorum(sim, [...living(sim), ...able], true) ? { type: 'heal' } : undefined;
}
