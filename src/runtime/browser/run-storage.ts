/** Gives each run of a scope its own database and lock. */

import { isLockHeld } from '#runtime/browser/owner-page.ts';
import { takeLock } from '#runtime/browser/storage-lock.ts';
import { folderOf, listFolderOf } from '#runtime/browser/storage-name.ts';
import { openRecords } from '#runtime/browser/stored-records.ts';
import type { LockedRecords, RunStorage } from '#runtime/workers/environment.ts';

/** Opens records until they are closed or `ended` aborts, and then calls `release`. */
async function openUntil(
  ended: AbortSignal,
  folder: readonly string[],
  release = (): void => undefined,
): Promise<LockedRecords> {
  const records = await openRecords(folder).catch((error: unknown) => {
    release();
    throw error;
  });
  const close = (): void => {
    ended.removeEventListener('abort', close);
    records.close();
    release();
  };
  if (ended.aborted) close();
  else ended.addEventListener('abort', close);
  return { ...records, close, remove: () => records.remove().finally(close) };
}

/** @param ended closes all databases once their pending writes finish, and releases the locks */
export const runStorage = (scope: string, ended: AbortSignal): RunStorage => ({
  openList: () => openUntil(ended, listFolderOf(scope)),
  openRun: async (id) => {
    const folder = folderOf(scope, id);
    const release = await takeLock(folder);
    return release && openUntil(ended, folder, release);
  },
  peekRun: (id) => openUntil(ended, folderOf(scope, id)),
  isOpen: (id) => isLockHeld(folderOf(scope, id).join('/')),
});
