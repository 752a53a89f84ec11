/** Holds a student's work, and keeps it in step with the storage that all tabs share. */

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { SavedFailure } from '#protocol/build-raft/failure-file.ts';
import {
  FAILURE_KEY,
  loadFailure,
  storeFailure,
} from '#web/features/build-raft/saved/failure-storage.ts';
import type { PreferenceStorage } from '#web/store/saved/preferences.ts';
import { backupFields, backupsOf } from '#web/features/build-raft/saved/backups.ts';
import {
  parseWork,
  withChanges,
  WORK_KEY,
  type Work,
} from '#web/features/build-raft/saved/saved-work.ts';

export interface WorkState extends Work {
  /** Whether the storage is full or blocked, so that changes exist only in this tab. */
  readonly isUnsaved: boolean;
}

export interface WorkStore {
  readonly store: StoreApi<WorkState>;
  readonly change: (changes: Partial<Work>) => void;
  /** Takes over the changes of other tabs. */
  readonly refresh: () => void;
  readonly loadFailure: () => SavedFailure | undefined;
  readonly storeFailure: (saved: SavedFailure | undefined) => void;
}

/** Gives up the stored failure if the work needs its room. */
function writeWork(storage: PreferenceStorage, text: string): void {
  try {
    storage.setItem(WORK_KEY, text);
  } catch {
    storage.removeItem(FAILURE_KEY);
    storage.setItem(WORK_KEY, text);
  }
}

/** @param openStorage may throw, as reading `window.localStorage` does when it is blocked */
export function createWorkStore(openStorage: () => PreferenceStorage): WorkStore {
  const read = (): string | null => {
    try {
      return openStorage().getItem(WORK_KEY);
    } catch {
      return null;
    }
  };
  const store = createStore<WorkState>(() => ({ ...parseWork(read()), isUnsaved: false }));
  /** The code that this tab last saw in the storage. */
  let seenCode = store.getState().code;
  /** Changes that the storage has rejected. The next write includes them. */
  let pending: Partial<Work> = {};
  const change = (changes: Partial<Work>): void => {
    pending = { ...pending, ...changes };
    const text = read();
    const stored = parseWork(text);
    const { code } = stored;
    // Another tab has saved code that this one never showed. Keep it within reach.
    if ('code' in pending && code !== undefined && code !== seenCode)
      pending = {
        ...pending,
        ...backupFields([code, ...backupsOf({ ...stored, ...pending }), ...backupsOf(stored)]),
      };
    try {
      writeWork(openStorage(), withChanges(text, pending));
    } catch {
      return store.setState({ ...pending, isUnsaved: true });
    }
    if ('code' in pending) seenCode = pending.code;
    store.setState({ ...pending, isUnsaved: false });
    pending = {};
  };
  const refresh = (): void => {
    const stored = parseWork(read());
    if (!('code' in pending)) seenCode = stored.code;
    // Each tab stays on its own step.
    store.setState(({ step }) => ({ ...stored, ...pending, step }));
  };
  return {
    store,
    change,
    refresh,
    loadFailure: () => loadFailure(openStorage),
    storeFailure: (saved) => storeFailure(openStorage, saved),
  };
}

/** Returns a store that never touches the storage, for code from a link or a failure file. */
export function createCopyStore(initial: Partial<Work>, saved?: SavedFailure): WorkStore {
  const store = createStore<WorkState>(() => ({
    ...parseWork(null),
    ...initial,
    isUnsaved: false,
  }));
  return {
    store,
    change: (changes) => store.setState(changes),
    refresh: () => undefined,
    loadFailure: () => saved,
    storeFailure: () => undefined,
  };
}
