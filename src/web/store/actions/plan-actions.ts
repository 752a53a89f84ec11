/** Keeps the stored plans in step with the runs. The plans' code is loaded on first use. */

import type { RunRenames } from '#protocol/course/plan.ts';
import type { AddedRuns } from '#protocol/shared-run.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';

export const loadPlans = () => import('#web/store/plans/plans.ts');

export function hasPlans({ plans }: ActionContext): boolean {
  const { text, unsaved } = plans.refresh();
  return text !== null || unsaved.size > 0;
}

export async function renameInPlans(tools: ActionContext, renames: RunRenames): Promise<void> {
  if (hasPlans(tools)) (await loadPlans()).followRenames(tools.plans, renames);
}

/** Restores the plans that came with a file's runs. */
export async function withRestoredPlans(tools: ActionContext, runs: AddedRuns): Promise<AddedRuns> {
  const { planImport, ...rest } = runs;
  if (planImport === undefined) return runs;
  const plans = (await loadPlans()).restorePlans(tools.plans, planImport);
  if (plans.length > 0) tools.env.persistStorage?.();
  return { ...rest, plans };
}
