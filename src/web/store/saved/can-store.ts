import type { PreferenceStorage } from '#web/store/saved/preferences.ts';

export const PROBE_NAME = 'etcd-playground.probe';
/** About the size of a first record of progress. */
const PROBE_LENGTH = 200;

/** Returns false if the storage is full or blocked. Only a write can tell. */
export function canStore(storage: PreferenceStorage | undefined): boolean {
  try {
    storage?.setItem(PROBE_NAME, ' '.repeat(PROBE_LENGTH));
    storage?.removeItem(PROBE_NAME);
    return storage !== undefined;
  } catch {
    return false;
  }
}
