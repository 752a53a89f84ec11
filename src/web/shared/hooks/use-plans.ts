import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { Plan } from '#protocol/course/plan.ts';
import { usePage } from '#web/shared/hooks/playground-context.ts';
import { plansIn } from '#web/store/plans/plans.ts';

/** Returns the teacher's plans, and whether some changes to them exist only in this tab. */
export function usePlans(): { readonly plans: readonly Plan[]; readonly isUnsaved: boolean } {
  const state = useStore(usePage().playground.plans.store);
  return useMemo(() => ({ plans: plansIn(state), isUnsaved: state.unsaved.size > 0 }), [state]);
}
