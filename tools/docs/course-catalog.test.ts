/** Checks content/course.json against the lesson files and the generated lists. */

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';

import { listTree } from '#node/files/list-folder.ts';
import { readTranslation } from '#protocol/lesson-text.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';

import {
  COURSE_CATALOG,
  COURSE_IDS,
  courseIds,
  estimateMinutes,
  lessonFileNames,
  OUTLINE,
  readOutline,
  readCourseLesson,
  summarizeCourse,
} from './course-catalog.ts';

const { chapters, paths, renamed } = OUTLINE;
const LISTED = chapters.flatMap(({ lessons }) => lessons);
const GROUPS = [...chapters, ...paths, ...paths.flatMap(({ end }) => end.extra ?? [])];
const readJson = (path: string): unknown => JSON.parse(readFileSync(path, 'utf8'));

describe('the course outline', () => {
  it('lists every lesson file once, and no lesson without a file', () => {
    expect(LISTED.toSorted()).toEqual(lessonFileNames().toSorted());
  });

  it.each(chapters)('agrees with the chapter lines of $title.en', ({ title, lessons }) => {
    for (const name of lessons) {
      const chapter = readCourseLesson(name)?.chapter ?? {};
      // A partial translation may have the title in only one of the two places.
      const shared = Object.keys(chapter).filter((tag) => tag in title);
      for (const tag of new Set(['en', 'zh-CN', ...shared]))
        expect(chapter[tag], name).toBe(title[tag]);
    }
  });

  it('has a full path, and keeps the course order on every path', () => {
    expect(paths.find(({ id }) => id === 'full')?.lessons).toEqual(LISTED);
    for (const { lessons } of GROUPS)
      expect(lessons).toEqual(LISTED.filter((name) => lessons.includes(name)));
  });

  it('suggests another path or a page at the end of each path', () => {
    for (const { id, end } of paths) {
      const others = paths.filter((path) => path.id !== id).map((path) => path.id);
      expect([...others, 'examples']).toContain(end.path ?? end.page);
    }
  });

  it('has all its text in English and Chinese', () => {
    const texts = GROUPS.flatMap(({ title, summary }) => [title, summary]);
    for (const text of [...texts, ...paths.map(({ end }) => end.summary)])
      expect(Object.keys(text).slice(0, 2)).toEqual(['en', 'zh-CN']);
  });

  it('maps the 46 published IDs to lessons of the course', () => {
    expect(Object.keys(renamed)).toHaveLength(46);
    expect(Object.values(renamed).filter((name) => !LISTED.includes(name))).toEqual([]);
    expect(LISTED.filter((name) => name in renamed)).toEqual([]);
  });
});

describe('the generated course lists (to update them, run npm run docs)', () => {
  it('have the IDs of the outline', () => {
    expect(readJson(COURSE_IDS)).toEqual(courseIds());
  });

  it('have every lesson of the course', () => {
    expect(readJson(COURSE_CATALOG)).toEqual(summarizeCourse());
  });
});

it('estimates reading time without the explanations of wrong answers', () => {
  const words = (count: number): string => 'word '.repeat(count);
  const read = readLesson(
    [
      'lesson: Long',
      'play new',
      `predict: ${words(200)}`,
      `answer: ${words(200)}`,
      'if: leader',
      `idea: ${words(1000)}`,
      'answer: No',
      'if: leaders = 0',
      `because: ${words(200)}`,
      'sleep 1',
    ].join('\n'),
  );
  expect(read.type === 'ok' ? estimateMinutes(read.lesson) : read).toBe(3);
});

describe('translation files', () => {
  const files = listTree('content');

  /** Returns the originals in a translation file that its source no longer contains. */
  function staleTexts(name: string, translation: string): readonly string[] {
    const isCourse = name === 'course';
    const path = files.find((file) => basename(file) === `${name}.${isCourse ? 'json' : 'play'}`);
    const source = path === undefined ? '' : readFileSync(`content/${path}`, 'utf8');
    return readTranslation(translation)
      .map(({ original }) => original)
      .filter((text) => !source.includes(isCourse ? JSON.stringify(text) : `: ${text}\n`));
  }

  it('can translate the chapters and paths', () => {
    const [first] = readOutline(['en: Introduction\nqaa: a\nzh-CN: b']).chapters;
    expect(first?.title).toEqual({ en: 'Introduction', 'zh-CN': '简介', qaa: 'a' });
  });

  it('are stale if their text or lesson no longer exists', () => {
    const file = 'en: Introduction\nqaa: a\nen: Stale read\nqaa: b';
    expect(staleTexts('course', file)).toEqual(['Stale read']);
    expect(staleTexts('stale-read', file)).toEqual(['Introduction']);
    expect(staleTexts('removed', file)).toHaveLength(2);
  });

  it('have no stale entries in any language', () => {
    for (const file of files.filter((path) => /^lessons.+\.txt$/.test(path))) {
      const translation = readFileSync(`content/${file}`, 'utf8');
      expect(staleTexts(basename(file, '.txt'), translation), file).toEqual([]);
    }
  });
});
