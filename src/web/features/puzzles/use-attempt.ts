import { useRef, useState } from 'react';
import type { Move } from '#protocol/manual-run.ts';
import { formatMove } from '#protocol/move-text.ts';
import type { Attempt } from '#protocol/puzzle.ts';
import { movesOf, type OpenPuzzle } from '#web/features/puzzles/open-puzzle.ts';
import { useActions } from '#web/shared/hooks/playground-context.ts';

interface Line {
  readonly moves: readonly Move[];
  /** The attempt that Start over ended. Undo returns to it. */
  readonly abandoned?: Line | undefined;
}

export interface AttemptControls {
  readonly attempt: Attempt;
  readonly canUndo: boolean;
  readonly move: (move: Move) => void;
  readonly undo: () => void;
  /** Undoes every move after the first `count`. */
  readonly keep: (count: number) => void;
  readonly startOver: () => void;
}

/** Plays and saves the learner's moves. Changes are queued, so quick presses all count. */
export function useAttempt({ id, first, play }: OpenPuzzle): AttemptControls {
  const { savePuzzle } = useActions();
  const [state, setState] = useState({ attempt: first, canUndo: first.steps.length > 0 });
  const [failure, setFailure] = useState<Error>();
  const queue = useRef<Promise<Line>>(undefined);
  if (failure !== undefined) throw failure;
  const apply = async (edit: (line: Line) => Line): Promise<Line> => {
    const { moves: wanted, abandoned } = edit((await queue.current) ?? { moves: movesOf(first) });
    const attempt = await play(wanted);
    const moves = movesOf(attempt);
    setState({ attempt, canUndo: moves.length > 0 || abandoned !== undefined });
    if (id !== undefined)
      savePuzzle(id, {
        moves: moves.map(formatMove),
        best: attempt.isSolved ? moves.length : undefined,
      });
    return { moves, abandoned };
  };
  const change = (edit: (line: Line) => Line): void => {
    queue.current = apply(edit);
    queue.current.catch(setFailure);
  };
  return {
    ...state,
    move: (move) => change((line) => ({ ...line, moves: [...line.moves, move] })),
    undo: () =>
      change((line) =>
        line.moves.length === 0
          ? (line.abandoned ?? line)
          : { ...line, moves: line.moves.slice(0, -1) },
      ),
    keep: (count) => change((line) => ({ ...line, moves: line.moves.slice(0, count) })),
    startOver: () =>
      change((line) => (line.moves.length === 0 ? line : { moves: [], abandoned: line })),
  };
}
