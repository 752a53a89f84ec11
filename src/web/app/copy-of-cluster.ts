/**
 * Passes a copy of a remote cluster's keys from its page to the playground, within the same tab.
 */

import type { Playground } from '#web/store/playground.ts';

const KEPT = 'etcd-playground.copy-of-cluster';
/** File name used in messages. */
const NAME = 'copy.play';

/**
 * Stores the copy and navigates to the playground. Returns false if the browser cannot store it.
 */
export function openCopy(home: string, text: string): boolean {
  try {
    sessionStorage.setItem(KEPT, text);
  } catch {
    return false;
  }
  location.assign(home);
  return true;
}

/** Starts a cluster from the stored copy, if there is one, once the engine is ready. */
export function beginWithCopy({ store, actions }: Playground): void {
  let text: string | null = null;
  try {
    text = sessionStorage.getItem(KEPT);
    sessionStorage.removeItem(KEPT);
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
