/**
 * Course progress, stored in localStorage and validated on read. Unknown fields from newer versions
 * are ignored.
 */

import { fieldsOf } from '#base/serializable.ts';
import { beatOf, stepIndexOf } from '#protocol/course/beats.ts';
import {
  currentLessonName,
  DEFAULT_PATH,
  isPathId,
  type PathId,
  RENAMED_LESSONS,
} from '#protocol/course/outline.ts';
import {
  compactLesson,
  joinLesson,
  mergeLesson,
  STEPS_MAX,
  type LessonProgress,
} from '#web/store/saved/lesson-progress.ts';
import { mergeChanges } from '#web/store/saved/merge-changes.ts';
import type { PreferenceStorage } from '#web/store/saved/preferences.ts';
import { joinPuzzles, puzzlesFrom, type PuzzleRecords } from '#web/store/saved/puzzle-progress.ts';

export interface LessonRecords {
  /** Keyed by lesson name. */
  readonly lessons: Readonly<Record<string, LessonProgress>>;
  /** The most recent unfinished lesson, for resuming. */
  readonly last: string | undefined;
}

export interface CourseProgress extends LessonRecords {
  /** The path that Next follows. */
  readonly path: PathId;
  /** Whether the user dismissed the course invitation. */
  readonly declined: boolean;
  /** The records of format version 1, whose lessons have been replaced. */
  readonly version1?: LessonRecords;
  readonly puzzles?: PuzzleRecords | undefined;
}

export const NO_PROGRESS: CourseProgress = {
  lessons: {},
  last: undefined,
  path: DEFAULT_PATH,
  declined: false,
};

/**
 * The storage name of each format version. A tab that still runs an older release overwrites data
 * that it cannot read, so the versions cannot share a name.
 */
const NAMES = { 1: 'etcd-playground.course', 2: 'etcd-playground.course.2' } as const;
const VERSION = 2;
/** For the same reason, the puzzles have their own name. */
const PUZZLES_NAME = 'etcd-playground.puzzles.1';
/** Upper bound that exceeds the size of any real course. */
export const LESSONS_MAX = 500;
const ANSWERS_MAX = 50;

type Fields = Readonly<Record<string, unknown>>;

// Stored beats count from 0.
const storedBeat = (name: string, stepIndex: number): number => beatOf(name, stepIndex) - 1;
const storedStepIndex = (name: string, beat: number): number => stepIndexOf(name, beat + 1);

const isCount = (value: unknown): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0;

/** Parses one lesson's progress. Invalid fields are treated as not started. */
function lessonFrom(name: string, value: unknown): LessonProgress {
  const { beat, done, answers, taken, restarts } = fieldsOf(value);
  // A step that was cut must not count for the next one.
  const remaining = (stored: number): readonly number[] =>
    [storedStepIndex(name, stored)].filter((index) => storedBeat(name, index) === stored);
  const first = Object.entries(fieldsOf(answers))
    .filter(
      (each): each is [string, boolean] =>
        /^\d{1,3}$/.test(each[0]) && typeof each[1] === 'boolean',
    )
    .flatMap(([key, isRight]) => remaining(Number(key)).map((index) => [index, isRight] as const));
  return compactLesson({
    stepIndex: isCount(beat) ? storedStepIndex(name, beat) : 0,
    done: done === true,
    answers: Object.fromEntries(first.slice(0, ANSWERS_MAX)),
    ...(Array.isArray(taken) && {
      taken: taken.slice(0, STEPS_MAX).filter(isCount).flatMap(remaining),
    }),
    restarts: isCount(restarts) ? restarts : 0,
  });
}

function recordsFrom({ lessons, last }: Fields): LessonRecords {
  return {
    lessons: Object.fromEntries(
      Object.entries(fieldsOf(lessons))
        .slice(0, LESSONS_MAX)
        .map(([name, value]) => [name, lessonFrom(name, value)]),
    ),
    last: typeof last === 'string' ? last : undefined,
  };
}

const storedLessons = (lessons: LessonRecords['lessons']): Fields =>
  Object.fromEntries(
    Object.entries(lessons).map(([name, { stepIndex, done, answers, taken, restarts }]) => [
      name,
      {
        beat: storedBeat(name, stepIndex),
        done,
        answers:
          answers &&
          Object.fromEntries(
            Object.entries(answers).map(([index, isRight]) => [
              storedBeat(name, Number(index)),
              isRight,
            ]),
          ),
        taken: taken?.map((index) => storedBeat(name, index)),
        restarts,
      },
    ]),
  );

/** Returns the fields that browser storage and progress files share. Both call a step `beat`. */
export const storedProgress = ({ path, last, lessons, version1 }: CourseProgress): Fields => ({
  path,
  last,
  lessons: storedLessons(lessons),
  version1: version1 && { ...version1, lessons: storedLessons(version1.lessons) },
});

function joinRecords(own: LessonRecords | undefined, other: LessonRecords): LessonRecords {
  if (own === undefined) return other;
  const known = new Map(Object.entries(own.lessons));
  for (const [name, lesson] of Object.entries(other.lessons))
    known.set(name, joinLesson(known.get(name), lesson));
  return { lessons: Object.fromEntries(known), last: own.last ?? other.last };
}

