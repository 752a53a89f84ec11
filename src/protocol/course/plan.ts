/** A teacher's own lecture, as the browser and a backup keep it. */

import { fieldsOf } from '#base/serializable.ts';
import { isRunLesson, lessonNameOfRun, runNameOf } from '#protocol/course/run-scene.ts';

export const PLAN_NAME_MAX = 100;
/** The start of the year 10000, in ms since 1970. */
const EDITED_AT_MAX = 253_402_300_800_000;

export interface Plan {
  /** The same for all versions of a plan, in every browser. */
  readonly id: string;
  /** May be empty. */
  readonly name: string;
  /** Lessons, examples, scenes and runs, named as in a lecture's link. */
  readonly scenes: readonly string[];
  /** In ms since 1970. It identifies the version. Following a renamed run is not an edit. */
  readonly editedAt: number;
  /** The `editedAt` of the most recent versions that this one replaces. */
  readonly replaces: readonly number[];
}

/** Pairs of a run's name and the name that plans should use instead. They apply all at once. */
export type RunRenames = readonly (readonly [from: string, to: string])[];

const isDate = (value: unknown): boolean =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= EDITED_AT_MAX;

/** Returns a plan's first invalid field and the rule that it breaks. */
export function planProblem(value: unknown): readonly [keyof Plan, string] | undefined {
  const { id, name, scenes, editedAt, replaces } = fieldsOf(value);
  if (typeof id !== 'string' || id === '') return ['id', 'must be a string that is not empty'];
  if (typeof name !== 'string' || name.length > PLAN_NAME_MAX)
    return ['name', `must be a string of at most ${PLAN_NAME_MAX} characters`];
  if (!Array.isArray(scenes) || scenes.some((scene) => typeof scene !== 'string'))
    return ['scenes', 'must be a list of strings'];
  if (!isDate(editedAt)) return ['editedAt', 'must be a time in milliseconds since 1970'];
  if (!Array.isArray(replaces) || !replaces.every(isDate))
    return ['replaces', 'must be a list of times in milliseconds since 1970'];
  return undefined;
}

export const isPlan = (value: unknown): value is Plan => planProblem(value) === undefined;

export const usesRun = ({ scenes }: Plan, run: string): boolean =>
  run !== '' && scenes.includes(lessonNameOfRun(run));

export function withRenamedRuns(plan: Plan, renames: RunRenames): Plan {
  const names = new Map(renames);
  const renamed = (scene: string): string => {
    const to = isRunLesson(scene) ? names.get(runNameOf(scene)) : undefined;
    return to === undefined ? scene : lessonNameOfRun(to);
  };
  return { ...plan, scenes: plan.scenes.map(renamed) };
}

/** The effect of a run file on the stored plans. */
export interface PlanImport {
  /** The file's plans, with the names that their runs have in this browser. */
  readonly plans: readonly Plan[];
  /** The stored runs that the file has renamed. */
  readonly renames: RunRenames;
  /** The names of all stored runs. */
  readonly runNames: readonly string[];
}

/**
 * The result of restoring one plan:
 * - `added`, `known`: the browser did not have it, or had the same version
 * - `updated`: it continues the stored version, and has replaced it
 * - `earlier`: the stored version continues it, and stays
 * - `forked`: both were edited. The later one has the name, and the other is kept as `copy`.
 * - `followed`: a stored plan now uses a run under the name that it has in the file
 * - `unsaved`: the browser refused it, so only this tab has it
 */
export type RestoredPlan =
  | { readonly type: 'added' | 'known' | 'updated' | 'earlier' | 'unsaved'; readonly plan: Plan }
  | { readonly type: 'followed'; readonly plan: Plan; readonly rename: RunRenames[number] }
  | { readonly type: 'forked'; readonly plan: Plan; readonly copy: Plan };
