/**
 * Builds a printable lesson sheet for instructors, with the text, questions, answers and estimated
 * duration.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import {
  commandsOf,
  type Lesson,
  type LessonStep,
  type TaskAction,
  type TaskStep,
} from '#runtime/lessons/lesson.ts';
import type { PlayedStep, PlayedLesson } from '#runtime/lessons/played-lesson.ts';
import type { LessonSheet, SheetStep } from '#protocol/lesson.ts';
import type { LessonText } from '#protocol/lesson-text.ts';

/** Speed of reading English aloud. */
const WORDS_A_SECOND = 2.2;
/** Seconds allowed for voting, tasks and discussion, by step type. */
const TALK: Readonly<Record<LessonStep['type'], number>> = {
  see: 5,
  predict: 50,
  do: 60,
  understand: 20,
};
/** Approximate playback speed for steps that do not set one. */
const USUAL_SPEED = 1 / 4;
/** Maximum time spent watching one step, in seconds. */
const WATCHED_MAX = 40;
/** Time allowed for a guided step's animation, in seconds. */
const GUIDED_WATCHED = 7;

const wordsOf = (text: LessonText | undefined): number =>
  Object.values(text ?? {})[0]?.split(/\s+/).length ?? 0;

/**
 * Estimates the seconds that a step takes in class.
 * @param micros the step's virtual duration, which matters only in an unguided lesson
 */
export function classSecondsOf(step: LessonStep, micros = 0): number {
  const { text, because, guide } = step;
  const choices =
    step.type === 'predict'
      ? step.answers.map((answer) => answer.text)
      : step.type === 'do'
        ? step.actions.map(({ label }) => label)
        : [];
  const texts = [text, because, guide?.sampleAnswer, ...choices];
  const read = texts.reduce((sum, each) => sum + wordsOf(each), 0) / WORDS_A_SECOND;
  const talk = guide?.sampleAnswer === undefined ? TALK[step.type] : TALK.do;
  const played = micros / MICROS_PER_SECOND / (step.pace ?? USUAL_SPEED);
  return Math.round(
    talk + read + (guide === undefined ? Math.min(WATCHED_MAX, played) : GUIDED_WATCHED),
  );
}

function actionsOf({ actions }: TaskStep, solution: readonly string[]): SheetStep['actions'] {
  const startOf = ({ lines }: TaskAction): number =>
    lines.every((line) => solution.includes(line))
      ? solution.findIndex((line) => line === lines[0])
      : -1;
  const used = actions.filter((each) => startOf(each) >= 0);
  const inOrder = used.toSorted((a, b) => startOf(a) - startOf(b));
  return actions.map((action) => ({
    label: action.label,
    lines: action.lines,
    idea: action.idea,
    order: used.includes(action) ? inOrder.indexOf(action) + 1 : undefined,
  }));
}

function stepOf(step: LessonStep, played: PlayedStep, commands: readonly string[]): SheetStep {
  const right = played.choices.filter(({ isTrue }) => isTrue).map(({ name }) => name);
  const { type, text, because, guide } = step;
  const question = step.type === 'predict' ? step : undefined;
  const task = step.type === 'do' ? step : undefined;
  return {
    type,
    text,
    because,
    answers: (question?.answers ?? []).map((answer, i) => ({
      text: answer.text,
      idea: answer.idea,
      isTrue: right.includes(`${i + 1}`),
    })),
    clicked: question?.click === undefined ? undefined : right[0],
    clickable: question?.click === undefined ? [] : played.choices.map(({ name }) => name),
    way: task?.actions.length === 0 && task.takes === undefined ? commands : [],
    actions: task === undefined ? [] : actionsOf(task, commands),
    hint: task?.hint,
    guided: guide && {
      snippet: guide.snippet,
      notes: guide.notes,
      sampleAnswer: guide.sampleAnswer,
    },
    seconds: classSecondsOf(step, played.to - played.from),
  };
}

export function sheetOf(name: string, lesson: Lesson, { steps }: PlayedLesson): LessonSheet {
  const { title, chapter, belief, source } = lesson;
  return {
    name,
    title,
    chapter,
    belief,
    source,
    steps: lesson.steps.flatMap((step, i) => {
      const played = steps[i];
      return played === undefined ? [] : [stepOf(step, played, commandsOf(lesson, i))];
    }),
  };
}
