/** Keeps the last failure across a reload. The tests can find it again, so it is expendable. */

import { formatFailureFile, type SavedFailure } from '#protocol/build-raft/failure-file.ts';
import { readFailure } from '#web/features/build-raft/saved/saved-failure.ts';
import type { PreferenceStorage } from '#web/store/saved/preferences.ts';

export const FAILURE_KEY = 'etcd-playground.build-raft-failure.1';
/** A fifth of the usual quota, which the rest of the site shares. */
const STORED_LENGTH_MAX = 1_000_000;

export function loadFailure(openStorage: () => PreferenceStorage): SavedFailure | undefined {
  try {
    const read = readFailure(openStorage().getItem(FAILURE_KEY) ?? '');
    return read.type === 'ok' ? read : undefined;
  } catch {
    return undefined;
  }
}

/** Deletes the previous failure even if the new one does not fit. */
export function storeFailure(
  openStorage: () => PreferenceStorage,
  saved: SavedFailure | undefined,
): void {
  try {
    openStorage().removeItem(FAILURE_KEY);
    const text = saved && formatFailureFile(saved);
    if (text !== undefined && text.length <= STORED_LENGTH_MAX)
      openStorage().setItem(FAILURE_KEY, text);
  } catch {
    // The work still names the failing run, which the next check tries first.
  }
}
