/** The order of the rows in the Runs dialog. */

import type { SavedRun } from '#protocol/saved-runs.ts';

/** This tab's row stays, and keeps the focus, when its run gets a new ID or is replaced. */
export const keyOf = ({ id, openIn }: SavedRun): string => (openIn === 'this-tab' ? openIn : id);

const groupOf = ({ name, openIn }: SavedRun): number =>
  openIn === 'this-tab' ? 0 : name === '' ? 2 : 1;

/**
 * Puts this tab's run first, then the named runs, and then the others. Unless there is a new run,
 * the rows in `shown` keep their order, so that naming one does not move it away from the pointer.
 */
export function inListOrder(
  runs: readonly SavedRun[],
  shown: readonly SavedRun[] = [],
): readonly SavedRun[] {
  const places = new Map(shown.map((run, place) => [keyOf(run), place]));
  const isKnown = runs.every((run) => places.has(keyOf(run)));
  const rankOf = (run: SavedRun): number =>
    (isKnown ? places.get(keyOf(run)) : undefined) ?? groupOf(run);
  return runs.toSorted((a, b) => rankOf(a) - rankOf(b));
}
