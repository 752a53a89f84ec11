/** Derives the list of puzzles from content/puzzles, so that it shows without running any. */

import type { PuzzleSummary, PuzzleView } from '#protocol/puzzle.ts';
import { readPuzzle } from '#runtime/puzzles/read-puzzle.ts';

import { readContentFile } from './content-file.ts';

export const PUZZLE_CATALOG = 'src/web/shared/course/puzzles.json';

const readFile = (name: string): string =>
  readContentFile(new URL(`../../content/puzzles/${name}`, import.meta.url));

export function readPuzzleView(id: string): PuzzleView {
  const read = readPuzzle(readFile(`${id}.puzzle`));
  if (read.type === 'error') throw new Error(`${id}.puzzle:${read.line}: ${read.message}`);
  return read.puzzle.view;
}

function summarize(id: string): PuzzleSummary {
  const { title, lessons, missingRule, solution } = readPuzzleView(id);
  return {
    id,
    title,
    lessons,
    ...(missingRule && { missingRule }),
    ...(solution && { best: solution.length }),
  };
}

export const puzzleIds = (): readonly string[] =>
  // A test compares this list with the folder.
  JSON.parse(readFile('order.json')) as readonly string[];

export const puzzleCatalog = (): readonly PuzzleSummary[] => puzzleIds().map(summarize);
