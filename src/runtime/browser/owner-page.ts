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
    // The origin has no locks, or the browser denies the worker's too, which the worker reports.
  }
}

export async function heldLocks(): Promise<readonly string[]> {
  const { held = [] } = await navigator.locks.query();
  return held.map(({ name = '' }) => name);
}

export const isOwnerPageOpen = async (folder: readonly string[]): Promise<boolean> =>
  (await heldLocks()).includes(lockOf(folder));
