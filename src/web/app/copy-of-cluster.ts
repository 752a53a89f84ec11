/**
 * A copy of a real cluster's keys on its way from the page that shows that cluster to the playground, in the same tab.
 */

import type { Playground } from '#web/store/playground.ts';

const KEPT = 'etcd-playground.copy-of-cluster';
/** Of the file, where something is said about it. */
const NAME = 'copy.play';

/** Leaves for the playground, at this address. @returns false if the browser does not keep so much */
export function openCopy(home: string, text: string): boolean {
  try {
    sessionStorage.setItem(KEPT, text);
  } catch {
    return false;
  }
  location.assign(home);
  return true;
}

/** Begins a cluster with the copy, if one was brought, as soon as there is an engine. */
export function beginWithCopy({ store, actions }: Playground): void {
  let text: string | null = null;
  try {
    text = sessionStorage.getItem(KEPT);
    sessionStorage.removeItem(KEPT);
  } catch {
    // A browser that keeps nothing has brought nothing.
  }
  if (text === null) return;
  const leave = store.subscribe(({ phase }) => {
    if (phase !== 'ready') return;
    leave();
    actions.openCopy(NAME, text);
  });
}
