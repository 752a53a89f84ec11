/** Loads a puzzle with the moves of a link, or else with the learner's saved moves. */

import { assert } from '#base/assert.ts';
import type { ManualReplay, Move } from '#protocol/manual-run.ts';
import { parseMove } from '#protocol/move-text.ts';
import type { Attempt, PuzzleRunner, PuzzleView } from '#protocol/puzzle.ts';
import { movesInFragment } from '#web/features/puzzles/solution-link.ts';
import { MOVES_FRAGMENT } from '#web/store/navigation/route.ts';

export interface OpenPuzzle {
  /** Undefined for a puzzle from a file. */
  readonly id: string | undefined;
  readonly puzzle: PuzzleView;
  readonly play: (moves: readonly Move[]) => Promise<Attempt>;
  readonly first: Attempt;
  readonly walkthrough: Attempt | undefined;
  /** Whether `first` came from a link, so that it must not be saved. */
  readonly isShared?: boolean;
  readonly problem?: 'link' | 'saved-move' | undefined;
}

export const movesOf = ({ steps }: ManualReplay): readonly Move[] => steps.map(({ move }) => move);

export async function openPuzzle(
  runner: PuzzleRunner,
  source: string,
  puzzle: PuzzleView,
  moves: readonly Move[] = [],
): Promise<OpenPuzzle> {
  const play = (all: readonly Move[]): Promise<Attempt> => runner.attempt(source, all);
  const [first, walkthrough] = await Promise.all([
    play(moves),
    puzzle.walkthrough && play(puzzle.walkthrough),
  ]);
  return { id: undefined, puzzle, play, first, walkthrough };
}

export async function openBuiltIn(
  runner: PuzzleRunner,
  id: string,
  saved: readonly string[],
  fragment: string,
): Promise<OpenPuzzle> {
  const source = await runner.source(id);
  assert(source !== undefined, () => `no source for the puzzle ${id}`);
  const read = await runner.read(source);
  assert(read.type === 'ok', () => `the puzzle ${id} is invalid`);
  const parsed = saved.map(parseMove);
  const moves = parsed
    .slice(0, [...parsed, undefined].indexOf(undefined))
    .filter((move) => move !== undefined);
  const own = { ...(await openPuzzle(runner, source, read.puzzle, moves)), id };
  if (!fragment.startsWith(MOVES_FRAGMENT))
    return { ...own, problem: own.first.steps.length < saved.length ? 'saved-move' : undefined };
  const first = await own.play(movesInFragment(fragment) ?? []);
  return first.isSolved ? { ...own, first, isShared: true } : { ...own, problem: 'link' };
}
