/** Shows other tabs that the page whose worker has a run's storage is still open. */

const lockOf = (folder: readonly string[]): string => [...folder, 'page'].join('/');

/** Marks the calling page as the owner until `ended` aborts or the user leaves the page. */
export async function markOwnerPage(folder: readonly string[], ended: AbortSignal): Promise<void> {
  const left = new Promise((resolve) => {
    addEventListener('pagehide', resolve, { once: true, signal: ended });
    ended.addEventListener('abort', resolve);
  });
  try {
    await navigator.locks.request(lockOf(folder), { mode: 'shared' }, () => left);
  } catch {
    // The browser denies the worker's lock too, and the worker reports that.
  }
}

export async function isLockHeld(lock: string): Promise<boolean> {
  const { held = [] } = await navigator.locks.query();
  return held.some(({ name }) => name === lock);
}

export const isOwnerPageOpen = (folder: readonly string[]): Promise<boolean> =>
  isLockHeld(lockOf(folder));
