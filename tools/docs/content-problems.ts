/** Finds lessons and lectures that do not play. Editorial rules are left to the tests. */

import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';

import type { Lecture } from '#protocol/course/lecture.ts';
import { playLessonSync } from '#runtime/lessons/check-lesson.ts';
import { readLesson, type LessonResult } from '#runtime/lessons/read-lesson.ts';

import { translationFiles } from './course-catalog.ts';

const ROOT = new URL('../../', import.meta.url);

/** Maps the path of each `.play` file in `content` to its text. */
export const readPlayFiles = (): ReadonlyMap<string, string> =>
  new Map(
    readdirSync(new URL('content', ROOT), { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('.play'))
      .map((path) => `content/${path.replaceAll('\\', '/')}`)
      .map((path) => [path, readFileSync(new URL(path, ROOT), 'utf8')]),
  );

const idOf = (path: string): string => basename(path, '.play');

/** Plays the course and every file that a lecture shows, and describes each failure. */
export function contentProblems(
  files: ReadonlyMap<string, string>,
  lectures: readonly Lecture[],
): readonly string[] {
  const shown = new Set(lectures.flatMap(({ scenes }) => scenes.map(({ lesson }) => lesson)));
  const lessons = new Map<string, LessonResult>();
  const problems: string[] = [];
  for (const [path, text] of files) {
    if (!path.startsWith('content/lessons/') && !shown.has(idOf(path))) continue;
    const read = readLesson(text, translationFiles(idOf(path)));
    lessons.set(idOf(path), read);
    const problem = read.type === 'error' ? read : playLessonSync(read.lesson).problem;
    if (problem !== undefined) problems.push(`${path}:${problem.line}: ${problem.message}`);
  }
  return [...problems, ...lectures.flatMap((lecture) => lectureProblems(lecture, lessons))];
}

function lectureProblems(
  { id, scenes }: Lecture,
  lessons: ReadonlyMap<string, LessonResult>,
): readonly string[] {
  const shown = new Set<string>();
  return scenes.flatMap(({ lesson, steps }, at) => {
    const where = `Lecture ${id}, scene ${at + 1}`;
    const read = lessons.get(lesson);
    if (read === undefined) return [`${where}: there is no lesson named ${lesson}`];
    return steps.flatMap((step) => {
      const name = `step ${step} of ${lesson}`;
      if (shown.has(name)) return [`${where}: ${name} is already in the lecture`];
      shown.add(name);
      const isMissing = read.type === 'ok' && step > read.lesson.steps.length;
      return isMissing ? [`${where}: there is no ${name}`] : [];
    });
  });
}
