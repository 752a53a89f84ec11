/** Reads and edits the stored plans. An edit is shown before the worker has stored it. */

import type { Plan, PlanContents } from '#protocol/course/plan.ts';
import type { PlanState, PlanStore } from '#web/store/plans/plan-store.ts';

type Edit = PlanState['pending'][number];

/** Returns the plans, from the most recently edited, or undefined until they have been read. */
export const plansIn = ({ listed, pending }: PlanState): readonly Plan[] | undefined =>
  listed && pending.reduce((plans, edit) => edit(plans), listed);

export const shownPlans = ({ store }: PlanStore): readonly Plan[] =>
  plansIn(store.getState()) ?? [];

/** Reads the plans now, and after each later change to them or to the runs. */
export async function loadPlans(plans: PlanStore): Promise<void> {
  const { store, env, adopt } = plans;
  const listed = await adopt()
    .then(() => env.controller.listPlans())
    .catch(() => store.getState().listed ?? []);
  if (store.getState().listed === undefined)
    store.subscribe(({ changes }, before) => changes !== before.changes && void loadPlans(plans));
  store.setState({ listed });
}

/** @param edit predicts the result of `call` */
async function save(
  { store, env, adopt }: PlanStore,
  edit: Edit,
  call: () => Promise<readonly Plan[]>,
): Promise<void> {
  store.setState(({ pending }) => ({ pending: [...pending, edit] }));
  const listed = await adopt()
    .then(call)
    .catch(() => {
      const before = store.getState().listed ?? [];
      return edit(before).map((plan): Plan =>
        before.includes(plan) ? plan : { ...plan, isUnsaved: true },
      );
    });
  store.setState(({ pending }) => ({ listed, pending: pending.filter((each) => each !== edit) }));
  env.tellOtherTabs?.();
}

const without = (plans: readonly Plan[], id: string): readonly Plan[] =>
  plans.filter((plan) => plan.id !== id);

export const deletePlan = (plans: PlanStore, id: string): void =>
  void save(
    plans,
    (all) => without(all, id),
    () => plans.env.controller.deletePlan(id),
  );

/**
 * Stores an edit, and returns the edited plan. A plan with no name and no scenes is not kept.
 * @param shown the plan on the page. Without the ID of a stored plan, it becomes a new one.
 */
export function editPlan(
  plans: PlanStore,
  shown: PlanContents & { readonly id?: string },
  change: (latest: PlanContents) => Partial<PlanContents>,
): Plan | undefined {
  const stored = shownPlans(plans).find(({ id }) => id === shown.id);
  const { name, scenes } = stored ?? shown;
  const changes = { ...(!stored && { name, scenes }), ...change({ name, scenes }) };
  // `crypto.randomUUID` is missing over plain HTTP.
  const id = stored?.id ?? crypto.getRandomValues(new BigUint64Array(1)).toString();
  const editedAt = Date.now();
  const edit: Edit = (all) => {
    const plan = { name, scenes, ...all.find((each) => each.id === id), ...changes, id, editedAt };
    const isEmpty = plan.name === '' && plan.scenes.length === 0;
    return isEmpty ? without(all, id) : [plan, ...without(all, id)];
  };
  plans.env.persistStorage?.();
  void save(plans, edit, () => plans.env.controller.editPlan(id, changes));
  return shownPlans(plans).find((plan) => plan.id === id);
}
