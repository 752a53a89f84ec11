/** Whether a majority can meet, and what it would take. */

import { canComeBack, type SimMember } from '#sim/state/sim-member.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { Remedy } from '#protocol/frame.ts';

/**
 * Whether some member could ask a majority of its voters and hear their answers, itself among them, if these members
 * ran.
 * @param isHealed as if nothing were cut
 */
function canMeet(
  { core: { links, slots } }: Simulator,
  running: readonly SimMember[],
  isHealed = false,
): boolean {
  return running.some(({ actor, status }) => {
    const near = running.filter(
      (other) => isHealed || !(links.isCut(actor, other.actor) || links.isCut(other.actor, actor)),
    );
    // Who has just begun knows of no voters yet: all members count.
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
const isStartable = (slot: SimMember): boolean =>
  (slot.life === 'dead' || slot.life === 'crashed') && canComeBack(slot);

/** Whether the members that run could elect a leader. */
export const isQuorumPossible = (sim: Simulator): boolean => canMeet(sim, living(sim));

/** The fewest of some members with whom a majority could meet; empty if all of them are not enough. */
function fewestOf(sim: Simulator, able: readonly SimMember[]): readonly SimMember[] {
  let groups: readonly (readonly SimMember[])[] = [[]];
  for (let size = 1; size <= able.length; size++) {
    groups = groups.flatMap((group) =>
      able.slice(able.indexOf(group.at(-1) as SimMember) + 1).map((slot) => [...group, slot]),
    ); // -1 for none
    const found = groups.find((group) => canMeet(sim, [...living(sim), ...group]));
    if (found !== undefined) return found;
  }
  return [];
}

/** The fewest members that need only be started again for a majority to meet; empty if that does not help. */
export const rescueOf = (sim: Simulator): readonly string[] =>
  fewestOf(sim, sim.core.slots.filter(isStartable)).map(({ name }) => name);

/** What brings a majority nearer where none can meet and starting members is not enough; undefined if nothing does. */
export function remedyOf(sim: Simulator): Remedy | undefined {
  if (canMeet(sim, living(sim), true)) return { type: 'heal' };
  const able = sim.core.slots.filter((slot) => slot.life === 'frozen' || isStartable(slot));
  const frozen = fewestOf(sim, able).find(({ life }) => life === 'frozen');
  if (frozen !== undefined) return { type: 'thaw', member: frozen.name };
  return canMeet(sim, [...living(sim), ...able], true) ? { type: 'heal' } : undefined;
}
