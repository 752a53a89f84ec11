import type { ManualStep, Move } from '#protocol/manual-run.ts';
import { PUZZLE_MOVES_MAX, type Attempt } from '#protocol/puzzle.ts';
import { viewOf } from '#runtime/manual/view.ts';
import { defenseOf } from '#runtime/puzzles/defense.ts';
import { PuzzleRun, type Puzzle } from '#runtime/puzzles/puzzle-run.ts';

/** Plays moves until the puzzle is solved, or one of them is not possible. */
export function attemptPuzzle(puzzle: Puzzle, moves: readonly Move[]): Attempt {
  const run = new PuzzleRun(puzzle);
  const start = viewOf(run.cluster);
  const steps: ManualStep[] = [];
  for (const move of moves.slice(0, PUZZLE_MOVES_MAX)) {
    if (!run.play(move)) break;
    steps.push({ move, after: viewOf(run.cluster) });
  }
  const { goals, isSolved } = run;
  return {
    start,
    steps,
    goals,
    isSolved,
    damage: isSolved ? run.damage : undefined,
    possible: steps.length < PUZZLE_MOVES_MAX ? run.possible : [],
    rejected: isSolved || steps.length === moves.length ? undefined : steps.length,
    defense: isSolved ? defenseOf(puzzle, moves.slice(0, steps.length)) : undefined,
  };
}
