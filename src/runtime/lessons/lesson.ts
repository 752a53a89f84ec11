/**
 * Syntax tree of a lesson (see docs/reference/lesson-format.md). A lesson is a scenario file that
 * starts with `lesson:` and mixes text and questions with commands. read-lesson.ts parses it and
 * play-lesson.ts runs it.
 */

import type { Predicate } from '#terminal/predicate/predicate.ts';
import type { TextGoal } from '#runtime/lessons/guided/text-goal.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import type { DecisionPointQuestion, LessonPanel } from '#protocol/lesson.ts';
import type { ExampleLabel } from '#protocol/example-labels.ts';
import type { RaftRule } from '#protocol/raft-rules.ts';
import type { StepEnding } from '#protocol/step-ending.ts';
import { formatLessonMistake, type LessonMistake } from '#protocol/lesson-mistake.ts';
import type { LessonText } from '#protocol/lesson-text.ts';
import type { GuidedView, LessonHighlight, LessonPicture } from '#protocol/lesson-picture.ts';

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

/** What a step of a guided lesson shows. */
export interface StepGuide extends Pick<
  GuidedView,
  'caption' | 'snippet' | 'notes' | 'sampleAnswer'
> {
  /** Carried over from the previous step, unless this one sets it. */
  readonly picture: LessonPicture;
  /** Replaces a picture that would give away the answer, until the learner has chosen. */
  readonly pictureBefore?: LessonPicture;
  readonly highlights: readonly LessonHighlight[];
  /** The rules that this step adds to the rule card. */
  readonly teaches?: readonly RaftRule[];
  readonly ending: StepEnding;
  /** The highlights once the step has played. */
  readonly highlightsAfter: readonly LessonHighlight[];
}

/** A short text that the picture shows once its condition has held. */
export interface LessonLabel extends Pick<ExampleLabel, 'text' | 'place'> {
  readonly when: LessonCondition;
}

/** A button in a guided task. */
export interface TaskAction {
  readonly line: number;
  readonly label: LessonText;
  readonly lines: readonly string[];
  /** Where each of `lines` is in the file. */
  readonly lineNumbers: readonly number[];
  /** What goes wrong if this is not the solution's next move. */
  readonly idea: LessonText | undefined;
  /** Must hold after the action has played as the first move. */
  readonly claims: readonly LessonCondition[];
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
  /** Must hold at the end of the step. */
  readonly checks: readonly LessonCondition[];
  /** Each must have become true by the end of the step. */
  readonly labels: readonly LessonLabel[];
  /** Set on every step of a guided lesson. */
  readonly guide: StepGuide | undefined;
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
  /** Undefined only if there is a `textGoal`. */
  readonly goal: LessonCondition | undefined;
  readonly textGoal: TextGoal | undefined;
  /** Must not hold at any time during the task. */
  readonly never: LessonCondition | undefined;
  /** How long the learner's own route may take to reach the goal, if longer than the solution. */
  readonly withinMicros: number | undefined;
  /** Replaces `because` if the learner did not follow the solution. */
  readonly otherwise: LessonText | undefined;
  readonly actions: readonly TaskAction[];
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
  /** The parts that an unguided lesson adds to the playground's own views. */
  readonly picture: LessonPicture | undefined;
  /** Whether only bold terms show their glossary definitions. */
  readonly marksOnlyBold: boolean;
  /** Language tags, starting with the language of untagged lines. */
  readonly languages: readonly string[];
  readonly steps: readonly LessonStep[];
  /** Line numbers of separators. Commands between a separator and the next step run hidden. */
  readonly separators: readonly number[];
  /** Line numbers of the texts for the learner, and of their translations. */
  readonly textLines: readonly number[];
  /**
   * The scenario to run: the file with its directives blanked out, which preserves line numbers.
   */
  readonly script: string;
}

/** Returns whether a lesson is a quiz, which ends with results and lessons to review. */
export const isQuiz = ({ steps }: Lesson): boolean =>
  steps.some((step) => step.type === 'predict' && step.again.length > 0);

export const isGuided = ({ steps }: Lesson): boolean => steps[0]?.guide !== undefined;

/** Returns the commands of a step, without comments and the hidden setup that follows. */
export function commandsOf({ steps, separators, script }: Lesson, step: number): readonly string[] {
  const first = steps[step]?.line ?? Infinity;
  const next = steps[step + 1]?.line ?? Infinity;
  const end = separators.find((line) => line > first && line < next) ?? next;
  return script
    .split('\n')
    .slice(first, end - 1)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
}

/** An error in a lesson, with its line number. */
export interface LessonError {
  readonly type: 'error';
  readonly line: number;
  readonly message: string;
  /** The facts behind the message, if the page can translate it. */
  readonly mistake?: LessonMistake;
}

export const lessonError = (line: number, message: string): LessonError => ({
  type: 'error',
  line,
  message,
});

export const mistakeAt = (line: number, mistake: LessonMistake): LessonError => ({
  ...lessonError(line, formatLessonMistake(mistake)),
  mistake,
});
