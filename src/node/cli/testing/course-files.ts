/** Reads the course's lessons for tests. */

import { readFileSync } from 'node:fs';

import { nonEmpty } from '#base/testing/non-empty.ts';
import { listFolder } from '#node/files/list-folder.ts';
import { withTranslations } from '#protocol/lesson-text.ts';
import type { Lesson } from '#runtime/lessons/lesson.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';

const FOLDER = new URL('../../../../content/lessons/', import.meta.url);

export const COURSE_LESSONS: readonly string[] = nonEmpty(
  listFolder(FOLDER).flatMap((file) => /^(.+)\.play$/.exec(file)?.[1] ?? []),
  'lessons',
);

export const englishOf = (name: string): string =>
  readFileSync(new URL(`${name}.play`, FOLDER), 'utf8');

export const chineseOf = (name: string): string =>
  readFileSync(new URL(`zh-CN/${name}.txt`, FOLDER), 'utf8');

/** Returns the text that the page loads. */
export const courseText = (name: string): string =>
  withTranslations(englishOf(name), [chineseOf(name)]);

export function courseLesson(name: string): Lesson {
  const read = readLesson(englishOf(name), [chineseOf(name)]);
  if (read.type === 'error') throw new Error(`${name}.play:${read.line}: ${read.message}`);
  return read.lesson;
}
