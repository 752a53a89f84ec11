/**
 * Progress in one lesson. It only grows, unless the learner starts over. It records what the
 * learner did in each step, so it does not matter how they got there.
 */

/** Whether the first answer to each question was correct, keyed by step index. */
export type FirstAnswers = Readonly<Record<string, boolean>>;

export interface LessonProgress {
  /** Index of the furthest step. It returns to 0 at the end, to keep the place in a review. */
  readonly stepIndex: number;
  /** Whether every step was taken. Starting over does not undo it. */
  readonly done: boolean;
  readonly answers?: FirstAnswers;
  /** The steps that were played to their end, unless they are just those before `stepIndex`. */
  readonly taken?: readonly number[];
  /** How often the learner has started over, which tells other tabs to drop their record. */
  readonly restarts?: number;
}

export const NOT_STARTED: LessonProgress = { stepIndex: 0, done: false };

/** Upper bound that exceeds the length of any real lesson. */
export const STEPS_MAX = 200;

const stepsBefore = (stepIndex: number): readonly number[] =>
  Array.from({ length: Math.min(stepIndex, STEPS_MAX) }, (_, index) => index);

const takenSteps = ({ taken, stepIndex }: LessonProgress): readonly number[] =>
  taken ?? stepsBefore(stepIndex);

/** Returns whether the learner has played a step to its end. */
export const hasTaken = (lesson: LessonProgress, stepIndex: number): boolean =>
  lesson.done || takenSteps(lesson).includes(stepIndex);

/** Returns the first step that the lesson still needs to be done, if there is one. */
export const firstOpenStep = (lesson: LessonProgress, stepCount: number): number | undefined =>
  stepsBefore(stepCount).find((index) => !hasTaken(lesson, index));

/** Leaves out the fields that have their default value. */
export function compactLesson(lesson: LessonProgress): LessonProgress {
  const { stepIndex, done, answers = {}, restarts = 0 } = lesson;
  const taken = [...new Set(takenSteps(lesson))].toSorted((a, b) => a - b);
  return {
    stepIndex,
    done,
    ...(Object.keys(answers).length > 0 && { answers }),
    ...(!done && taken.join() !== stepsBefore(stepIndex).join() && { taken }),
    ...(restarts > 0 && { restarts }),
  };
}

/** Adds one record to another. The answers in `own` came first. */
export function joinLesson(own: LessonProgress | undefined, other: LessonProgress): LessonProgress {
  if (own === undefined) return other;
  return compactLesson({
    ...own,
    stepIndex: Math.max(own.stepIndex, other.stepIndex),
    done: own.done || other.done,
    answers: { ...other.answers, ...own.answers },
    taken: [...takenSteps(own), ...takenSteps(other)],
  });
}

/** What the learner has just done in a lesson. */
export interface StepVisit {
  readonly stepIndex: number;
  readonly stepCount: number;
  readonly taken: readonly number[];
  readonly answers: FirstAnswers;
}

export function withVisit(known: LessonProgress, visit: StepVisit): LessonProgress {
  const { stepCount, taken, answers } = visit;
  // Looking up a step of a finished lesson does not begin a review.
  const isLookup = known.done && visit.stepIndex > known.stepIndex + 1;
  const stepIndex = isLookup ? 0 : visit.stepIndex;
  const joined = joinLesson(known, { stepIndex, done: false, taken, answers });
  const isOver = known.done
    ? stepIndex === stepCount - 1 && taken.includes(stepIndex)
    : firstOpenStep(joined, stepCount) === undefined;
  return isOver ? compactLesson({ ...joined, stepIndex: 0, done: true }) : joined;
}

export const startedOver = ({ done, restarts = 0 }: LessonProgress): LessonProgress => ({
  stepIndex: 0,
  done,
  restarts: restarts + 1,
});

/** Applies one tab's change to the stored record, which another tab may have changed too. */
export function mergeLesson(
  stored: LessonProgress | undefined,
  before: LessonProgress | undefined,
  after: LessonProgress,
): LessonProgress {
  if (stored === undefined || stored === after) return after;
  const { restarts: storedRestarts = 0 } = stored;
  const { restarts = 0 } = after;
  const done = stored.done || after.done;
  if (restarts > (before?.restarts ?? 0))
    return compactLesson({ ...after, done, restarts: Math.max(restarts, storedRestarts + 1) });
  if (storedRestarts > restarts) return compactLesson({ ...stored, done });
  const joined = joinLesson(stored, after);
  const hasEnded = after.done && (before?.done !== true || after.stepIndex < before.stepIndex);
  return hasEnded ? { ...joined, stepIndex: after.stepIndex } : joined;
}
