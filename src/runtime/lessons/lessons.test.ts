/** Runs the bundled lessons and checks that each run matches its questions, goals and claims. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { sampleEvery, FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { lintLesson } from '#runtime/lessons/lint.ts';
import { checkRules, correctAnswersOf, playLessonSync } from '#runtime/lessons/check-lesson.ts';
import { checkGuided } from '#runtime/lessons/guided/check-guided.ts';
import { isGuided, isQuiz, type Lesson } from '#runtime/lessons/lesson.ts';
import type { PlayedLesson } from '#runtime/lessons/played-lesson.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import {
  chineseOf,
  COURSE_LESSONS,
  courseLesson,
  englishOf,
} from '#node/cli/testing/course-files.ts';
import { SCENARIO_IDS } from '#protocol/scenario.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { readTranslation } from '#protocol/lesson-text.ts';

const ROOT = new URL('../../../', import.meta.url);
const RELEASED = nonEmpty(readdirSync(new URL('testdata/lessons', ROOT)), 'released lessons');

const runs = new Map<string, PlayedLesson>();
function run(name: string): PlayedLesson {
  const played = runs.get(name) ?? playLessonSync(courseLesson(name));
  runs.set(name, played);
  return played;
}

function expectValid(lesson: Lesson, played: PlayedLesson): void {
  expect(played.problem).toBeUndefined();
  expect(played.steps).toHaveLength(lesson.steps.length);
  expect(lesson.languages).toEqual(['en', 'zh-CN']);
  expect(lintLesson(lesson, played)).toEqual([]);
  expect(checkRules(lesson, played)).toEqual([]);
}

describe('the course', () => {
  it.each(sampleEvery(8, COURSE_LESSONS))('%s matches its run', (name) => {
    const lesson = courseLesson(name);
    expectValid(lesson, run(name));
    expect(checkGuided(lesson, run(name))).toEqual([]);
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

  it('cannot be passed by picking a position or the longest answer', FULL_RUN_ONLY, () => {
    const questions = COURSE_LESSONS.flatMap((name) =>
      courseLesson(name).steps.flatMap((step, i) => {
        if (step.type !== 'predict' || step.answers.length === 0) return [];
        const right = Number(correctAnswersOf(run(name).steps[i])[0]) - 1;
        return [{ answers: step.answers, right }];
      }),
    );
    const share = (picks: (question: (typeof questions)[number]) => boolean): number =>
      questions.filter(picks).length / questions.length;
    for (const position of [0, 1, 2])
      expect(share(({ right }) => right === position)).toBeLessThan(0.45);
    for (const language of ['en', 'zh-CN']) {
      const isLongest = ({ answers, right }: (typeof questions)[number]): boolean => {
        const lengths = answers.map(({ text }) => text[language]?.length ?? 0);
        return lengths.every((length, i) => i === right || length < (lengths[right] ?? 0));
      };
      expect(share(isLongest), language).toBeLessThan(0.45);
    }
  });
});

it.each(
  sampleEvery(8, [
    ...SCENARIO_IDS.map((id) => `content/scenarios/${id}.play`),
    ...RELEASED.map((file) => `testdata/lessons/${file}`),
  ]),
)('%s matches its run', (file) => {
  const read = readLesson(readFileSync(new URL(file, ROOT), 'utf8'));
  if (read.type === 'error') throw new Error(`${file}:${read.line}: ${read.message}`);
  expect(isGuided(read.lesson)).toBe(false);
  expectValid(read.lesson, playLessonSync(read.lesson));
});
