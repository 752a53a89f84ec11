/** The built-in puzzles, in order. The build generates their list from `content`. */

import type { PuzzleSummary } from '#protocol/puzzle.ts';
import { RAFT_RULES } from '#protocol/raft-rules.ts';
import puzzles from '#web/shared/course/puzzles.json' with { type: 'json' };
import type { Route } from '#web/store/navigation/route.ts';

export const PUZZLES: readonly PuzzleSummary[] = puzzles.map(({ missingRule: id, ...puzzle }) => {
  const missingRule = RAFT_RULES.find((rule) => rule === id);
  return missingRule === undefined ? puzzle : { ...puzzle, missingRule };
});

/** Returns the address of a puzzle, or of their list. */
export const puzzleRoute = (id?: string): Route => ({
  page: 'course',
  path: id === undefined ? 'puzzles' : `puzzles/${id}`,
});
