/** Whether a majority can meet, and what it would take. */

import { canComeBack, type Slot } from '#sim/state/slot.ts';
import type { World } from '#sim/world/world.ts';
import type { Remedy } from '#protocol/frame.ts';

/**
 * Whether some member could ask a majority of its voters and hear their answers, itself among them, if these members
 * ran.
 * @param isHealed as if nothing were cut
 */
function canMeet({ core: { links, slots } }: World, running: readonly Slot[], isHealed = false): boolean {
  return running.some(({ actor, status }) => {
    const near = running.filter((other) => isHealed || !(links.isCut(actor, other.actor) || links.isCut(other.actor, actor)));
    // Who has just begun knows of no voters yet: all members count.
    if (status === undefined || status.voters.length === 0) return near.length * 2 > slots.length;
    const { id, voters } = status;
    return voters.includes(id) && voters.filter((voter) => near.some((other) => other.status?.id === voter)).length * 2 > voters.length;
  });
}

const living = (world: World): readonly Slot[] => world.core.slots.filter(({ life }) => life === 'up');
const isStartable = (slot: Slot): boolean => (slot.life === 'dead' || slot.life === 'crashed') && canComeBack(slot);

/** Whether the members that run could elect a leader. */
export const isQuorumPossible = (world: World): boolean => canMeet(world, living(world));

/** The fewest of some members with whom a majority could meet; empty if all of them are not enough. */
function fewestOf(world: World, able: readonly Slot[]): readonly Slot[] {
  let groups: readonly (readonly Slot[])[] = [[]];
  for (let size = 1; size <= able.length; size++) {
    groups = groups.flatMap((group) => able.slice(able.indexOf(group.at(-1) as Slot) + 1).map((slot) => [...group, slot])); // -1 for none
    const found = groups.find((group) => canMeet(world, [...living(world), ...group]));
    if (found !== undefined) return found;
  }
  return [];
}

/** The fewest members that need only be started again for a majority to meet; empty if that does not help. */
export const rescueOf = (world: World): readonly string[] => fewestOf(world, world.core.slots.filter(isStartable)).map(({ name }) => name);

/** What brings a majority nearer where none can meet and starting members is not enough; undefined if nothing does. */
export function remedyOf(world: World): Remedy | undefined {
  if (canMeet(world, living(world), true)) return { type: 'heal' };
  const able = world.core.slots.filter((slot) => slot.life === 'frozen' || isStartable(slot));
  const frozen = fewestOf(world, able).find(({ life }) => life === 'frozen');
  if (frozen !== undefined) return { type: 'thaw', member: frozen.name };
  return canMeet(world, [...living(world), ...able], true) ? { type: 'heal' } : undefined;
}
