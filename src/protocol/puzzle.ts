/** Break Raft puzzles, as the page sees them. */

import type { LessonText } from '#protocol/lesson-text.ts';
import type { ManualReplay, ManualStep, Move } from '#protocol/manual-run.ts';
import type { RaftRule } from '#protocol/raft-rules.ts';

/** The most moves in one attempt. */
export const PUZZLE_MOVES_MAX = 300;

export interface PuzzleView {
  readonly title: LessonText;
  /** Describes the starting position. */
  readonly intro: LessonText;
  /** The rule that this Raft lacks. Undefined if it is correct. */
  readonly missingRule: RaftRule | undefined;
  readonly goals: readonly LessonText[];
  /** From vague to specific. */
  readonly hints: readonly LessonText[];
  /** Paragraphs shown once the puzzle is solved, or on request if it has no solution. */
  readonly explanation: readonly LessonText[];
  /** The IDs of the lessons that link to it. The first one teaches its idea. */
  readonly lessons: readonly string[];
  /** The best known solution. Undefined for the sandbox. */
  readonly solution: readonly Move[] | undefined;
  /** The solution that the hints lead to, which is the one that the page shows. */
  readonly walkthrough: readonly Move[] | undefined;
}

/** The learner's moves with the rule restored. The last step is the one that the rule changes. */
export interface Defense extends ManualReplay {
  /** The member that applies the rule. */
  readonly member: string;
  /** What that member does instead. */
  readonly text: LessonText;
}

/** The members, and the log index if any, that show that a goal is met. */
export interface Damage {
  readonly members: readonly string[];
  readonly index?: number;
}

/**
 * Why the progress so far cannot lead to a win. With a `value`, that write is of no further use,
 * although a new one may be. With `too-few-voters`, no moves reach the goal.
 */
export type Setback =
  | { readonly type: 'committed' | 'everywhere' | 'gone'; readonly value: string }
  | { readonly type: 'too-few-voters' };

export interface Attempt extends ManualReplay {
  readonly steps: readonly (ManualStep & { readonly goals: readonly boolean[] })[];
  /** Every move that is possible now. */
  readonly possible: readonly Move[];
  /** Whether each of the puzzle's goals has been met, and not wasted by a setback. */
  readonly goals: readonly boolean[];
  /** `since` is the number of the move that caused it. */
  readonly setback: (Setback & { readonly since: number }) | undefined;
  readonly isSolved: boolean;
  /** Set once the puzzle is solved, for the goal that was met last. */
  readonly damage: Damage | undefined;
  /** The index of a move that was not possible. The steps end before it. */
  readonly rejected: number | undefined;
  /** Set once a puzzle with a missing rule is solved. */
  readonly defense: Defense | undefined;
}

export interface PuzzleSummary extends Pick<PuzzleView, 'title' | 'lessons'> {
  readonly id: string;
  readonly missingRule?: RaftRule;
  /** The number of moves in the best known solution. */
  readonly best?: number;
}

export interface PuzzleError {
  readonly type: 'error';
  readonly line: number;
  readonly message: string;
}

/** Each call takes the text of a puzzle file, from the course or from a teacher. */
export interface PuzzleEngine {
  readonly read: (
    text: string,
  ) => Promise<{ readonly type: 'ok'; readonly puzzle: PuzzleView } | PuzzleError>;
  /** Plays until the win, even within a `deliver-all`. Rejects if `read` finds an error. */
  readonly attempt: (text: string, moves: readonly Move[]) => Promise<Attempt>;
}

export interface PuzzleRunner extends PuzzleEngine {
  /** Returns the file of one of the course's puzzles, or undefined if none has that ID. */
  readonly source: (id: string) => Promise<string | undefined>;
}
