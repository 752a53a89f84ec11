/** A lecture plan as storage and backups keep it, and its conversion from earlier releases. */

import * as v from 'valibot';
import { editsAt, type Version } from '#runtime/run/version.ts';
import { dateSchema, editsSchema, idSchema } from '#runtime/run/version-schema.ts';
import { PLAN_NAME_MAX } from '#protocol/course/plan.ts';
import { isRunLesson, lessonNameOfRun, runNameOf } from '#protocol/course/run-scene.ts';

/** A run, with the last name that it is known to have had. */
export interface RunScene {
  readonly run: string;
  readonly id: string;
}

/** A text is a scene as a lecture's link names it. That can be a run whose ID is not known. */
export type Scene = string | RunScene;

export interface StoredPlan {
  readonly name: string;
  readonly scenes: readonly Scene[];
  readonly version: Version & { readonly editedAt: number };
}

const nameSchema = v.pipe(v.string(), v.maxLength(PLAN_NAME_MAX));

const planSchema = v.object({
  name: nameSchema,
  scenes: v.array(v.union([v.string(), v.object({ run: v.string(), id: idSchema })])),
  version: v.object({ id: idSchema, edits: editsSchema, editedAt: dateSchema }),
});

/** Plans of format 1 know runs by name, and versions by date. */
const releasedSchema = v.pipe(
  v.object({
    id: idSchema,
    name: nameSchema,
    scenes: v.array(v.string()),
    editedAt: dateSchema,
    replaces: v.array(dateSchema),
  }),
  v.transform(({ id, name, scenes, editedAt, replaces }) => ({
    name,
    scenes,
    version: { id, edits: editsAt(...replaces, editedAt), editedAt },
  })),
);

export const readPlan = (json: unknown, isReleased: boolean) =>
  v.safeParse(isReleased ? releasedSchema : planSchema, json);

export const sceneText = (scene: Scene): string =>
  typeof scene === 'string' ? scene : lessonNameOfRun(scene.run);

/** Gives the runs that a plan only names their IDs. */
export const withRunIds = (scenes: readonly Scene[], runs: readonly RunScene[]): readonly Scene[] =>
  scenes.map(
    (scene) =>
      (typeof scene === 'string' && isRunLesson(scene)
        ? runs.find(({ run }) => run === runNameOf(scene))
        : undefined) ?? scene,
  );

/** Gives a plan's runs the names that they have now. */
export const withRunNames = (
  scenes: readonly Scene[],
  runs: readonly RunScene[],
): readonly Scene[] =>
  scenes.map(
    (scene) => (typeof scene !== 'string' && runs.find(({ id }) => id === scene.id)) || scene,
  );

export const hasSameScenes = (a: readonly Scene[], b: readonly Scene[]): boolean =>
  a.length === b.length &&
  a.every((scene, at) => {
    const other = b[at] ?? scene;
    return typeof scene === 'string' || typeof other === 'string'
      ? sceneText(scene) === sceneText(other)
      : scene.id === other.id;
  });
