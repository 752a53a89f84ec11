/** Gives each run of a scope its own database and lock. */

import { rollCall } from '#runtime/browser/roll-call.ts';
import { webLocks } from '#runtime/browser/storage-lock.ts';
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
  let isClosed = false;
  const close = (): void => {
    if (isClosed) return;
    isClosed = true;
    ended.removeEventListener('abort', close);
    records.close();
    release();
  };
  if (ended.aborted) close();
  else ended.addEventListener('abort', close);
  return { ...records, close, remove: () => records.remove().finally(close) };
}

/** @param ended closes all databases once their pending writes finish, and releases the locks */
export function runStorage(scope: string, ended: AbortSignal): RunStorage {
  const list = listFolderOf(scope);
  const locks = 'locks' in navigator ? webLocks(scope) : rollCall(list.join('/'), ended);
  return {
    openList: () => openUntil(ended, list),
    openRun: async (id) => {
      const release = await locks.take(id);
      return release && openUntil(ended, folderOf(scope, id), release);
    },
    peekRun: (id) => openUntil(ended, folderOf(scope, id)),
    openRuns: () => locks.taken(),
    exclusively: locks.exclusively,
  };
}
