import { expect, it } from 'vitest';
import { nextLessonOf, savedStepOf } from '#web/features/course/page/next-lesson.ts';
import { NO_PROGRESS } from '#web/store/saved/course-progress.ts';
import { withStep } from '#web/store/testing/with-step.ts';

const lesson = (name: string) => ({
  name,
  title: {},
  minutes: 3,
  classMinutes: 9,
  stepCount: 4,
  isQuiz: false,
});
const COURSE = ['a', 'b', 'c'].map(lesson);
const finished = (...names: string[]) =>
  names.reduce((progress, name) => withStep(progress, name, 0, true), NO_PROGRESS);

it.each([
  ['nothing is started', NO_PROGRESS, 'start', 'a'],
  ['a lesson is in progress', withStep(finished('b'), 'c', 2), 'resume', 'c'],
  ['a lesson was just finished', finished('a'), 'resume', 'b'],
  ['a shorter path left out a lesson', finished('b'), 'resume', 'a'],
  ['only a skipped lesson is left', finished('a', 'c'), 'resume', 'b'],
  ['all lessons are finished', finished('a', 'b', 'c'), 'review', 'a'],
  ['the lesson in progress is on another path', withStep(NO_PROGRESS, 'gone', 1), 'start', 'a'],
  ['a visit left the path', withStep(withStep(NO_PROGRESS, 'b', 1), 'quiz', 2), 'resume', 'b'],
])('suggests a lesson when %s', (_, progress, action, name) => {
  expect(nextLessonOf(COURSE, progress)).toEqual({ action, lesson: lesson(name) });
});

it('resumes at the last step if the saved one no longer exists', () => {
  expect(savedStepOf(lesson('a'), withStep(NO_PROGRESS, 'a', 9))).toBe(3);
});
