import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { assert } from '#base/assert.ts';
import { createPrng } from '#base/prng.ts';
import { sampleSize } from '#base/testing/sampling.ts';
import type { Move } from '#protocol/manual-run.ts';
import { formatMoves } from '#protocol/move-text.ts';
import { PuzzleRun } from '#runtime/puzzles/puzzle-run.ts';
import { readPuzzle } from '#runtime/puzzles/read-puzzle.ts';
import { setbackOf } from '#runtime/puzzles/setbacks.ts';
import { movesOf, randomMove } from '#runtime/testing/manual-moves.ts';

const FILE = new URL('../../../content/puzzles/two-majorities.puzzle', import.meta.url);
const read = readPuzzle(readFileSync(FILE, 'utf8'));
assert(read.type === 'ok', 'the puzzle must be valid');
const { puzzle } = read;
const { solution = [], walkthrough = [] } = puzzle.view;

/** Every ending of the known attacks, with the members in every order. Random play rarely wins. */
const ATTACKS = ['123', '132', '213', '231', '312', '321'].flatMap((order) =>
  [solution, walkthrough].flatMap((moves) => {
    const renamed = movesOf(
      formatMoves(moves).replaceAll(
        /S(\d)/g,
        (_, number) => `S${order.charAt(Number(number) - 1)}`,
      ),
    );
    return renamed.map((_, at) => renamed.slice(at));
  }),
);

const canWin = (moves: readonly Move[]): boolean =>
  ATTACKS.some((attack) => new PuzzleRun(puzzle).playAll([...moves, ...attack]).isSolved);

/** Strays from a known attack, up to the first position that is reported as a dead end. */
function deadEnd(seed: number): readonly Move[] {
  const prng = createPrng(seed, 'dead end');
  for (;;) {
    const run = new PuzzleRun(puzzle);
    const planned = [...(seed % 2 === 0 ? solution : walkthrough)];
    const moves: Move[] = [];
    while (!run.isSolved && moves.length < 20) {
      const next = prng.nextBelow(3) === 0 ? undefined : planned.shift();
      const move = next ?? randomMove(prng, run.possible);
      if (run.play(move)) moves.push(move);
      if (setbackOf(puzzle, run)?.setback.type === 'too-few-voters') return moves;
    }
  }
}

it('still finds a win while only the leader knows of a removal', () => {
  expect(canWin(walkthrough.slice(0, 5))).toBe(true);
});

it('finds no win from a position that is reported to have too few voters', () => {
  const positions = Array.from({ length: sampleSize(10) }, (_, seed) => deadEnd(seed));
  expect(positions.filter(canWin).map(formatMoves)).toEqual([]);
});
