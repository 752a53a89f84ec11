/**
 * Passes a copy of a remote cluster's keys from its page to the playground, within the same tab.
 */

import type { Playground } from '#web/store/playground.ts';

const STORAGE_KEY = 'etcd-playground.copy-of-cluster';
/** File name used in messages. */
const NAME = 'copy.play';

/** If the browser asks before leaving, any further input means that the user has stayed. */
function dropIfUserStays(unload: Event): void {
  if (!unload.defaultPrevented) return;
  const stayed = new AbortController();
  const drop = (): void => {
    stayed.abort();
    sessionStorage.removeItem(STORAGE_KEY);
  };
  for (const type of ['pointerdown', 'keydown'])
    addEventListener(type, drop, { capture: true, signal: stayed.signal });
}

/**
 * Stores the copy and navigates to the playground. Returns false if the browser cannot store it.
 */
export function openCopy(home: string, text: string): boolean {
  try {
    sessionStorage.setItem(STORAGE_KEY, text);
  } catch {
    return false;
  }
  addEventListener('beforeunload', dropIfUserStays, { once: true });
  location.assign(home);
  return true;
}

/** Starts a cluster from the stored copy, if there is one, once the engine is ready. */
export function startFromCopy({ store, actions }: Playground): void {
  let text: string | null = null;
  try {
    text = sessionStorage.getItem(STORAGE_KEY);
    sessionStorage.removeItem(STORAGE_KEY);
  } catch {
    // Without session storage, there is no copy to load.
  }
  if (text === null) return;
  const leave = store.subscribe(({ phase }) => {
    if (phase !== 'ready') return;
    leave();
    actions.openCopy(NAME, text);
  });
}
