/** The format of content/course.json, and the list that the build derives from it. */

import type { LessonText } from '#protocol/lesson-text.ts';

/** A chapter, a path, or the extra lessons that a path suggests. */
export interface LessonGroup {
  readonly title: LessonText;
  /** One line that says what the lessons teach. */
  readonly summary: LessonText;
  /** Lesson IDs, in order. */
  readonly lessons: readonly string[];
}

export interface CoursePath extends LessonGroup {
  readonly id: string;
  /** Suggestions for a learner who has reached the end. */
  readonly end: {
    readonly summary: LessonText;
    readonly extra?: LessonGroup;
    /** The ID of the path to take next. */
    readonly path?: string;
    /** The page to visit next, as in `?page=`. */
    readonly page?: string;
  };
}

export interface CourseOutline {
  readonly chapters: readonly LessonGroup[];
  readonly paths: readonly CoursePath[];
  /** Maps the ID of each lesson that a release had to the lesson that replaces it. */
  readonly renamed: Readonly<Record<string, string>>;
  /** The permanent number of each step, for lessons whose steps have changed since a release. */
  readonly beats: Readonly<Record<string, readonly number[]>>;
}

export interface CourseLesson {
  readonly name: string;
  readonly title: LessonText;
  readonly stepCount: number;
  /** Estimated time to finish the lesson. */
  readonly minutes: number;
  /** The index of the first step that teaches each of its rules. */
  readonly teaches?: Readonly<Record<string, number | undefined>>;
  /** Estimated time to present it, with voting and discussion. */
  readonly classMinutes: number;
  readonly isQuiz: boolean;
}

/** The facts that the planner needs about a lesson or an example. */
export type PlannedLesson = Pick<CourseLesson, 'name' | 'title' | 'stepCount' | 'classMinutes'>;

export interface CourseCatalog extends Omit<CourseOutline, 'renamed' | 'beats'> {
  /** In course order. */
  readonly lessons: readonly CourseLesson[];
}
