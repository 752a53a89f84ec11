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
import { playedStepOf, type PlayedStep, type LessonPlan } from '#runtime/lessons/played-lesson.ts';
import type {
  AnswerView,
  LessonPanel,
  LessonPhase,
  LessonView,
  QuizQuestion,
} from '#protocol/lesson.ts';

export interface LessonState {
  /** Index of the lesson step. */
  readonly stepIndex: number;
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
export const enterLessonStep = (lesson: Lesson, stepIndex: number): LessonState => ({
  stepIndex,
  phase: FIRST_PHASE[lesson.steps[stepIndex]?.type ?? 'see'],
  chosen: undefined,
});

/**
 * Records an answer. A question can be answered only once, with one of its choices. An empty name
 * reveals the answer without choosing.
 */
export function chooseAnswer(state: LessonState, played: LessonPlan, name: string): LessonState {
  const isThere =
    name === '' ||
    played.steps[state.stepIndex]?.choices.some((choice) => choice.name === name) === true;
  return state.phase === 'asking' && isThere
    ? { ...state, phase: 'playing', chosen: name === '' ? undefined : name }
    : state;
}

/** Marks the step as finished, after it has played to the end or its goal is reached. */
export const finishLessonStep = (state: LessonState): LessonState =>
  state.phase === 'asking' ? state : { ...state, phase: 'standing' };

/** Returns the panels open at a step, as set by the most recent `show:`. */
function panelsAt(lesson: Lesson, stepIndex: number): readonly LessonPanel[] {
  return (
    lesson.steps.slice(0, stepIndex + 1).findLast(({ show }) => show !== undefined)?.show ??
    (lesson.picture?.panel === 'log' ? ['log'] : [])
  );
}

/** Returns a step's client responses. A summary without any keeps those that it discusses. */
function responsesAt(lesson: Lesson, plan: LessonPlan, index: number): LessonView['heard'] {
  const [{ heard, cluster }, previous] = [playedStepOf(plan, index), plan.steps[index - 1]];
  const isSummary = lesson.steps[index]?.type === 'understand' && heard.length === 0;
  return isSummary && previous?.cluster === cluster ? previous.heard : heard;
}

/** Builds the UI view of a lesson. Results stay hidden until the step has finished. */
export function lessonViewOf(
  name: string,
  lesson: Lesson,
  played: LessonPlan,
  state: LessonState,
  isAnew: boolean,
): LessonView {
  const step = lesson.steps[state.stepIndex];
  const run = played.steps[state.stepIndex];
  if (step === undefined || run === undefined)
    throw new RangeError(`the lesson has no step ${state.stepIndex}`);
  const isSeen = state.phase === 'standing';
  const question = step.type === 'predict' ? step : undefined;
  const right = run.choices.find(({ isTrue }) => isTrue)?.name;
  const chosen = question?.answers[Number(state.chosen) - 1] ?? question?.click;
  const citesLesson =
    step.guide === undefined ? step.because !== undefined : step.type === 'understand';
  return {
    name,
    title: lesson.title,
    chapter: lesson.chapter,
    stepIndex: state.stepIndex,
    stepCount: lesson.steps.length,
    outline: lesson.steps.map(({ type, text }) => ({ type, text })),
    type: step.type,
    phase: state.phase,
    text: step.text,
    answers: question === undefined ? [] : answersOf(question.answers, run, isSeen),
    click: question?.click?.on,
    ...(question?.click?.on === 'member' && {
      memberChoices: run.choices.map((each) => each.name),
    }),
    chosen: state.chosen,
    ...(!isSeen && state.chosen !== undefined && { isChosenRight: state.chosen === right }),
    right: isSeen ? right : undefined,
    idea: isSeen && state.chosen !== undefined && state.chosen !== right ? chosen?.idea : undefined,
    because: isSeen ? step.because : undefined,
    source: isSeen ? (step.source ?? (citesLesson ? lesson.source : undefined)) : undefined,
    // A guided lesson has no timeline to return from an earlier moment.
    moment: isSeen && step.guide === undefined ? run.moment : undefined,
    hint: step.type === 'do' ? step.hint : undefined,
    panels: panelsAt(lesson, state.stepIndex),
    ...(isSeen && step.draw !== undefined ? { draw: step.draw } : {}),
    ...(isSeen && step.decided !== undefined ? { decided: step.decided } : {}),
    isAnew,
    heard: isSeen ? responsesAt(lesson, played, state.stepIndex) : [],
    lost: [],
    ways: undefined,
    asked:
      isSeen && state.stepIndex + 1 === lesson.steps.length && isQuiz(lesson)
        ? quizQuestionsOf(lesson)
        : [],
  };
}

const quizQuestionsOf = ({ steps }: Lesson): readonly QuizQuestion[] =>
  steps.flatMap((each, stepIndex) =>
    each.type === 'predict' ? [{ stepIndex, text: each.text, again: each.again }] : [],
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
