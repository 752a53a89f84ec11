/** Reads each member's term, vote and last log index from its memory and from its disk. */

import { NO_NODE, nodeId } from '#base/brand.ts';
import type { MemberPersistence, PersistentState } from '#protocol/data/persistent-state.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { folderOf } from '#sim/files/member-files.ts';
import { directoryOf, isLoaded } from '#sim/state/sim-member.ts';

type RawState = Omit<PersistentState, 'vote'> & { readonly vote: bigint };

export function readPersistentStates(run: ReadableRun): Promise<readonly MemberPersistence[]> {
  const named = ({ term, vote, lastIndex }: RawState): PersistentState => ({
    term,
    vote: vote === NO_NODE ? undefined : run.actorNames.nodeName(nodeId(vote)),
    lastIndex,
  });
  return Promise.all(
    run.sim.core.slots.map(async (slot) => {
      const memory = isLoaded(slot) ? slot.status : undefined;
      const folder = folderOf(slot, directoryOf(slot));
      const disk = await run.ask(slot.actor, { type: 'durable', folder });
      return { name: slot.name, memory: memory && named(memory), disk: disk && named(disk) };
    }),
  );
}
