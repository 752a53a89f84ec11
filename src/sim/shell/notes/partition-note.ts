import type { TerminalNote } from '#base/notes/terminal-note.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/** Returns a note if the partition that was just applied has only one side. */
export function unsplitNote({ slots, links }: SimState): TerminalNote | undefined {
  // Removed members that the command does not list form a side, which separates nothing.
  const removed = slots.filter(({ ended }) => ended === 'removed');
  const sides = links.sides.filter((side) =>
    side.some((actor) => !removed.some((slot) => slot.actor === actor)),
  );
  if (sides.length > 1) return undefined;
  const names = slots.filter((slot) => !removed.includes(slot)).map(({ name }) => name);
  const example = names.length > 1 ? names : ['etcd-1', 'etcd-2', 'etcd-3'];
  return {
    id: 'nothing-split',
    lines: [`play partition ${example.slice(0, -1).join(',')} / ${example.at(-1)}`],
  };
}
