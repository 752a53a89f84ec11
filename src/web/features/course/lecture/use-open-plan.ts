/** Finds the plan that the planner shows, and stores the teacher's edits to it. */

import { useEffect } from 'react';
import type { Lecture } from '#protocol/course/lecture.ts';
import type { Plan, PlanContents } from '#protocol/course/plan.ts';
import {
  lectureIdOf,
  lectureOf,
  readLecture,
  READY_LECTURES,
  sceneName,
} from '#web/features/course/lecture/lectures.ts';
import { plannerRoute } from '#web/features/course/lesson-list.ts';
import { useAppState, usePage } from '#web/shared/hooks/playground-context.ts';
import type { Route } from '#web/store/navigation/route.ts';
import { deletePlan, editPlan, shownPlans } from '#web/store/plans/plans.ts';

export interface OpenPlan {
  /** Undefined for a new plan, and for a link's plan until it is edited. */
  readonly stored: Plan | undefined;
  readonly lecture: Lecture;
  /** The scenes that do not exist. */
  readonly unknown: readonly string[];
  /** Opens a stored plan, or else an empty one. */
  readonly open: (plan: Plan | undefined) => void;
  /** @param change is given the latest scenes, which another tab may have changed */
  readonly editScenes: (change: (names: readonly string[]) => readonly string[]) => void;
  readonly rename: (name: string) => void;
  readonly remove: () => void;
}

const isReadyMade = (id: string): boolean => READY_LECTURES.some((each) => each.id === id);

/** A link shows a stored plan only if that has the same scenes. Without a link, the last edited. */
function planAt(plans: readonly Plan[], { plan, lecture }: Route): Plan | undefined {
  const chosen = plans.find(({ id }) => id === plan);
  if (chosen !== undefined || lecture === '') return chosen;
  if (lecture === undefined || isReadyMade(lecture)) return plans[0];
  return plans.find(({ scenes }) => lectureIdOf(scenes) === lecture);
}

const routeTo = (plan: Plan | undefined): Route => ({
  ...plannerRoute(lectureIdOf(plan?.scenes ?? [])),
  plan: plan?.id,
});

export function useOpenPlan(plans: readonly Plan[]): OpenPlan {
  const { actions, plans: storage } = usePage().playground;
  const route = useAppState((state) => state.route);
  const stored = planAt(plans, route);
  const id = stored ? lectureIdOf(stored.scenes) : (route.lecture ?? '');
  const { lecture, unknown } = readLecture(isReadyMade(id) ? '' : id);
  // The address stays a link to the open plan, whichever plan another tab edits.
  useEffect(() => {
    if (stored === undefined || route.path !== routeTo(stored).path) return;
    if (route.plan !== stored.id || route.lecture !== id)
      actions.replaceRoute({ ...route, ...routeTo(stored) });
  }, [actions, route, stored, id]);
  const open = (plan: Plan | undefined): void => actions.replaceRoute(routeTo(plan));
  const edit = (change: (latest: PlanContents) => Partial<PlanContents>): void =>
    open(editPlan(storage, stored ?? { name: '', scenes: lecture.scenes.map(sceneName) }, change));
  return {
    stored,
    lecture,
    unknown,
    open,
    editScenes: (change) =>
      edit(({ scenes }) => {
        const latest = readLecture(lectureIdOf(scenes)).lecture.scenes.map(sceneName);
        return { scenes: lectureOf(change(latest)).scenes.map(sceneName) };
      }),
    rename: (name) => edit(() => ({ name })),
    remove: () => {
      if (stored !== undefined) deletePlan(storage, stored.id);
      open(shownPlans(storage)[0]);
    },
  };
}
