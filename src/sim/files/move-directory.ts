/** Implements `mv` for a stopped member's data directory, which runbooks do before a restore. */

import { isRunning } from '#base/process-status.ts';
import { resolvePath } from '#terminal/file-request.ts';
import { isMemberPath, memberPath } from '#sim/files/member-files.ts';
import { databaseIn, setDatabase, type SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';

interface Move {
  readonly path: string;
  readonly to: string;
}

/** Returns the directory's owner if the move is allowed. */
export function movableOwner(core: SimState, { path, to }: Move): SimMember | undefined {
  const place = memberPath(core, path);
  if (place?.within !== '' || isRunning(place.slot) || isMemberPath(core, to)) return undefined;
  const above = core.files.do({ type: 'list', path: resolvePath('..', to) });
  const hasFolder =
    resolvePath('..', to) === resolvePath('..', path) || (above.type === 'names' && above.folder);
  const isTaken =
    core.files.do({ type: 'list', path: to }).type === 'names' ||
    core.slots.some((slot) => slot !== place.slot && slot.directories.includes(to));
  return hasFolder && !isTaken ? place.slot : undefined;
}

/**
 * Moves a data directory by remapping its path. The files stay in place on the member's disk.
 * @returns whether it was moved
 */
export function moveDirectory(core: SimState, { path, to }: Move): boolean {
  const slot = movableOwner(core, { path, to });
  if (slot === undefined) return false;
  const swapped = (one: string): string => (one === path ? to : one === to ? path : one);
  slot.directories = slot.directories.map(swapped);
  slot.begun = slot.begun.map(swapped);
  setDatabase(slot, databaseIn(slot, path), to);
  core.files.do({ type: 'rename', path, to }); // Also move any ordinary files next to `member`.
  return true;
}
