/** The puzzle worker and the course's puzzle files, each loaded on demand. */

import type { PuzzleRunner } from '#protocol/puzzle.ts';
import { puzzleEngine } from '#runtime/browser/puzzles/puzzle-engine.ts';

const LOADERS = import.meta.glob<string>('../../../content/puzzles/*.puzzle', {
  query: '?raw',
  import: 'default',
});

export const puzzleRunner: PuzzleRunner = {
  ...puzzleEngine,
  source: async (id) => await LOADERS[`../../../content/puzzles/${id}.puzzle`]?.(),
};
