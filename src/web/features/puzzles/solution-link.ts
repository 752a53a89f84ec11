/** The fragment that shares a solution, such as `#moves=timeout_S1,deliver-all`. */

import type { Move } from '#protocol/manual-run.ts';
import { formatMoves, parseMoves } from '#protocol/move-text.ts';
import { MOVES_FRAGMENT } from '#web/store/navigation/route.ts';

export const solutionFragment = (moves: readonly Move[]): string =>
  MOVES_FRAGMENT + formatMoves(moves).replaceAll(' ', '_');

/** Returns undefined if the fragment is damaged. Some mail programs escape the commas. */
export const movesInFragment = (fragment: string): readonly Move[] | undefined =>
  parseMoves(
    fragment.slice(MOVES_FRAGMENT.length).replaceAll(/_|%20/g, ' ').replaceAll(/%2C/gi, ','),
  );
