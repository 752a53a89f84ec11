/**
 * Definitions that the page and the service worker share. They identify this deployment's caches,
 * because other deployments may share the origin.
 */

export const siteUrl = (): string => new URL('./', location.href).href;

/** Returns whether the host sends visitors to another address, or asks them to sign in. */
export const isDiverted = ({ type, status }: Response): boolean =>
  type === 'opaqueredirect' || status === 401;

export const cacheName = (): string => `etcd-playground:${siteUrl()}`;

/** Earlier releases had one cache per version, which stayed empty if the installation failed. */
async function isFromEarlierRelease(name: string): Promise<boolean> {
  if (!name.startsWith('etcd-playground-')) return false;
  const cache = await caches.open(name);
  return (await cache.match('./offline.js')) !== undefined || (await cache.keys()).length === 0;
}

export async function ownCaches(): Promise<string[]> {
  const names: string[] = [];
  for (const name of await caches.keys())
    if (name === cacheName() || (await isFromEarlierRelease(name))) names.push(name);
  return names;
}
