/** A teacher's own lecture, as the page shows and edits it. */

import { lessonNameOfRun } from '#protocol/course/run-scene.ts';

export const PLAN_NAME_MAX = 100;

export interface PlanContents {
  /** May be empty. */
  readonly name: string;
  /** Lessons, examples, scenes and runs, named as in a lecture's link. */
  readonly scenes: readonly string[];
}

/** Its scenes follow their runs, so they have the names that the runs have now. */
export interface Plan extends PlanContents {
  /** Identifies it in this browser. */
  readonly id: string;
  /** In ms since 1970. */
  readonly editedAt: number;
  /** Set if another listed plan is a separate, later edit of the same plan. */
  readonly isSeparate?: true;
  /** Set if the browser has refused it, so that only this tab has it. */
  readonly isUnsaved?: true;
}

export const usesRun = ({ scenes }: PlanContents, run: string): boolean =>
  run !== '' && scenes.includes(lessonNameOfRun(run));

/**
 * The result of restoring one plan:
 * - `added`, `known`: the browser did not have it, or had the same version
 * - `updated`: it continues the stored version, and has replaced it
 * - `earlier`: the stored version continues it, and stays
 * - `forked`: it was edited on both computers. Both are listed, and `copy` was edited earlier.
 * - `unsaved`: the browser refused it, so only this tab has it
 */
export type RestoredPlan =
  | { readonly type: 'added' | 'known' | 'updated' | 'earlier' | 'unsaved'; readonly plan: Plan }
  | { readonly type: 'forked'; readonly plan: Plan; readonly copy: Plan };

/** Controls for the stored plans. Calls take effect in order, and do not wait for the cluster. */
export interface PlanControls {
  /** Returns the plans, from the most recently edited. */
  listPlans(): Promise<readonly Plan[]>;
  /**
   * Stores an edit, and resolves to the plans. A plan with no name and no scenes is not kept.
   * @param id that of a listed plan, or a random one for a new plan
   * @param changes the fields that the user has edited
   */
  editPlan(id: string, changes: Partial<PlanContents>): Promise<readonly Plan[]>;
  /** Resolves to the remaining plans. */
  deletePlan(id: string): Promise<readonly Plan[]>;
  /**
   * Takes over the plans that earlier releases kept in local storage, which keep their IDs.
   * @returns whether all of them are stored, so that the text can be deleted
   */
  adoptPlans(text: string): Promise<boolean>;
}
