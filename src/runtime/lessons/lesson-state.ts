/**
 * Where a learner stands in a lesson, as a state machine over its beats. What is done to the run for it is the business
 * of whoever plays.
 */

import { isQuiz, type LessonStep, type Lesson } from '#runtime/lessons/lesson.ts';
import type { PlayedStep, PlayedLesson } from '#runtime/lessons/played-lesson.ts';
import type {
  AnswerView,
  LessonPanel,
  LessonPhase,
  LessonView,
  QuizQuestion,
} from '#protocol/lesson.ts';

export interface LessonState {
  /** Index of the beat. */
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

/** The beginning of a beat. */
export const enter = (lesson: Lesson, beat: number): LessonState => ({
  beat,
  phase: FIRST_PHASE[lesson.beats[beat]?.type ?? 'see'],
  chosen: undefined,
});

/** A question is answered once, by something that can be chosen; an empty name lets the run answer without a choice. */
export function choose(state: LessonState, played: PlayedLesson, name: string): LessonState {
  const isThere =
    name === '' ||
    played.beats[state.beat]?.choices.some((choice) => choice.name === name) === true;
  return state.phase === 'asking' && isThere
    ? { ...state, phase: 'playing', chosen: name === '' ? undefined : name }
    : state;
}

/** All of the beat was seen, or its goal was reached. */
export const stand = (state: LessonState): LessonState =>
  state.phase === 'asking' ? state : { ...state, phase: 'standing' };

/** The panels that are open at a beat: those of the last one that said so. */
function panelsAt(lesson: Lesson, beat: number): readonly LessonPanel[] {
  return lesson.beats.slice(0, beat + 1).findLast(({ show }) => show !== undefined)?.show ?? [];
}

/** What the page is told of it. Nothing of what the run is still to show. */
export function viewOf(
  name: string,
  lesson: Lesson,
  played: PlayedLesson,
  state: LessonState,
  isAnew: boolean,
): LessonView {
  const beat = lesson.beats[state.beat];
  const run = played.beats[state.beat];
  if (beat === undefined || run === undefined)
    throw new RangeError(`the lesson has no beat ${state.beat}`);
  const isSeen = state.phase === 'standing';
  const question = beat.type === 'predict' ? beat : undefined;
  const right = run.choices.find(({ isTrue }) => isTrue)?.name;
  const chosen = question?.answers[Number(state.chosen) - 1] ?? question?.click;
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
    source: isSeen
      ? (beat.source ?? (beat.because === undefined ? undefined : lesson.source))
      : undefined,
    moment: isSeen ? run.moment : undefined,
    hint: beat.type === 'do' ? beat.hint : undefined,
    panels: panelsAt(lesson, state.beat),
    ...(isSeen && beat.draw !== undefined ? { draw: beat.draw } : {}),
    ...(isSeen && beat.decided !== undefined ? { decided: beat.decided } : {}),
    isAnew,
    heard: isSeen ? run.heard : [],
    lost: [],
    ways: undefined,
    asked:
      isSeen && state.beat + 1 === lesson.beats.length && isQuiz(lesson) ? askedIn(lesson) : [],
  };
}

const askedIn = ({ beats }: Lesson): readonly QuizQuestion[] =>
  beats.flatMap((each, beat) =>
    each.type === 'predict' ? [{ beat, text: each.text, again: each.again }] : [],
  );

function answersOf(
  answers: readonly { readonly text: LessonView['text'] }[],
  { choices }: PlayedStep,
  isSeen: boolean,
): readonly AnswerView[] {
  return answers.map(({ text }, i) => ({ text, isTrue: isSeen ? choices[i]?.isTrue : undefined }));
}
