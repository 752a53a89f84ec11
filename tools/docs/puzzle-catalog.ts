/** Derives the list of puzzles from content/puzzles, so that it shows without running any. */

import type { PuzzleSummary } from '#protocol/puzzle.ts';
import { readPuzzle } from '#runtime/puzzles/read-puzzle.ts';

import { readContentFile } from './content-file.ts';

export const PUZZLE_CATALOG = 'src/web/shared/course/puzzles.json';

const readFile = (name: string): string =>
  readContentFile(new URL(`../../content/puzzles/${name}`, import.meta.url));

function summarize(id: string): PuzzleSummary {
  const read = readPuzzle(readFile(`${id}.puzzle`));
  if (read.type === 'error') throw new Error(`${id}.puzzle:${read.line}: ${read.message}`);
  const { title, lessons, missingRule, solution } = read.puzzle.view;
  return {
    id,
    title,
    lessons,
    ...(missingRule && { missingRule }),
    ...(solution && { best: solution.length }),
  };
}

export const puzzleCatalog = (): readonly PuzzleSummary[] =>
  // A test compares this list with the folder.
  (JSON.parse(readFile('order.json')) as readonly string[]).map(summarize);
