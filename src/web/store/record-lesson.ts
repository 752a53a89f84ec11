/** Records what the learner does in a lesson. */

import type { LessonPosition } from '#protocol/course/lecture.ts';
import { isCourseLesson } from '#protocol/course/outline.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { withoutPolls } from '#web/store/polls.ts';
import { withLessonRecord } from '#web/store/saved/course-progress.ts';
import {
  NOT_STARTED,
  startedOver,
  withVisit,
  type FirstAnswers,
  type StepVisit,
} from '#web/store/saved/lesson-progress.ts';
import type { PlaygroundState } from '#web/store/state.ts';

type Records = Pick<PlaygroundState, 'course' | 'firstAnswers' | 'classAnswers' | 'lookupAnswers'>;
type ClassAnswers = Records['classAnswers'];

/** Returns whether a question's answer is being shown although none was chosen. */
const isSkipped = ({ type, phase, chosen }: LessonView): boolean =>
  type === 'predict' && phase !== 'asking' && chosen === undefined;

/** Returns whether the current question has just been answered correctly, if it has an answer. */
function answerIn({ stepIndex, chosen, right, isChosenRight }: LessonView): FirstAnswers {
  const isRight = right === undefined ? isChosenRight : chosen === right;
  return chosen === undefined || isRight === undefined ? {} : { [stepIndex]: isRight };
}

function visitOf(view: LessonView, previous: LessonView | undefined): StepVisit {
  const { stepIndex, stepCount, phase } = view;
  // A step without an animation is over at once, so its view does not change when it starts over.
  const left = previous?.stepIndex === stepIndex - 1 ? [previous] : [];
  return {
    stepIndex,
    stepCount,
    taken: [...left, { stepIndex, phase }]
      .filter((step) => step.phase === 'standing')
      .map((step) => step.stepIndex),
    // Skipping shows the answer, so it uses up the first try.
    answers: isSkipped(view) ? { [stepIndex]: false } : answerIn(view),
  };
}

const answersBefore = (stepIndex: number, answers: FirstAnswers = {}): FirstAnswers =>
  Object.fromEntries(Object.entries(answers).filter(([index]) => Number(index) < stepIndex));

/** A teacher may show an answer without a vote. That is not scored, unless a vote follows. */
function withClassAnswer(known: ClassAnswers, view: LessonView): ClassAnswers {
  const { stepIndex, chosen } = view;
  if (isSkipped(view)) return { [stepIndex]: undefined, ...known };
  if (chosen !== undefined && stepIndex in known)
    return { ...known, [stepIndex]: known[stepIndex] ?? false };
  return { ...answerIn(view), ...known };
}

/** Adds a lesson update to the records. Only the course's lessons are saved, outside a lookup. */
export function recordLesson(
  { lesson, course, firstAnswers, classAnswers: known, lookupAnswers, isLookup }: PlaygroundState,
  view: LessonView,
): Records {
  const previous = lesson?.name === view.name ? lesson : undefined;
  // Repeating a view, as a pause does, must not bring back what another tab has just cleared.
  const isRepeated =
    previous?.stepIndex === view.stepIndex &&
    previous.phase === view.phase &&
    previous.chosen === view.chosen;
  if (isRepeated) return { course, firstAnswers, classAnswers: known, lookupAnswers };
  const visit = visitOf(view, previous);
  const saved = course.lessons[view.name];
  // A lesson that opens at a later step continues with the saved answers.
  const classAnswers = withClassAnswer(
    previous ? known : answersBefore(view.stepIndex, saved?.answers),
    view,
  );
  const answers = { ...visit.answers, ...lookupAnswers[view.name] };
  const isCourse = isCourseLesson(view.name);
  if (isLookup || !isCourse)
    return {
      course,
      firstAnswers: { ...answers, ...(previous ? firstAnswers : saved?.answers) },
      classAnswers,
      lookupAnswers: isCourse ? { ...lookupAnswers, [view.name]: answers } : lookupAnswers,
    };
  const record = withVisit(saved ?? NOT_STARTED, { ...visit, answers });
  return {
    course: withLessonRecord(course, view.name, record),
    firstAnswers: record.answers ?? {},
    classAnswers,
    lookupAnswers: { ...lookupAnswers, [view.name]: undefined },
  };
}

/** Ends a lookup, and records the step that is shown if the learner continues from it. */
export function endLookup(
  state: PlaygroundState,
  { name, stepIndex }: LessonPosition,
): Pick<PlaygroundState, 'course' | 'isLookup'> {
  const { lesson, isLookup } = state;
  const { course } =
    isLookup && lesson?.name === name && lesson.stepIndex === stepIndex
      ? recordLesson({ ...state, lesson: undefined, isLookup: false }, lesson)
      : state;
  return { course, isLookup: false };
}

/** Clears a lesson's place, first answers and shows of hands. */
export function recordStartOver(
  { course, polls, lookupAnswers }: PlaygroundState,
  name: string,
): Records & Pick<PlaygroundState, 'polls'> {
  const known = course.lessons[name];
  return {
    course: known ? withLessonRecord(course, name, startedOver(known)) : course,
    firstAnswers: {},
    classAnswers: {},
    lookupAnswers: { ...lookupAnswers, [name]: undefined },
    polls: withoutPolls(polls, name),
  };
}
