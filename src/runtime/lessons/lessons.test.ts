/**
 * Runs every lesson in the course and checks that the run matches its questions, goals and claims.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { lintLesson } from '#runtime/lessons/lint.ts';
import { checkRules, playLessonSync } from '#runtime/lessons/check-lesson.ts';
import { isQuiz } from '#runtime/lessons/lesson.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { SCENARIO_IDS } from '#protocol/scenario.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';

const FOLDER = new URL('../../../content/lessons/', import.meta.url);
const SCENARIOS = new URL('../../../content/scenarios/', import.meta.url);

const FILES = nonEmpty(readdirSync(FOLDER), 'lessons');

describe('course lessons', () => {
  it.each([...FILES, ...SCENARIO_IDS.map((id) => `${id}.play`)])('%s', (file) => {
    const read = readLesson(
      readFileSync(new URL(file, FILES.includes(file) ? FOLDER : SCENARIOS), 'utf8'),
    );
    if (read.type === 'error') throw new Error(`${file}:${read.line}: ${read.message}`);
    const { lesson } = read;
    const played = playLessonSync(lesson);
    expect(played.problem).toBeUndefined();
    expect(played.beats).toHaveLength(lesson.beats.length);
    expect(lesson.languages).toEqual(['en', 'zh-CN']);
    expect(lintLesson(lesson, played)).toEqual([]);
    expect(checkRules(lesson, played)).toEqual([]);
    const named = lesson.beats.flatMap((beat) => (beat.type === 'predict' ? beat.again : []));
    for (const name of named) expect(FILES).toContain(`${name}.play`);
    // Every quiz question must name the lessons that explain it.
    if (isQuiz(lesson))
      for (const beat of lesson.beats)
        expect(beat.type === 'predict' ? beat.again : [beat]).not.toEqual([]);
  });

  it('end each chapter with a quiz', () => {
    const lessons = FILES.sort().flatMap((file) => {
      const read = readLesson(readFileSync(new URL(file, FOLDER), 'utf8'));
      return read.type === 'ok' ? [read.lesson] : [];
    });
    const ends = lessons.filter(
      ({ chapter }, i) => chapter?.['en'] !== lessons[i + 1]?.chapter?.['en'],
    );
    expect(ends.map(isQuiz)).toEqual([true, true, true, true, true, true]);
  });
});
