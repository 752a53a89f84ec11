/**
 * File format for exported course progress: `{ "etcd-playground course": 1, "lessons": {
 * "03-first-election": { "beat": 2, "done": false } } }`.
 *
 * The number is the format version. Unknown fields are ignored. An invalid file is reported, and
 * nothing is imported from it.
 */

import { fieldsOf } from '#base/serializable.ts';
import {
  type CourseProgress,
  type LessonProgress,
  lessonFrom,
  LESSONS_MAX,
} from '#web/store/saved/course-progress.ts';

const MARK = 'etcd-playground course';
const FORMAT_VERSION = 1;

/** Returns true if the text starts like a progress file. */
export const isProgressFile = (text: string): boolean =>
  text.trimStart().startsWith('{') && text.slice(0, 200).includes(`"${MARK}"`);

export const progressToFile = ({ lessons, last }: CourseProgress): string =>
  `${JSON.stringify({ [MARK]: FORMAT_VERSION, last, lessons }, undefined, 2)}\n`;

export type ProgressFileResult =
  | {
      readonly type: 'ok';
      readonly lessons: CourseProgress['lessons'];
      readonly last: string | undefined;
    }
  | { readonly type: 'error'; readonly where: string; readonly message: string };

const wrong = (where: string, message: string): ProgressFileResult => ({
  type: 'error',
  where,
  message,
});

export function readProgressFile(text: string): ProgressFileResult {
  let file: Readonly<Record<string, unknown>>;
  try {
    file = fieldsOf(JSON.parse(text));
  } catch {
    return wrong('', 'it is progress in the course, but its JSON is damaged or cut short');
  }
  if (typeof file[MARK] === 'object') return wrong(MARK, 'it must be a number');
  if (file[MARK] !== FORMAT_VERSION)
    return wrong(MARK, `this page reads form ${FORMAT_VERSION}, not ${JSON.stringify(file[MARK])}`);
  const { lessons, last } = file;
  if (typeof lessons !== 'object' || lessons === null || Array.isArray(lessons))
    return wrong('lessons', 'it must hold the lessons by their names');
  const entries = Object.entries(lessons);
  if (entries.length > LESSONS_MAX)
    return wrong('lessons', `there are ${entries.length}, and at most ${LESSONS_MAX} can be read`);
  for (const [name, value] of entries) {
    const { beat, done } = fieldsOf(value);
    if (typeof beat !== 'number' || !Number.isSafeInteger(beat) || beat < 0)
      return wrong(`lessons.${name}.beat`, 'it must be a whole number from 0');
    if (typeof done !== 'boolean') return wrong(`lessons.${name}.done`, 'it must be true or false');
  }
  return {
    type: 'ok',
    lessons: Object.fromEntries(entries.map(([name, value]) => [name, lessonFrom(value)])),
    last: typeof last === 'string' ? last : undefined,
  };
}

const joined = (own: LessonProgress | undefined, other: LessonProgress): LessonProgress => {
  if (own === undefined) return other;
  const answers = { ...other.answers, ...own.answers };
  return {
    beat: Math.max(own.beat, other.beat),
    done: own.done || other.done,
    ...(Object.keys(answers).length === 0 ? {} : { answers }),
  };
};

/** Merges imported progress into the existing progress without losing any. */
export const joinProgress = (
  own: CourseProgress,
  read: Pick<CourseProgress, 'lessons' | 'last'>,
): CourseProgress => ({
  ...own,
  last: own.last ?? read.last,
  lessons: {
    ...own.lessons,
    ...Object.fromEntries(
      Object.entries(read.lessons).map(([name, other]) => [name, joined(own.lessons[name], other)]),
    ),
  },
});