/**
 * Adds records of version 1. A lesson is done if all the lessons that it replaces were done, and
 * started if any of them was started. Their steps and answers do not apply to it.
 */
function withVersion1(progress: CourseProgress, added: LessonRecords | undefined): CourseProgress {
  if (added === undefined || Object.keys(added.lessons).length === 0) return progress;
  const version1 = joinRecords(progress.version1, added);
  const renamed = [...RENAMED_LESSONS];
  const lessons = { ...progress.lessons };
  for (const [old, name] of renamed) {
    if (version1.lessons[old] === undefined) continue;
    const done = renamed.every(([each, to]) => to !== name || version1.lessons[each]?.done);
    lessons[name] = joinLesson(lessons[name], { stepIndex: 0, done });
  }
  return { ...progress, lessons, version1 };
}

/** Parses stored or exported progress, and migrates it to the current format. */
export function progressFrom(version: keyof typeof NAMES, fields: Fields): CourseProgress {
  const records = recordsFrom(fields);
  const declined = fields['declined'] === true;
  if (version === VERSION) {
    const path = isPathId(fields['path']) ? fields['path'] : DEFAULT_PATH;
    return withVersion1({ ...records, path, declined }, recordsFrom(fieldsOf(fields['version1'])));
  }
  const migrated = withVersion1({ ...NO_PROGRESS, declined }, records);
  const last = currentLessonName(records.last ?? '');
  return {
    ...migrated,
    last: migrated.lessons[last]?.done === false ? last : undefined,
    // Version 1 had no paths, so these learners were taking the full course.
    path: migrated.version1 === undefined ? DEFAULT_PATH : 'full',
  };
}

/** Merges imported progress into the existing progress without losing any. */
export function joinProgress(own: CourseProgress, other: CourseProgress): CourseProgress {
  const { path } = Object.keys(own.lessons).length === 0 ? other : own;
  const puzzles = joinPuzzles(own.puzzles, other.puzzles);
  return withVersion1({ ...own, ...joinRecords(own, other), path, puzzles }, other.version1);
}

function readFields(storage: PreferenceStorage | undefined, name: string): Fields {
  try {
    return fieldsOf(JSON.parse(storage?.getItem(name) ?? '{}'));
  } catch {
    // Storage is blocked or the JSON is invalid.
    return {};
  }
}

function readVersion(
  storage: PreferenceStorage | undefined,
  version: keyof typeof NAMES,
): CourseProgress | undefined {
  const stored = readFields(storage, NAMES[version]);
  return stored['version'] === version ? progressFrom(version, stored) : undefined;
}

/**
 * Reads the stored progress. Unreadable data counts as no progress. Version 1 is read every time,
 * because a tab that runs an older release may still be adding to it.
 */
export function readProgress(storage: PreferenceStorage | undefined): CourseProgress {
  const old = readVersion(storage, 1);
  const current = readVersion(storage, VERSION);
  const progress = current ? withVersion1(current, old?.version1) : (old ?? NO_PROGRESS);
  const puzzles = puzzlesFrom(readFields(storage, PUZZLES_NAME));
  return puzzles ? { ...progress, puzzles } : progress;
}

/** Saves the progress, and returns whether the storage accepted it. */
export function writeProgress(
  storage: PreferenceStorage | undefined,
  progress: CourseProgress,
): boolean {
  if (storage === undefined) return false;
  try {
    if (progress.puzzles) storage.setItem(PUZZLES_NAME, JSON.stringify(progress.puzzles));
    if (progress === NO_PROGRESS)
      for (const name of [...Object.values(NAMES), PUZZLES_NAME]) storage.removeItem(name);
    else
      storage.setItem(
        NAMES[VERSION],
        JSON.stringify({
          version: VERSION,
          declined: progress.declined,
          ...storedProgress(progress),
        }),
      );
    return true;
  } catch {
    // Storage is full or blocked. Progress still works until the page is closed.
    return false;
  }
}

/** Applies one tab's change to the stored progress, without losing that of other tabs. */
export function mergeProgress(
  stored: CourseProgress,
  before: CourseProgress,
  after: CourseProgress,
): CourseProgress {
  if (after === NO_PROGRESS) return NO_PROGRESS;
  const lessons = Object.entries(mergeChanges(stored.lessons, before.lessons, after.lessons)).map(
    ([name, lesson]) =>
      [name, mergeLesson(stored.lessons[name], before.lessons[name], lesson)] as const,
  );
  const puzzles = mergeChanges(stored.puzzles ?? {}, before.puzzles ?? {}, after.puzzles ?? {});
  return {
    ...mergeChanges(stored, before, after),
    lessons: Object.fromEntries(lessons),
    puzzles: joinPuzzles(puzzles, stored.puzzles),
  };
}

/** Replaces a lesson's record, and makes it the lesson to continue with unless it is over. */
export function withLessonRecord(
  progress: CourseProgress,
  name: string,
  lesson: LessonProgress,
): CourseProgress {
  const other = progress.last === name ? undefined : progress.last;
  return {
    ...progress,
    last: lesson.done && lesson.stepIndex === 0 ? other : name,
    lessons: { ...progress.lessons, [name]: lesson },
  };
}
