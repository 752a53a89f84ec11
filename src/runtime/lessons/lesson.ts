/**
 * A lesson (docs/lessons.md): a scenario file that begins with the word `lesson:`. What is said and asked stands
 * between the lines that are played. Its tree is here, text → tree in read-lesson.ts, what comes out of its run in
 * play-lesson.ts.
 */

import type { Predicate } from '#terminal/predicate/predicate.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import type { DecidedQuestion, LessonPanel, LessonText } from '#protocol/lesson.ts';

/** A condition and the line that it stands in, counted from 1. */
export interface LessonCondition {
  readonly line: number;
  readonly text: string;
  readonly predicate: Predicate;
}

/** What makes an answer true: `if` looks at the end of the beat, the others after each instant of it. */
export interface AnswerCondition {
  readonly when: 'if' | 'ever' | 'never';
  readonly line: number;
  /** Of an answer by a click `it` stands for what was clicked. */
  readonly text: string;
}

export interface LessonAnswer {
  readonly line: number;
  readonly text: LessonText;
  /** All must hold. */
  readonly conditions: readonly AnswerCondition[];
  /** The idea behind it, told to those who chose it and were wrong. */
  readonly idea: LessonText | undefined;
}

/** An answer by a click, on a member or on an index of the log. */
export interface LessonClick {
  readonly line: number;
  readonly on: 'member' | 'entry';
  readonly conditions: readonly AnswerCondition[];
  readonly idea: LessonText | undefined;
}

interface StepBase {
  /** Its first line, counted from 1. */
  readonly line: number;
  readonly text: LessonText;
  /** Told when the beat was played: why it went so. */
  readonly because: LessonText | undefined;
  readonly source: LessonText | undefined;
  /** The instant to look at again. */
  readonly moment: LessonCondition | undefined;
  /** Virtual time for one unit of wall time; undefined: as it is by itself. */
  readonly pace: number | undefined;
  /** Panels from this beat on; undefined: as before. */
  readonly show: readonly LessonPanel[] | undefined;
  /** A state of a cluster, as text: the learner is sent to ask whether it can happen. */
  readonly draw: string | undefined;
  /** An outcome of the beat: the learner is sent to ask when it was decided. */
  readonly decided: DecidedQuestion | undefined;
}

export interface TextStep extends StepBase {
  /** `see`: its commands are played while it is read. `understand`: what was learned. */
  readonly type: 'see' | 'understand';
}

export interface QuestionStep extends StepBase {
  readonly type: 'predict';
  readonly answers: readonly LessonAnswer[];
  readonly click: LessonClick | undefined;
  /** With this rule broken, others are. */
  readonly rule: BrokenRule | undefined;
  /** Lessons that explain it, by their names in the course: a question of a quiz has some. */
  readonly again: readonly string[];
}

export interface TaskStep extends StepBase {
  readonly type: 'do';
  readonly goal: LessonCondition;
  readonly hint: LessonText | undefined;
  /**
   * It is solved only if every confirmed value is still there; then the way of the lesson is shown beside the learner's
   * own.
   */
  readonly keepsData: boolean;
  /** The member that the learner decides for; undefined: none. */
  readonly takes: string | undefined;
}

export type LessonStep = TextStep | QuestionStep | TaskStep;

export interface Lesson {
  readonly title: LessonText;
  readonly chapter: LessonText | undefined;
  readonly belief: LessonText | undefined;
  readonly source: LessonText | undefined;
  /** Tags of the languages that it is written in, that of the lines without a tag first. */
  readonly languages: readonly string[];
  readonly beats: readonly LessonStep[];
  /** Lines behind which all is played unseen, up to the next beat. */
  readonly separators: readonly number[];
  /** What is played: the same file with the lesson's own lines empty, so that lines have the same numbers. */
  readonly script: string;
}

/** Whether its last page says what was known, and what deserves another look. */
export const isQuiz = ({ beats }: Lesson): boolean =>
  beats.some((beat) => beat.type === 'predict' && beat.again.length > 0);

/** What is wrong with a lesson, and in which line. */
export interface LessonProblem {
  readonly type: 'error';
  readonly line: number;
  readonly message: string;
}
