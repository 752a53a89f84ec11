/**
 * State machine for the learner's position in a lesson. The caller is responsible for driving the
 * run to match.
 */

import {
  isQuiz,
  type LessonAnswer,
  type LessonStep,
  type Lesson,
} from '#runtime/lessons/lesson.ts';
import type { PlayedStep, PlayedLesson } from '#runtime/lessons/played-lesson.ts';
import type {
  AnswerView,
  LessonPanel,
  LessonPhase,
  LessonView,
  QuizQuestion,
} from '#protocol/lesson.ts';

export interface LessonState {
  /** Index of the lesson step. */
  readonly beat: number;
  readonly phase: LessonPhase;
  /** See {@link LessonView.chosen}. */
  readonly chosen: string | undefined;
}

const FIRST_PHASE: Readonly<Record<LessonStep['type'], LessonPhase>> = {
  see: 'playing',
  understand: 'playing',
  predict: 'asking',
  do: 'doing',
};

/** Returns the initial state of a lesson step. */
export const enterLessonStep = (lesson: Lesson, beat: number): LessonState => ({
  beat,
  phase: FIRST_PHASE[lesson.beats[beat]?.type ?? 'see'],
  chosen: undefined,
});

/**
 * Records an answer. A question can be answered only once, with one of its choices. An empty name
 * reveals the answer without choosing.
 */
export function chooseAnswer(state: LessonState, played: PlayedLesson, name: string): LessonState {
  const isThere =
    name === '' ||
    played.beats[state.beat]?.choices.some((choice) => choice.name === name) === true;
  return state.phase === 'asking' && isThere
    ? { ...state, phase: 'playing', chosen: name === '' ? undefined : name }
    : state;
}

/** Marks the step as finished, after it has played to the end or its goal is reached. */
export const finishLessonStep = (state: LessonState): LessonState =>
  state.phase === 'asking' ? state : { ...state, phase: 'standing' };

/** Returns the panels open at a step, as set by the most recent `show:`. */
function panelsAt(lesson: Lesson, beat: number): readonly LessonPanel[] {
  return lesson.beats.slice(0, beat + 1).findLast(({ show }) => show !== undefined)?.show ?? [];
}

/** Builds the UI view of a lesson. Results stay hidden until the step has finished. */
export function lessonViewOf(
  name: string,
  lesson: Lesson,
  played: PlayedLesson,
  state: LessonState,
  isAnew: boolean,
): LessonView {
  const beat = lesson.beats[state.beat];
  const run = played.beats[state.beat];
  if (beat === undefined || run === undefined)
    throw new RangeError(`the lesson has no step ${state.beat}`);
  const isSeen = state.phase === 'standing';
  const question = beat.type === 'predict' ? beat : undefined;
  const right = run.choices.find(({ isTrue }) => isTrue)?.name;
  const chosen = question?.answers[Number(state.chosen) - 1] ?? question?.click;
  const citesLesson =
    beat.guide === undefined ? beat.because !== undefined : beat.type === 'understand';
  return {
    name,
    title: lesson.title,
    chapter: lesson.chapter,
    beat: state.beat,
    beats: lesson.beats.length,
    type: beat.type,
    phase: state.phase,
    text: beat.text,
    answers: question === undefined ? [] : answersOf(question.answers, run, isSeen),
    click: question?.click?.on,
    chosen: state.chosen,
    right: isSeen ? right : undefined,
    idea: isSeen && state.chosen !== undefined && state.chosen !== right ? chosen?.idea : undefined,
    because: isSeen ? beat.because : undefined,
    source: isSeen ? (beat.source ?? (citesLesson ? lesson.source : undefined)) : undefined,
    // A guided lesson has no timeline to return from an earlier moment.
    moment: isSeen && beat.guide === undefined ? run.moment : undefined,
    hint: beat.type === 'do' ? beat.hint : undefined,
    panels: panelsAt(lesson, state.beat),
    ...(isSeen && beat.draw !== undefined ? { draw: beat.draw } : {}),
    ...(isSeen && beat.decided !== undefined ? { decided: beat.decided } : {}),
    isAnew,
    heard: isSeen ? run.heard : [],
    lost: [],
    ways: undefined,
    asked:
      isSeen && state.beat + 1 === lesson.beats.length && isQuiz(lesson)
        ? quizQuestionsOf(lesson)
        : [],
  };
}

const quizQuestionsOf = ({ beats }: Lesson): readonly QuizQuestion[] =>
  beats.flatMap((each, beat) =>
    each.type === 'predict' ? [{ beat, text: each.text, again: each.again }] : [],
  );

function answersOf(
  answers: readonly LessonAnswer[],
  { choices }: PlayedStep,
  isSeen: boolean,
): readonly AnswerView[] {
  return answers.map(({ text, idea }, i) => ({
    text,
    isTrue: isSeen ? choices[i]?.isTrue : undefined,
    ...(isSeen && idea !== undefined ? { idea } : {}),
  }));
}
