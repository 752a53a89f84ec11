/** Finds lessons and lectures that do not play. Editorial rules are left to the tests. */

import { basename } from 'node:path';

import { listTree } from '#node/files/list-folder.ts';
import { namedScenes, type Lecture, type Scene } from '#protocol/course/lecture.ts';
import { isCourseLesson, RENAMED_LESSONS } from '#protocol/course/outline.ts';
import { playLessonSync } from '#runtime/lessons/check-lesson.ts';
import { readLesson, type LessonResult } from '#runtime/lessons/read-lesson.ts';

import { readContentFile } from './content-file.ts';
import { translationFiles } from './course-catalog.ts';

const ROOT = new URL('../../', import.meta.url);

/** Maps the path of each `.play` file in `content` to its text. */
export const readPlayFiles = (): ReadonlyMap<string, string> =>
  new Map(
    listTree(new URL('content', ROOT))
      .filter((path) => path.endsWith('.play'))
      .map((path) => `content/${path}`)
      .map((path) => [path, readContentFile(new URL(path, ROOT))]),
  );

const idOf = (path: string): string => basename(path, '.play');

/** Plays the course and every file that a lecture shows, and describes each failure. */
export function contentProblems(
  files: ReadonlyMap<string, string>,
  lectures: readonly Lecture[],
): readonly string[] {
  const shown = new Set(lectures.flatMap(namedScenes).map(([, { lesson }]) => lesson));
  const lessons = new Map<string, LessonResult>();
  const problems: string[] = [];
  for (const [path, text] of files) {
    if (!path.startsWith('content/lessons/') && !shown.has(idOf(path))) continue;
    const read = readLesson(text, translationFiles(idOf(path)));
    lessons.set(idOf(path), read);
    const problem = read.type === 'error' ? read : playLessonSync(read.lesson).problem;
    if (problem !== undefined) problems.push(`${path}:${problem.line}: ${problem.message}`);
  }
  return [
    ...problems,
    ...lectures.flatMap(({ id, scenes, retired = [] }) => [
      ...sceneProblems(id, scenes, lessons),
      // A retired scene may share steps with the scenes that replaced it.
      ...retired.flatMap((scene) => sceneProblems(id, [scene], lessons)),
    ]),
    ...nameProblems(lectures),
  ];
}

/** Scenes, lectures and lessons share the names in `?lecture=`. */
function nameProblems(lectures: readonly Lecture[]): readonly string[] {
  const names = lectures
    .flatMap(namedScenes)
    .flatMap(([name, { id }]) => (id === undefined ? [] : [name]));
  const isTaken = (name: string, at: number): boolean =>
    names.indexOf(name) !== at ||
    isCourseLesson(name) ||
    RENAMED_LESSONS.has(name) ||
    lectures.some(({ id }) => id === name);
  return names
    .filter(isTaken)
    .map((name) => `The scene name ${name} is taken. Change the scene's or the lecture's ID`);
}

function sceneProblems(
  lecture: string,
  scenes: readonly Scene[],
  lessons: ReadonlyMap<string, LessonResult>,
): readonly string[] {
  const shown = new Set<string>();
  return scenes.flatMap(({ id, lesson, steps }, at) => {
    const where = `Lecture ${lecture}, scene ${id ?? at + 1}`;
    const read = lessons.get(lesson);
    if (read === undefined)
      return [
        `${where}: there is no lesson named ${lesson}. Use the name of a file in content/lessons, without .play`,
      ];
    return steps.flatMap((step) => {
      const name = `step ${step} of ${lesson}`;
      if (shown.has(name)) return [`${where}: ${name} is already in the lecture`];
      shown.add(name);
      const isMissing = read.type === 'ok' && step > read.lesson.steps.length;
      return isMissing ? [`${where}: there is no ${name}`] : [];
    });
  });
}
