import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import type { Plan } from '#protocol/course/plan.ts';
import { usePage } from '#web/shared/hooks/playground-context.ts';
import { loadPlans, plansIn } from '#web/store/plans/plans.ts';

/** Returns the teacher's plans, or undefined until they have been read. */
export function usePlans(): readonly Plan[] | undefined {
  const { plans } = usePage().playground;
  const state = useStore(plans.store);
  useEffect(() => {
    const load = (): void => void loadPlans(plans);
    load();
    // A frozen tab, or one of an earlier release, takes no part in the announcements.
    window.addEventListener('focus', load);
    return () => window.removeEventListener('focus', load);
  }, [plans]);
  return useMemo(() => plansIn(state), [state]);
}
