/** Applies the model of versions (version.ts) to a file's plans. */

import { hasSameScenes, type StoredPlan } from '#runtime/run/stored-plan.ts';
import {
  edited,
  hashId,
  includes,
  isSameVersion,
  merged,
  placeVersion,
} from '#runtime/run/version.ts';
import type { RestoredPlan } from '#protocol/course/plan.ts';

/** By their keys, which are their IDs in this browser. */
export type Plans = Map<string, StoredPlan>;

export const entriesOf = (plans: Plans) => [...plans].map(([key, plan]) => ({ key, ...plan }));

export const versionsIn = (plans: Plans, id: string) =>
  entriesOf(plans).filter(({ version }) => version.id === id);

/** Returns an editor that stands for a plan's contents. */
export const planEditor = ({ name, scenes }: StoredPlan): string =>
  hashId(JSON.stringify([name, scenes.map((each) => (typeof each === 'string' ? each : each.id))]));

/** Adds a file's plan to `plans`, and returns the key of the plan that stands for it. */
export function placePlan(
  plans: Plans,
  given: StoredPlan,
  newKey: () => string,
): [string, Exclude<RestoredPlan['type'], 'forked'>] {
  const before = versionsIn(plans, given.version.id);
  const match = ({ name, scenes }: StoredPlan) =>
    name === given.name && hasSameScenes(scenes, given.scenes) ? 'equal' : 'different';
  const { twin, version } = placeVersion(before, given.version, match, () => planEditor(given));
  // Earlier releases could give separate edits one date, and a plan keeps no earlier versions.
  for (const { key, ...plan } of before)
    if (twin === undefined && isSameVersion(plan.version, given.version))
      plans.set(key, { ...plan, version: edited(plan.version, planEditor(plan), 0) });
  const stored = versionsIn(plans, given.version.id);
  const later = stored.find((each) => includes(each.version, version ?? given.version));
  if (later !== undefined) return [later.key, match(later) === 'equal' ? 'known' : 'earlier'];
  const plan = { ...given, version: merged(given.version, version ?? given.version) };
  const replaced = stored.filter((each) => includes(plan.version, each.version));
  for (const { key } of replaced) plans.delete(key);
  const key =
    (twin ?? replaced[0])?.key ?? (plans.has(plan.version.id) ? newKey() : plan.version.id);
  plans.set(key, plan);
  return [key, twin ? 'known' : replaced.length > 0 ? 'updated' : 'added'];
}
