/**
 * Gives a run's storage to one tab. The simulation worker holds the lock, and a busy worker can
 * outlive its page by many seconds. The page therefore holds a second lock (owner-page.ts), which
 * tells an open tab from one that was closed or reloaded.
 */

import { heldLocks, isOwnerPageOpen } from '#runtime/browser/owner-page.ts';
import type { RunLocks } from '#runtime/browser/roll-call.ts';
import { folderOf, listFolderOf, runIdOf } from '#runtime/browser/storage-name.ts';

/** How long to wait for an owner whose page is open, but which is too busy or frozen to reply. */
const REPLY_WAIT_MILLIS = 2500;
/** Only catches a worker that never exits, or a frozen tab of a release without the page's lock. */
const EXIT_WAIT_MILLIS = 20_000;
/** Messages between tabs that let a second tab skip waiting for a lock that it will not get. */
const OWNER_QUERY = 'whose?';
const OWNER_REPLY = 'mine';

/** Acquires a run's lock. Resolves to its release, or to undefined if another tab holds it. */
function takeLock(folder: readonly string[]): Promise<(() => Promise<unknown>) | undefined> {
  const name = folder.join('/');
  const others = new BroadcastChannel(name);
  return new Promise((resolve, reject) => {
    const giveUp = new AbortController();
    const yieldToOpenPage = async (): Promise<void> => {
      if (await isOwnerPageOpen(folder).catch(() => false)) giveUp.abort();
    };
    const timers = [
      setTimeout(() => void yieldToOpenPage(), REPLY_WAIT_MILLIS),
      setTimeout(() => giveUp.abort(), EXIT_WAIT_MILLIS),
    ];
    // A worker that is shutting down no longer replies.
    others.onmessage = ({ data }) => {
      if (data === OWNER_REPLY) giveUp.abort();
    };
    const stopWaiting = (): void => {
      for (const timer of timers) clearTimeout(timer);
      others.close();
    };
    // Chromium can ignore an abort right after a worker's first request. That request is never
    // rejected, and is granted once the owner closes.
    giveUp.signal.addEventListener('abort', () => {
      stopWaiting();
      resolve(undefined);
    });
    const hold = async (): Promise<void> => {
      if (giveUp.signal.aborted) return;
      for (const timer of timers) clearTimeout(timer);
      others.onmessage = ({ data }) => {
        if (data === OWNER_QUERY) others.postMessage(OWNER_REPLY);
      };
      others.postMessage(OWNER_REPLY);
      await new Promise<void>((release) =>
        resolve(() => {
          others.close();
          release();
          return requested;
        }),
      );
    };
    const requested = navigator.locks
      .request(name, { signal: giveUp.signal }, hold)
      .catch((error: unknown) => {
        // The browser has denied the lock. After an abort, the promise is already resolved.
        stopWaiting();
        reject(error);
      });
    others.postMessage(OWNER_QUERY);
  });
}

/** Returns the Web Locks of a scope's runs. Tabs of earlier releases take the same ones. */
export function webLocks(scope: string): RunLocks {
  /** A released lock counts as held for a moment longer. */
  let released: Promise<unknown> = Promise.resolve();
  return {
    take: async (id) => {
      const release = await takeLock(folderOf(scope, id));
      return release && (() => void (released = release()));
    },
    exclusively: (task) => navigator.locks.request(listFolderOf(scope).join('/'), task),
    taken: async () => {
      await released;
      return new Set((await heldLocks()).flatMap((name) => runIdOf(scope, name) ?? []));
    },
  };
}
