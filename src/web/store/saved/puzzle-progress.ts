/** Progress in the Break Raft puzzles. It is a part of the course's progress. */

import { fieldsOf } from '#base/serializable.ts';

export interface PuzzleProgress {
  /** The moves of the current attempt, written as in a puzzle file. */
  readonly moves: readonly string[];
  /** The length of the shortest solution so far. Undefined until the puzzle is solved. */
  readonly best?: number | undefined;
}

/** Keyed by puzzle ID. */
export type PuzzleRecords = Readonly<Record<string, PuzzleProgress>>;

export function isPuzzleProgress(value: unknown): value is PuzzleProgress {
  const { moves, best = 1 } = fieldsOf(value);
  return (
    Array.isArray(moves) &&
    moves.every((move) => typeof move === 'string') &&
    typeof best === 'number' &&
    Number.isSafeInteger(best) &&
    best > 0
  );
}

/** Parses stored records, and leaves out the invalid ones. Returns undefined if none remain. */
export function puzzlesFrom(value: unknown): PuzzleRecords | undefined {
  const valid = Object.entries(fieldsOf(value)).flatMap(([id, each]) =>
    isPuzzleProgress(each) ? [[id, each] as const] : [],
  );
  return valid.length === 0 ? undefined : Object.fromEntries(valid);
}

/** Combines records. Each puzzle keeps its shortest solution, and the preferred moves. */
export function joinPuzzles(
  preferred: PuzzleRecords = {},
  others: PuzzleRecords = {},
): PuzzleRecords | undefined {
  const all = new Map(Object.entries(others));
  for (const [id, record] of Object.entries(preferred)) {
    const best = all.get(id)?.best;
    all.set(
      id,
      best !== undefined && best < (record.best ?? Infinity) ? { ...record, best } : record,
    );
  }
  return all.size === 0 ? undefined : Object.fromEntries(all);
}
