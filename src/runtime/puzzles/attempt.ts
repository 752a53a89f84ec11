import type { Move } from '#protocol/manual-run.ts';
import { PUZZLE_MOVES_MAX, type Attempt } from '#protocol/puzzle.ts';
import { viewOf } from '#runtime/manual/view.ts';
import { defenseOf } from '#runtime/puzzles/defense.ts';
import { PuzzleRun, type Puzzle } from '#runtime/puzzles/puzzle-run.ts';
import { setbackOf } from '#runtime/puzzles/setbacks.ts';

/** Plays moves until the puzzle is solved, or one of them is not possible. */
export function attemptPuzzle(puzzle: Puzzle, moves: readonly Move[]): Attempt {
  const run = new PuzzleRun(puzzle);
  const start = viewOf(run.cluster);
  const steps: Attempt['steps'][number][] = [];
  let { goals } = run;
  let setback: Attempt['setback'];
  for (const move of moves.slice(0, PUZZLE_MOVES_MAX)) {
    if (!run.play(move)) break;
    const found = setbackOf(puzzle, run);
    const since =
      setback && setback.type === found?.setback.type ? setback.since : steps.length + 1;
    setback = found && { ...found.setback, since };
    ({ goals } = found ?? run);
    steps.push({ move, after: viewOf(run.cluster), goals });
  }
  const { isSolved } = run;
  return {
    start,
    steps,
    goals,
    setback,
    isSolved,
    damage: isSolved ? run.damage : undefined,
    possible: steps.length < PUZZLE_MOVES_MAX ? run.possible : [],
    rejected: isSolved || steps.length === moves.length ? undefined : steps.length,
    defense: isSolved ? defenseOf(puzzle, moves.slice(0, steps.length)) : undefined,
  };
}
