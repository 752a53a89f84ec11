/**
 * Holds a scope's lecture plans as text. Parsing and editing them (plans.ts) is not part of the
 * first download.
 */

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Plan } from '#protocol/course/plan.ts';
import type { PreferenceStorage } from '#web/store/saved/preferences.ts';

/** The number is the format: a JSON object that has each {@link Plan} under its ID. */
const NAME = 'etcd-playground.plans.1';

/** New versions of plans by ID. Undefined stands for a deleted plan. */
export type PlanChanges = ReadonlyMap<string, Plan | undefined>;

export interface PlanState {
  /** The stored text, which all tabs share. */
  readonly text: string | null;
  /** Changes that the storage has refused. The next write includes them. */
  readonly unsaved: PlanChanges;
}

export interface PlanStorage {
  readonly store: StoreApi<PlanState>;
  /** Takes over the changes of other tabs. */
  readonly refresh: () => PlanState;
  /** Stores a text, or deletes it for null. Returns false if the storage is full or blocked. */
  readonly write: (text: string | null) => boolean;
}

export function createPlanStorage(storage: PreferenceStorage | undefined, scope = ''): PlanStorage {
  const name = scope === '' ? NAME : `${NAME}.${scope}`;
  const read = (): string | null => {
    try {
      return storage?.getItem(name) ?? null;
    } catch {
      return null;
    }
  };
  const store = createStore<PlanState>(() => ({ text: read(), unsaved: new Map() }));
  return {
    store,
    refresh: () => {
      const text = read();
      if (text !== store.getState().text) store.setState({ text });
      return store.getState();
    },
    write: (text) => {
      // Deleting everything also succeeds for plans that exist only in this tab.
      if (text === null) store.setState({ text, unsaved: new Map() });
      if (storage === undefined) return false;
      try {
        if (text === null) storage.removeItem(name);
        else storage.setItem(name, text);
      } catch {
        return false;
      }
      store.setState({ text, unsaved: new Map() });
      return true;
    },
  };
}
