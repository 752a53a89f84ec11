/** Determines whether a quorum is possible and how to restore it. */

import { isDown } from '#base/process-status.ts';
import { canReachQuorum } from '#sim/state/reachable-quorum.ts';
import { canRecoverFromDisk, type SimMember } from '#sim/state/sim-member.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { QuorumRemedy } from '#protocol/frame.ts';

const living = (sim: Simulator): readonly SimMember[] =>
  sim.core.slots.filter(({ life }) => life === 'up');
const isStartable = (slot: SimMember): boolean => isDown(slot) && canRecoverFromDisk(slot);

/** Returns whether the running members could elect a leader. */
export const isQuorumPossible = (sim: Simulator): boolean => canReachQuorum(sim.core, living(sim));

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
    const found = groups.find((group) => canReachQuorum(sim.core, [...living(sim), ...group]));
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
  if (canReachQuorum(sim.core, living(sim), true)) return { type: 'heal' };
  const able = sim.core.slots.filter((slot) => slot.life === 'frozen' || isStartable(slot));
  const frozen = smallestQuorumSubset(sim, able).find(({ life }) => life === 'frozen');
  if (frozen !== undefined) return { type: 'thaw', member: frozen.name };
  return canReachQuorum(sim.core, [...living(sim), ...able], true) ? { type: 'heal' } : undefined;
}
