/** Runs the bundled lessons and checks that each run matches its questions, goals and claims. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { sampleOutsideCi } from '#base/testing/sampling.ts';
import { lintLesson } from '#runtime/lessons/lint.ts';
import { checkRules } from '#runtime/lessons/check-lesson.ts';
import { checkGuided } from '#runtime/lessons/guided/check-guided.ts';
import { isGuided, isQuiz, type Lesson } from '#runtime/lessons/lesson.ts';
import type { PlayedLesson } from '#runtime/lessons/played-lesson.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { questionsOf, scoreStrategies } from '#runtime/testing/blind-strategies.ts';
import { playStaged } from '#runtime/testing/staging.ts';
import {
  chineseOf,
  COURSE_LESSONS,
  courseLesson,
  englishOf,
} from '#node/cli/testing/course-files.ts';
import { SCENARIO_IDS } from '#protocol/scenario.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { listFolder } from '#node/files/list-folder.ts';
import { readTranslation } from '#protocol/lesson-text.ts';

const ROOT = new URL('../../../', import.meta.url);
const RELEASED = nonEmpty(listFolder(new URL('testdata/lessons', ROOT)), 'released lessons');

function expectValid(lesson: Lesson, played: PlayedLesson): void {
  expect(played.problem).toBeUndefined();
  expect(played.steps).toHaveLength(lesson.steps.length);
  expect(lesson.languages).toEqual(['en', 'zh-CN']);
  expect(lintLesson(lesson, played)).toEqual([]);
  expect(checkRules(lesson, played)).toEqual([]);
}

describe('the course', () => {
  it.each(sampleOutsideCi(11, COURSE_LESSONS))('%s matches its run', (name) => {
    const lesson = courseLesson(name);
    const played = playStaged(lesson);
    expect(played.misleading).toEqual([]);
    expectValid(lesson, played);
    expect(checkGuided(lesson, played)).toEqual([]);
    const rights = lesson.steps.flatMap((step, i) =>
      step.type === 'predict' && step.answers.length > 0
        ? played.steps[i]?.choices.findIndex(({ isTrue }) => isTrue)
        : [],
    );
    expect(questionsOf(lesson, 'en').map(({ right }) => right)).toEqual(rights);
  });

  it.each(COURSE_LESSONS)('%s is complete', (name) => {
    const lesson = courseLesson(name);
    const { steps } = lesson;
    expect(isGuided(lesson)).toBe(true);
    expect(steps.at(-1)?.type).toBe('understand');
    const teaching = steps.filter(({ type }) => type !== 'understand');
    expect(
      teaching.filter(({ guide }) => guide?.highlights.length === 0).map(({ line }) => line),
    ).toEqual([]);
    const questions = steps.filter((each) => each.type === 'predict');
    expect(questions.filter(({ because }) => because === undefined)).toEqual([]);
    const reviews = questions.map(({ again }) => again);
    expect(COURSE_LESSONS).toEqual(expect.arrayContaining(reviews.flat()));
    expect({
      hasTask: steps.some(({ type }) => type === 'do') || isQuiz(lesson),
      hasReviews: reviews.every((names) => names.length > 0 === isQuiz(lesson)),
      asksToExplain:
        steps.some(({ guide }) => guide?.sampleAnswer !== undefined) || !isQuiz(lesson),
    }).toEqual({ hasTask: true, hasReviews: true, asksToExplain: true });
  });

  it.each(COURSE_LESSONS)('%s has its Chinese in a file with no outdated entries', (name) => {
    const english = englishOf(name);
    expect(english).not.toMatch(/^\s*zh-CN:/m);
    const stale = readTranslation(chineseOf(name)).filter(
      ({ original }) => !english.includes(`: ${original}\n`),
    );
    expect(stale).toEqual([]);
  });
});

describe.each(['en', 'zh-CN'])('guessing in %s', (language) => {
  const lessons = COURSE_LESSONS.map((name) => courseLesson(name));
  it.each([
    { part: 'the course', lessons, margin: 0.08 },
    // The quizzes have a quarter of the questions, so luck moves their scores twice as far.
    { part: 'the quizzes', lessons: lessons.filter(isQuiz), margin: 0.15 },
  ])('scores near chance in $part with every blind strategy', ({ lessons: some, margin }) => {
    const questions = nonEmpty(
      some.flatMap((lesson) => questionsOf(lesson, language)),
      'questions',
    );
    expect(questions.filter(({ right }) => right < 0)).toEqual([]);
    const telling = scoreStrategies(questions).filter(
      ({ score, chance, deviations }) =>
        Math.abs(score - chance) > margin || Math.abs(deviations) > 2.5,
    );
    expect(telling).toEqual([]);
  });
});

it('scores a cue, its avoidance, and a cue that never occurs', () => {
  const question = { prompt: 'Who leads?', answers: ['Anna', 'Ben', 'Carol'], right: 1 };
  const scores = scoreStrategies([question, question]);
  expect(Object.fromEntries(scores.map((each) => [each.name, each]))).toMatchObject({
    shortest: { score: 1, deviations: expect.closeTo(2) },
    'avoid shortest': { score: 0 },
    'avoid middle length': { score: 1 / 2 },
    yes: { score: 1 / 3, deviations: 0 },
  });
});

it.each([
  ...sampleOutsideCi(8, SCENARIO_IDS).map((id) => `content/scenarios/${id}.play`),
  ...RELEASED.map((file) => `testdata/lessons/${file}`),
])('%s matches its run', (file) => {
  const read = readLesson(readFileSync(new URL(file, ROOT), 'utf8'));
  if (read.type === 'error') throw new Error(`${file}:${read.line}: ${read.message}`);
  expect(isGuided(read.lesson)).toBe(false);
  const played = playStaged(read.lesson);
  expectValid(read.lesson, played);
  // Released files cannot be edited.
  expect(file.startsWith('content/') ? played.misleading : []).toEqual([]);
});
