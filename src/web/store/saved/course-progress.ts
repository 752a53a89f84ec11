/**
 * How far a visitor came in the course: kept in localStorage, checked when read, never trusted. Names that a later form
 * adds are passed over.
 */

import { fieldsOf } from '#base/serializable.ts';
import { mergeChanges } from '#web/store/saved/merge-changes.ts';
import type { PreferenceStorage } from '#web/store/saved/preferences.ts';

/** Of one lesson. */
export interface LessonProgress {
  /** Index of the beat that was seen last. */
  readonly beat: number;
  /** It was seen to its end. */
  readonly done: boolean;
  /** Whether the first answer to a question was right, by the index of its beat. */
  readonly answers?: FirstAnswers;
}

export type FirstAnswers = Readonly<Record<string, boolean>>;

export interface CourseProgress {
  /** By name. */
  readonly lessons: Readonly<Record<string, LessonProgress>>;
  /** The lesson that was left last, to go on with. */
  readonly last: string | undefined;
  /** The visitor does not want to be asked. */
  readonly declined: boolean;
}

export const NO_PROGRESS: CourseProgress = { lessons: {}, last: undefined, declined: false };

const NAME = 'etcd-playground.course';
/** The form of what is stored. */
const VERSION = 1;
/** More than any course has. */
export const LESSONS_MAX = 500;
const ANSWERS_MAX = 50;

type Fields = Readonly<Record<string, unknown>>;

/** What cannot be read of it is as if it had not been begun. */
export function lessonFrom(value: unknown): LessonProgress {
  const { beat, done, answers } = fieldsOf(value);
  const first = Object.entries(fieldsOf(answers)).filter(
    (each): each is [string, boolean] => /^\d{1,3}$/.test(each[0]) && typeof each[1] === 'boolean',
  );
  return {
    beat: typeof beat === 'number' && Number.isInteger(beat) && beat >= 0 ? beat : 0,
    done: done === true,
    ...(first.length === 0 ? {} : { answers: Object.fromEntries(first.slice(0, ANSWERS_MAX)) }),
  };
}

/** Reads it; what cannot be read is no progress. */
export function readProgress(storage: PreferenceStorage | undefined): CourseProgress {
  let stored: Fields = {};
  try {
    stored = fieldsOf(JSON.parse(storage?.getItem(NAME) ?? '{}'));
  } catch {
    // Refused by the browser, or no JSON: the course begins anew.
  }
  if (stored['version'] !== VERSION) return NO_PROGRESS;
  const { lessons, last, declined } = stored;
  return {
    lessons: Object.fromEntries(
      Object.entries(fieldsOf(lessons))
        .slice(0, LESSONS_MAX)
        .map(([name, value]) => [name, lessonFrom(value)]),
    ),
    last: typeof last === 'string' ? last : undefined,
    declined: declined === true,
  };
}

/** Writes it; a browser that refuses loses only the memory of it. */
export function writeProgress(
  storage: PreferenceStorage | undefined,
  progress: CourseProgress,
): void {
  try {
    if (progress === NO_PROGRESS) storage?.removeItem(NAME);
    else storage?.setItem(NAME, JSON.stringify({ version: VERSION, ...progress }));
  } catch {
    // Full or refused: the course works the same until the page is closed.
  }
}

/** Applies one tab's change to the stored progress. A lesson that any tab has finished stays finished. */
export function mergeProgress(
  stored: CourseProgress,
  before: CourseProgress,
  after: CourseProgress,
): CourseProgress {
  if (after === NO_PROGRESS) return NO_PROGRESS;
  const lessons = Object.entries(mergeChanges(stored.lessons, before.lessons, after.lessons)).map(
    ([name, lesson]) =>
      [
        name,
        {
          ...stored.lessons[name],
          ...lesson,
          done: lesson.done || stored.lessons[name]?.done === true,
        },
      ] as const,
  );
  return { ...mergeChanges(stored, before, after), lessons: Object.fromEntries(lessons) };
}

/** What was answered first counts, until the lesson is begun anew. */
export function withAnswers(
  progress: CourseProgress,
  name: string,
  answers: FirstAnswers,
): CourseProgress {
  const known = progress.lessons[name] ?? { beat: 0, done: false };
  return { ...progress, lessons: { ...progress.lessons, [name]: { ...known, answers } } };
}

/** A beat was reached, or the lesson seen to its end. */
export function withStep(
  progress: CourseProgress,
  name: string,
  beat: number,
  done = false,
): CourseProgress {
  const known = progress.lessons[name];
  const now = { ...known, beat: done ? 0 : beat, done: done || known?.done === true };
  return {
    ...progress,
    last: done && progress.last === name ? undefined : done ? progress.last : name,
    lessons: { ...progress.lessons, [name]: now },
  };
}
