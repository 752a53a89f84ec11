/** Entry script of the worker that plays puzzles. It keeps no state between calls. */

import { expose } from 'comlink';
import type { PuzzleEngine } from '#protocol/puzzle.ts';
import { attemptPuzzle } from '#runtime/puzzles/attempt.ts';
import { readPuzzle } from '#runtime/puzzles/read-puzzle.ts';

const engine: PuzzleEngine = {
  read(text) {
    const read = readPuzzle(text);
    return Promise.resolve(read.type === 'ok' ? { ...read, puzzle: read.puzzle.view } : read);
  },
  attempt(text, moves) {
    const read = readPuzzle(text);
    if (read.type === 'error') throw new Error(`line ${read.line}: ${read.message}`);
    return Promise.resolve(attemptPuzzle(read.puzzle, moves));
  },
};

expose(engine);
