/** Records what the learner does in a lesson. */

import { isCourseLesson } from '#protocol/course/outline.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { withLessonRecord } from '#web/store/saved/course-progress.ts';
import {
  NOT_STARTED,
  startedOver,
  withVisit,
  type StepVisit,
} from '#web/store/saved/lesson-progress.ts';
import type { PlaygroundState } from '#web/store/state.ts';

type Records = Pick<PlaygroundState, 'course' | 'firstAnswers'>;

function visitOf(view: LessonView, previous: LessonView | undefined): StepVisit {
  const { stepIndex, stepCount, phase, chosen, right } = view;
  const isRight = right === undefined ? view.isChosenRight : chosen === right;
  // A step without an animation is over at once, so its view does not change when it starts over.
  const left = previous?.stepIndex === stepIndex - 1 ? [previous] : [];
  return {
    stepIndex,
    stepCount,
    taken: [...left, { stepIndex, phase }]
      .filter((step) => step.phase === 'standing')
      .map((step) => step.stepIndex),
    answers: chosen === undefined || isRight === undefined ? {} : { [stepIndex]: isRight },
  };
}

/** Adds a lesson update to the records. Only the course's lessons are saved. */
export function recordLesson(
  { lesson, course, firstAnswers }: PlaygroundState,
  view: LessonView,
): Records {
  const previous = lesson?.name === view.name ? lesson : undefined;
  // Repeating a view, as a pause does, must not bring back what another tab has just cleared.
  const isRepeated =
    previous?.stepIndex === view.stepIndex &&
    previous.phase === view.phase &&
    previous.chosen === view.chosen;
  if (isRepeated) return { course, firstAnswers };
  const visit = visitOf(view, previous);
  if (!isCourseLesson(view.name))
    return { course, firstAnswers: { ...visit.answers, ...(previous && firstAnswers) } };
  const record = withVisit(course.lessons[view.name] ?? NOT_STARTED, visit);
  return {
    course: withLessonRecord(course, view.name, record),
    firstAnswers: record.answers ?? {},
  };
}

/** Clears a lesson's place and first answers. */
export function recordStartOver({ course }: PlaygroundState, name: string): Records {
  const known = course.lessons[name];
  return {
    course: known ? withLessonRecord(course, name, startedOver(known)) : course,
    firstAnswers: {},
  };
}
