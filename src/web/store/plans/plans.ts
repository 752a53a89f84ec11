/** Reads and changes the stored plans. Every change starts from the latest write of any tab. */

import { fieldsOf } from '#base/serializable.ts';
import {
  isPlan,
  usesRun,
  withRenamedRuns,
  type Plan,
  type PlanImport,
  type RestoredPlan,
  type RunRenames,
} from '#protocol/course/plan.ts';
import { placePlan, replacing } from '#web/store/plans/place-plan.ts';
import type { PlanChanges, PlanState, PlanStorage } from '#web/store/plans/plan-storage.ts';

function parse(text: string | null): Readonly<Record<string, unknown>> {
  try {
    return fieldsOf(JSON.parse(text ?? '{}'));
  } catch {
    return {};
  }
}

/** Includes the records that this version cannot read, so that a write keeps them. */
const recordsOf = ({ text, unsaved }: PlanState): readonly (readonly [string, unknown])[] =>
  [...new Map([...Object.entries(parse(text)), ...unsaved])].filter(([, each]) => each);

/** Returns the plans, from the most recently edited. */
export const plansIn = (state: PlanState): readonly Plan[] =>
  recordsOf(state)
    .map(([, record]) => record)
    .filter(isPlan)
    .toSorted((a, b) => b.editedAt - a.editedAt);

export const readPlans = (storage: PlanStorage): readonly Plan[] => plansIn(storage.refresh());

/** If the storage refuses the changes, they stay in this tab. */
function save(storage: PlanStorage, changes: PlanChanges): void {
  const { text, unsaved: earlier } = storage.refresh();
  const unsaved = new Map([...earlier, ...changes]);
  if (unsaved.size === 0) return;
  const isSaved = storage.write(JSON.stringify(Object.fromEntries(recordsOf({ text, unsaved }))));
  if (!isSaved) storage.store.setState({ unsaved });
}

export const deletePlan = (storage: PlanStorage, id: string): void =>
  save(storage, new Map([[id, undefined]]));

export type PlanContents = Pick<Plan, 'name' | 'scenes'>;

/**
 * Stores an edit, and returns the new version. A plan with no name and no scenes is not kept.
 * @param shown the plan on the page. Without the ID of a stored plan, it becomes a new one.
 */
export function editPlan(
  storage: PlanStorage,
  shown: PlanContents & { readonly id?: string },
  edit: (latest: PlanContents) => Partial<PlanContents>,
  now = Date.now(),
): Plan | undefined {
  const stored = readPlans(storage).find(({ id }) => id === shown.id);
  const { name, scenes } = { ...(stored ?? shown), ...edit(stored ?? shown) };
  // `crypto.randomUUID` is missing over plain HTTP.
  const id = stored?.id ?? crypto.getRandomValues(new BigUint64Array(1)).toString();
  // An edit follows the previous one even if a clock is wrong.
  const editedAt = Math.max(now, (stored?.editedAt ?? 0) + 1);
  const edited = { ...stored, id, name, scenes, editedAt, replaces: [] };
  const isEmpty = name === '' && scenes.length === 0;
  const plan = isEmpty ? undefined : stored ? replacing(edited, stored) : edited;
  save(storage, new Map([[id, plan]]));
  return plan;
}

export function followRenames(storage: PlanStorage, renames: RunRenames): void {
  const affected = readPlans(storage).filter((plan) => renames.some(([run]) => usesRun(plan, run)));
  save(storage, new Map(affected.map((plan) => [plan.id, withRenamedRuns(plan, renames)])));
}

/** Adds a file's plans to the stored ones. */
export function restorePlans(storage: PlanStorage, file: PlanImport): readonly RestoredPlan[] {
  const followed = readPlans(storage).flatMap((plan) =>
    file.renames
      .filter(([run]) => usesRun(plan, run))
      .map((rename) => ({ type: 'followed', plan, rename }) as const),
  );
  followRenames(storage, file.renames);
  const stored = new Map(readPlans(storage).map((plan) => [plan.id, plan]));
  const changes = new Map<string, Plan>();
  const results = file.plans.map((given) => {
    const result = placePlan(stored.get(given.id), given, file.runNames);
    const copies = result.type === 'forked' && !stored.has(result.copy.id) ? [result.copy] : [];
    for (const plan of [result.plan, ...copies]) {
      if (JSON.stringify(plan) !== JSON.stringify(stored.get(plan.id))) changes.set(plan.id, plan);
      stored.set(plan.id, plan);
    }
    return result;
  });
  save(storage, changes);
  const { unsaved } = storage.store.getState();
  return [...followed, ...results].map((each) =>
    unsaved.has(each.plan.id) ? { ...each, type: 'unsaved' } : each,
  );
}
