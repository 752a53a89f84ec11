/** A lecture is a sequence of scenes from lessons. This is also the format of content/lectures. */

import { isRunLesson } from '#protocol/course/run-scene.ts';
import type { LessonText } from '#protocol/lesson-text.ts';

export interface Scene {
  /** A permanent name within the lecture. Without one, links name the scene by its position. */
  readonly id?: string;
  readonly title: LessonText;
  /** A lesson, an example, or a name that stands for a run (run-scene.ts). */
  readonly lesson: string;
  /**
   * The lesson's steps to show, counting from 1. A step occurs only once in a lecture. A run counts
   * as one step, because its bookmarks are known only once it is open.
   */
  readonly steps: readonly number[];
  /** Time in class, including discussion. */
  readonly minutes: number;
  /** Speaker notes, which are not projected. */
  readonly notes: readonly LessonText[];
  /** A suggested detour, and its outcome. */
  readonly whatIf?: LessonText;
}

export interface Lecture {
  /** The value of `?lecture=`: the name of a ready-made lecture, or a list of lessons. */
  readonly id: string;
  /** Only a ready-made lecture has a title. */
  readonly title?: LessonText;
  readonly scenes: readonly Scene[];
  /** Scenes that were cut from the lecture, but that saved links still open. */
  readonly retired?: readonly Scene[];
  /** The IDs of the scenes that links name by position. Defaults to the order of `scenes`. */
  readonly positions?: readonly string[];
}

/**
 * Returns the names under which a plan can include a lecture's scenes, such as `raft-recap` and
 * `raft-10`. A scene's first name is the one for new links.
 */
export function namedScenes(lecture: Lecture): readonly (readonly [string, Scene])[] {
  const { id, scenes, retired = [], positions } = lecture;
  const all = [...scenes, ...retired];
  const numbered = positions?.map((each) => all.find((scene) => scene.id === each)) ?? scenes;
  return [
    ...all.flatMap((scene) => (scene.id ? [[`${id}-${scene.id}`, scene] as const] : [])),
    ...numbered.flatMap((scene, at) => (scene ? [[`${id}-${at + 1}`, scene] as const] : [])),
  ];
}

/** A built-in lesson and its step, counting from 0. */
export interface LessonPosition {
  readonly name: string;
  readonly stepIndex: number;
}

/** Returns all steps of a lecture, and the index of the current one, or -1 if it is not there. */
export function placeIn({ scenes }: Lecture, current: LessonPosition | undefined) {
  const steps = scenes.flatMap((scene) =>
    scene.steps.map((step) => ({ name: scene.lesson, stepIndex: step - 1, scene })),
  );
  const at = steps.findIndex(
    ({ name, stepIndex }) =>
      name === current?.name && (stepIndex === current.stepIndex || isRunLesson(name)),
  );
  return { steps, at };
}
