/** Break Raft puzzles, as the page sees them. */

import type { LessonText } from '#protocol/lesson-text.ts';
import type { ManualReplay, Move } from '#protocol/manual-run.ts';
import type { RaftRule } from '#protocol/raft-rules.ts';

export interface PuzzleView {
  readonly title: LessonText;
  /** Describes the starting position. */
  readonly intro: LessonText;
  /** The rule that this Raft lacks. Undefined if it is correct. */
  readonly missingRule: RaftRule | undefined;
  readonly goals: readonly LessonText[];
  /** From vague to specific. */
  readonly hints: readonly LessonText[];
  /** Shown once the puzzle is solved, or on request if it has no solution. */
  readonly explanation: LessonText;
  /** The IDs of the lessons that link to it. The first one teaches its idea. */
  readonly lessons: readonly string[];
  /** The best known solution. Undefined for the sandbox. */
  readonly solution: readonly Move[] | undefined;
}

/** The learner's moves with the rule restored. The last step is the one that the rule changes. */
export interface Defense extends ManualReplay {
  /** The member that applies the rule. */
  readonly member: string;
  /** What that member does instead. */
  readonly text: LessonText;
}

export interface Attempt extends ManualReplay {
  /** Every move that is possible now. */
  readonly possible: readonly Move[];
  /** Whether each of the puzzle's goals is met. */
  readonly goals: readonly boolean[];
  readonly isSolved: boolean;
  /** Set once a puzzle with a missing rule is solved. */
  readonly defense: Defense | undefined;
}
