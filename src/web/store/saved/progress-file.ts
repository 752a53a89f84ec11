/**
 * Exports and imports course progress (see docs/reference/file-formats.md). Unknown fields are
 * ignored. An invalid file is reported, and nothing is imported from it.
 */

import { fieldsOf } from '#base/serializable.ts';
import {
  LESSONS_MAX,
  progressFrom,
  storedProgress,
  type CourseProgress,
} from '#web/store/saved/course-progress.ts';
import { isPuzzleProgress, puzzlesFrom } from '#web/store/saved/puzzle-progress.ts';

/** The name of the field that holds the format version. */
const MARK = 'etcd-playground course';
const FORMAT_VERSION = 2;

/** Returns true if the text starts like a progress file. */
export const isProgressFile = (text: string): boolean =>
  text.trimStart().startsWith('{') && text.slice(0, 200).includes(`"${MARK}"`);

export const progressToFile = (progress: CourseProgress): string =>
  `${JSON.stringify({ [MARK]: FORMAT_VERSION, ...storedProgress(progress), puzzles: progress.puzzles }, undefined, 2)}\n`;

export type ProgressFileResult =
  | { readonly type: 'ok'; readonly progress: CourseProgress }
  | { readonly type: 'error'; readonly where: string; readonly message: string };

const wrong = (where: string, message: string): ProgressFileResult => ({
  type: 'error',
  where,
  message,
});

/** Returns the first error in a map of lesson records, if there is one. */
function checkLessons(where: string, lessons: unknown): ProgressFileResult | undefined {
  if (typeof lessons !== 'object' || lessons === null || Array.isArray(lessons))
    return wrong(where, 'it must hold the lessons by their names');
  const entries = Object.entries(lessons);
  if (entries.length > LESSONS_MAX)
    return wrong(where, `there are ${entries.length}, and at most ${LESSONS_MAX} can be read`);
  for (const [name, value] of entries) {
    const { beat, done } = fieldsOf(value);
    if (typeof beat !== 'number' || !Number.isSafeInteger(beat) || beat < 0)
      return wrong(`${where}.${name}.beat`, 'it must be a whole number from 0');
    if (typeof done !== 'boolean')
      return wrong(`${where}.${name}.done`, 'it must be true or false');
  }
  return undefined;
}

function checkPuzzles(puzzles: unknown): ProgressFileResult | undefined {
  if (typeof puzzles !== 'object' || puzzles === null || Array.isArray(puzzles))
    return wrong('puzzles', 'it must hold the puzzles by their IDs');
  const bad = Object.entries(puzzles).find(([, value]) => !isPuzzleProgress(value));
  return (
    bad &&
    wrong(`puzzles.${bad[0]}`, '"moves" must list texts, and "best" must be a whole number from 1')
  );
}

export function readProgressFile(text: string): ProgressFileResult {
  let file: Readonly<Record<string, unknown>>;
  try {
    file = fieldsOf(JSON.parse(text));
  } catch {
    return wrong('', 'it is progress in the course, but its JSON is damaged or cut short');
  }
  const { [MARK]: version, lessons, puzzles = {}, version1 = { lessons: {} } } = file;
  if (typeof version === 'object') return wrong(MARK, 'it must be a number');
  if (version !== 1 && version !== FORMAT_VERSION)
    return wrong(MARK, `this page reads versions 1 and 2, not ${JSON.stringify(version)}`);
  const error =
    checkLessons('lessons', lessons) ??
    checkLessons('version1.lessons', fieldsOf(version1)['lessons']) ??
    checkPuzzles(puzzles);
  return (
    error ?? {
      type: 'ok',
      progress: { ...progressFrom(version, file), puzzles: puzzlesFrom(puzzles) },
    }
  );
}
