/**
 * Syntax tree of a lesson (see docs/reference/lesson-format.md). A lesson is a scenario file that
 * starts with `lesson:` and mixes text and questions with commands. read-lesson.ts parses it and
 * play-lesson.ts runs it.
 */

import type { Predicate } from '#terminal/predicate/predicate.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import type { DecisionPointQuestion, LessonPanel, LessonText } from '#protocol/lesson.ts';

/** A condition and its 1-based line number. */
export interface LessonCondition {
  readonly line: number;
  readonly text: string;
  readonly predicate: Predicate;
}

/**
 * A condition for an answer to be correct. `if` is checked at the end of the lesson step, and
 * `ever` and `never` after each simulation step.
 */
export interface AnswerCondition {
  readonly when: 'if' | 'ever' | 'never';
  readonly line: number;
  /** In a click answer, `it` refers to the clicked item. */
  readonly text: string;
}

export interface LessonAnswer {
  readonly line: number;
  readonly text: LessonText;
  /** All must hold. */
  readonly conditions: readonly AnswerCondition[];
  /** The misconception behind this answer, shown to learners who choose it incorrectly. */
  readonly idea: LessonText | undefined;
}

/** An answer given by clicking a member or a log index. */
export interface LessonClick {
  readonly line: number;
  readonly on: 'member' | 'entry';
  readonly conditions: readonly AnswerCondition[];
  readonly idea: LessonText | undefined;
}

interface StepBase {
  /** First line of the step, 1-based. */
  readonly line: number;
  readonly text: LessonText;
  /** Explanation shown after the step has played. */
  readonly because: LessonText | undefined;
  readonly source: LessonText | undefined;
  /** The moment that the learner can revisit. */
  readonly moment: LessonCondition | undefined;
  /** Virtual time per unit of wall time. Undefined means the default speed. */
  readonly pace: number | undefined;
  /** Panels to show from this step on. Undefined leaves them unchanged. */
  readonly show: readonly LessonPanel[] | undefined;
  /** A state sketch, as text, that the learner can check for reachability. */
  readonly draw: string | undefined;
  /** An outcome of the step whose decision point the learner can look for. */
  readonly decided: DecisionPointQuestion | undefined;
}

export interface TextStep extends StepBase {
  /** `see` runs its commands while the learner reads. `understand` states the takeaway. */
  readonly type: 'see' | 'understand';
}

export interface QuestionStep extends StepBase {
  readonly type: 'predict';
  readonly answers: readonly LessonAnswer[];
  readonly click: LessonClick | undefined;
  /** A Raft rule that changes the correct answer when it is broken. */
  readonly rule: BrokenRule | undefined;
  /** Names of the lessons that explain this question. Set on quiz questions. */
  readonly again: readonly string[];
}

export interface TaskStep extends StepBase {
  readonly type: 'do';
  readonly goal: LessonCondition;
  readonly hint: LessonText | undefined;
  /**
   * Whether a solution must preserve every acknowledged write. If so, the lesson's solution is
   * shown next to the learner's.
   */
  readonly keepsData: boolean;
  /** The member that the learner controls, if any. */
  readonly takes: string | undefined;
}

export type LessonStep = TextStep | QuestionStep | TaskStep;

export interface Lesson {
  readonly title: LessonText;
  readonly chapter: LessonText | undefined;
  readonly belief: LessonText | undefined;
  readonly source: LessonText | undefined;
  /** Language tags, starting with the language of untagged lines. */
  readonly languages: readonly string[];
  readonly beats: readonly LessonStep[];
  /** Line numbers of separators. Commands between a separator and the next step run hidden. */
  readonly separators: readonly number[];
  /**
   * The scenario to run: the file with its directives blanked out, which preserves line numbers.
   */
  readonly script: string;
}

/** Returns whether a lesson is a quiz, which ends with results and lessons to review. */
export const isQuiz = ({ beats }: Lesson): boolean =>
  beats.some((beat) => beat.type === 'predict' && beat.again.length > 0);

/** An error in a lesson, with its line number. */
export interface LessonError {
  readonly type: 'error';
  readonly line: number;
  readonly message: string;
}
