/** The page's copy of the plans that the worker stores. Editing them (plans.ts) loads later. */

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { SimController } from '#protocol/controller.ts';
import type { Plan } from '#protocol/course/plan.ts';
import type { PreferenceStorage } from '#web/store/saved/preferences.ts';

/** Where earlier releases kept the plans, in local storage. */
const RELEASED_KEY = 'etcd-playground.plans.1';

/** The page's services that plans need. */
export interface PlanEnvironment {
  readonly controller: SimController;
  readonly storage: PreferenceStorage | undefined;
  /** The value of `?scope=`. Each scope has its own runs and plans. */
  readonly scope?: string | undefined;
  /** Asks the browser not to clear the site's data when it needs room. */
  readonly persistStorage?: (() => void) | undefined;
  /** Tells the scope's other tabs that the stored plans or runs have changed. */
  readonly tellOtherTabs?: (() => void) | undefined;
}

export interface PlanState {
  /** The worker's last answer. Undefined until the plans are first used. */
  readonly listed?: readonly Plan[];
  /** The edits that the worker has yet to confirm, in order. */
  readonly pending: readonly ((plans: readonly Plan[]) => readonly Plan[])[];
  /** Counts the changes after which the lists of plans and runs must be read again. */
  readonly changes: number;
}

export interface PlanStore {
  readonly store: StoreApi<PlanState>;
  readonly env: PlanEnvironment;
  /** Hands the plans of earlier releases to the worker. Every use of the plans waits for it. */
  readonly adopt: () => Promise<unknown>;
  /** Deletes the plans of earlier releases. */
  readonly forget: () => void;
  /** Has the lists read again. */
  readonly invalidate: () => void;
  /** Has the lists read again in every tab. */
  readonly announce: () => void;
  /** Makes a call that may change the stored runs, and thus the plans. */
  readonly changing: <T>(call: () => Promise<T>) => Promise<T>;
}

export function createPlanStore(env: PlanEnvironment): PlanStore {
  const key = env.scope ? `${RELEASED_KEY}.${env.scope}` : RELEASED_KEY;
  const store = createStore<PlanState>(() => ({ pending: [], changes: 0 }));
  const read = () => env.storage?.getItem(key);
  const forget = (): void => {
    try {
      env.storage?.removeItem(key);
    } catch {
      // Blocked storage has no plans.
    }
  };
  let offered: unknown;
  let adopted: Promise<unknown> = Promise.resolve();
  // A tab of an earlier release may write the key at any time.
  const offer = async (): Promise<void> => {
    const text = read();
    if (!text || text === offered) return;
    offered = text;
    if ((await env.controller.adoptPlans(text)) && read() === text) forget();
  };
  const adopt = () => (adopted = adopted.then(offer).catch(() => undefined));
  const invalidate = (): void => store.setState(({ changes }) => ({ changes: changes + 1 }));
  const announce = (): void => {
    invalidate();
    env.tellOtherTabs?.();
  };
  const changing: PlanStore['changing'] = (call) => adopt().then(call).finally(announce);
  return { store, env, adopt, forget, invalidate, announce, changing };
}
