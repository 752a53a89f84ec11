/**
 * Course progress, stored in localStorage and validated on read. Unknown fields from newer versions
 * are ignored.
 */

import { fieldsOf } from '#base/serializable.ts';
import { mergeChanges } from '#web/store/saved/merge-changes.ts';
import type { PreferenceStorage } from '#web/store/saved/preferences.ts';

/** Progress in one lesson. */
export interface LessonProgress {
  /** Index of the last step viewed. */
  readonly beat: number;
  /** Whether the lesson was completed. */
  readonly done: boolean;
  /** Whether the first answer to each question was correct, keyed by step index. */
  readonly answers?: FirstAnswers;
}

export type FirstAnswers = Readonly<Record<string, boolean>>;

export interface CourseProgress {
  /** Keyed by lesson name. */
  readonly lessons: Readonly<Record<string, LessonProgress>>;
  /** The most recent unfinished lesson, for resuming. */
  readonly last: string | undefined;
  /** Whether the user dismissed the course invitation. */
  readonly declined: boolean;
}

export const NO_PROGRESS: CourseProgress = { lessons: {}, last: undefined, declined: false };

const NAME = 'etcd-playground.course';
/** Storage format version. */
const VERSION = 1;
/** Upper bound that exceeds the size of any real course. */
export const LESSONS_MAX = 500;
const ANSWERS_MAX = 50;

type Fields = Readonly<Record<string, unknown>>;

/** Parses one lesson's progress. Invalid fields are treated as not started. */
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

/** Reads the stored progress. Unreadable data counts as no progress. */
export function readProgress(storage: PreferenceStorage | undefined): CourseProgress {
  let stored: Fields = {};
  try {
    stored = fieldsOf(JSON.parse(storage?.getItem(NAME) ?? '{}'));
  } catch {
    // Storage is blocked or the JSON is invalid, so start the course over.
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

/** Saves the progress, ignoring storage errors. */
export function writeProgress(
  storage: PreferenceStorage | undefined,
  progress: CourseProgress,
): void {
  try {
    if (progress === NO_PROGRESS) storage?.removeItem(NAME);
    else storage?.setItem(NAME, JSON.stringify({ version: VERSION, ...progress }));
  } catch {
    // Storage is full or blocked. Progress still works until the page is closed.
  }
}

/**
 * Applies one tab's change to the stored progress. A lesson that any tab has finished stays
 * finished.
 */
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

/** Records a lesson's first answers, which count until the lesson is restarted. */
export function withAnswers(
  progress: CourseProgress,
  name: string,
  answers: FirstAnswers,
): CourseProgress {
  const known = progress.lessons[name] ?? { beat: 0, done: false };
  return { ...progress, lessons: { ...progress.lessons, [name]: { ...known, answers } } };
}

/** Records that a step was reached or the lesson was completed. */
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
