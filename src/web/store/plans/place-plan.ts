/**
 * Decides between a stored plan and a file's version of it. As with runs, the last edit has the
 * name. The other version is kept only if it was edited separately.
 */

import { textStart } from '#base/text/shorten.ts';
import { PLAN_NAME_MAX, type Plan, type RestoredPlan } from '#protocol/course/plan.ts';
import { isRunLesson, runNameOf } from '#protocol/course/run-scene.ts';
import { dateText } from '#protocol/date-text.ts';

/** A version from more edits ago looks like a separate edit, and is kept as a copy. */
const REPLACED_MAX = 500;

/** Returns `plan` as the successor of `earlier`. */
export function replacing(plan: Plan, earlier: Plan): Plan {
  const dates = new Set([...plan.replaces, ...earlier.replaces, earlier.editedAt]);
  dates.delete(plan.editedAt);
  return { ...plan, replaces: [...dates].toSorted((a, b) => a - b).slice(-REPLACED_MAX) };
}

/** The copy's ID is the same in every browser, so that the copy is added only once. */
function datedCopy(plan: Plan): Plan {
  const suffix = ` (${dateText(plan.editedAt)})`;
  const name = plan.name && textStart(plan.name, PLAN_NAME_MAX - suffix.length) + suffix;
  return { ...plan, id: `${plan.id}@${plan.editedAt}`, name, replaces: [] };
}

/** @param runNames the names of the stored runs */
export function placePlan(
  stored: Plan | undefined,
  given: Plan,
  runNames: readonly string[],
): RestoredPlan {
  if (stored === undefined) return { type: 'added', plan: given };
  if (stored.editedAt === given.editedAt) {
    // A run that is missing here may have arrived under a new name.
    const isMissing = (scene: string): boolean =>
      isRunLesson(scene) && !runNames.includes(runNameOf(scene));
    const scenes = stored.scenes.map((own, at) => {
      const other = given.scenes[at] ?? own;
      return isMissing(own) && !isMissing(other) ? other : own;
    });
    return { type: 'known', plan: replacing({ ...stored, scenes }, given) };
  }
  const [earlier, later] = stored.editedAt < given.editedAt ? [stored, given] : [given, stored];
  const plan = replacing(later, earlier);
  if (stored.name === given.name && stored.scenes.join('.') === given.scenes.join('.'))
    return { type: 'known', plan };
  if (later.replaces.includes(earlier.editedAt))
    return { type: later === given ? 'updated' : 'earlier', plan };
  return { type: 'forked', plan, copy: datedCopy(earlier) };
}
