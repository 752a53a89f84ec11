/**
 * The service worker, which serves one complete version of the site. It takes over as soon as it
 * has every file, so any reload opens the newest complete version. Tabs that are already open keep
 * finding their older files in the cache.
 */

import { COMMAND_HEADER } from '#protocol/command-header.ts';
import { FOLLOW_PARAMETER } from '#protocol/follow-parameter.ts';
import { cacheName, isDiverted, ownCaches, siteUrl } from '#web/app/offline-caches.ts';

export interface Site {
  readonly version: string;
  /** The start of each file's SHA-256, by its path in the site. */
  readonly hashes: Readonly<Record<string, string>>;
  /** The files that are stamped with the version. */
  readonly pages: readonly string[];
}

declare const SITE: Site;
declare const self: ServiceWorkerGlobalScope;

interface SiteFile {
  readonly url: string;
  readonly isPage: boolean;
  readonly revision: string;
  /** Includes the revision, so that versions share the cache and their unchanged files. */
  readonly key: string;
}

const PARALLEL_DOWNLOADS = 12;
const CACHE = cacheName();
const { version, hashes, pages } = SITE;

function fileUrl(address: string): string {
  const { origin, pathname } = new URL(address, siteUrl());
  return origin + pathname.replace(/\/index\.html$/, '/');
}

const FILES = Object.entries(hashes).map(([name, hash]): SiteFile => {
  const url = fileUrl(name);
  const isPage = pages.includes(name);
  const revision = isPage ? version : hash;
  return { url, isPage, revision, key: `${url}?${revision}` };
});

/** The Build Raft editor's language service is large, so it is cached only once it is used. */
const isOnDemand = (url: string): boolean => url.startsWith(`${siteUrl()}assets/typescript-`);

/** Pages are recognized by their stamp, because some hosts insert markup into them. */
async function hasRevision({ isPage, revision }: SiteFile, body: ArrayBuffer): Promise<boolean> {
  if (isPage) return new TextDecoder().decode(body).includes(revision);
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', body));
  const hex = Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('');
  return hex.startsWith(revision);
}

/** Returns a file from the cheapest source that has the right content. */
async function obtain(file: SiteFile): Promise<Response> {
  const sources = [
    // The caches of earlier releases have plain URLs as keys.
    () => caches.match(file.url, { ignoreVary: true }),
    () => fetch(file.url),
    () => fetch(file.url, { cache: 'reload' }),
  ];
  for (const source of sources) {
    const response = await source();
    if (response === undefined) continue;
    const body = await response.arrayBuffer();
    // A new response also drops any redirect, which a navigation would reject.
    if (response.ok && (await hasRevision(file, body)))
      return new Response(body, { headers: response.headers });
  }
  throw new Error(`${file.url} is missing or does not belong to version ${version}`);
}

async function keysOf(name: string): Promise<string[]> {
  return (await (await caches.open(name)).keys()).map(({ url }) => url);
}

/** Adds the missing files. After a failure, the next attempt continues where this one stopped. */
async function completeCache(): Promise<void> {
  const cache = await caches.open(CACHE);
  const stored = (await Promise.all((await ownCaches()).map(keysOf))).flat();
  const usesEditor = stored.some(isOnDemand);
  const missing = FILES.filter(
    ({ url, key }) => !stored.includes(key) && (usesEditor || !isOnDemand(url)),
  ).values();
  const download = async (): Promise<void> => {
    for (const file of missing) await cache.put(file.key, await obtain(file));
  };
  const downloads = Array.from({ length: PARALLEL_DOWNLOADS }, download);
  // A failure ends the worker, so let the other downloads finish first.
  await Promise.allSettled(downloads);
  await Promise.all(downloads);
}

/** Deletes the files of other versions, unless a second tab or an update may need them. */
async function deleteOldFiles(): Promise<void> {
  if ((await self.clients.matchAll()).length > 1) return;
  if (self.registration.installing !== null || self.registration.waiting !== null) return;
  for (const name of await ownCaches()) {
    if (name === CACHE) {
      const cache = await caches.open(CACHE);
      for (const { url } of await cache.keys())
        if (!FILES.some(({ key }) => key === url)) await cache.delete(url);
    } else await caches.delete(name);
  }
}

/** Another site on the same origin may have deleted the cache. */
async function maintainCache(lock: Lock | null): Promise<void> {
  if (lock === null) return;
  await completeCache();
  await deleteOldFiles();
}

/**
 * Passes on the host's redirect, or returns to the cached page if there is none. The cache is kept,
 * because the redirect may be temporary, and only this origin can read the visitor's saved work.
 */
async function followHost(request: Request): Promise<Response> {
  const url = new URL(request.url);
  url.searchParams.delete(FOLLOW_PARAMETER);
  const response = await fetch(url, { redirect: 'manual', cache: 'no-store' }).catch(() =>
    Response.error(),
  );
  if (!isDiverted(response)) return Response.redirect(url);
  // Browsers ask for a password only during a navigation.
  return response.status === 401 ? fetch(request) : response;
}

/** The local command's page must match the server on that port, which may now be `npm start`. */
const isFromLocalCommand = (page: Response): boolean =>
  page.headers.has(COMMAND_HEADER) && /^(?:localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname);

async function serve(file: SiteFile, request: Request): Promise<Response> {
  if (file.isPage && new URL(request.url).searchParams.has(FOLLOW_PARAMETER))
    return followHost(request);
  const cached = await caches.match(file.key, { cacheName: CACHE });
  if (cached !== undefined)
    return file.isPage && isFromLocalCommand(cached) ? fetch(request).catch(() => cached) : cached;
  if (!isOnDemand(file.url) || !(await caches.has(CACHE))) return fetch(request);
  const response = await obtain(file);
  await (await caches.open(CACHE)).put(file.key, response.clone());
  return response;
}

/** An asset's name contains a hash, so the name is enough to find it. */
async function serveOldAsset(request: Request): Promise<Response> {
  return (await caches.match(request, { ignoreSearch: true, ignoreVary: true })) ?? fetch(request);
}

self.addEventListener('install', (event) => {
  void self.skipWaiting();
  event.waitUntil(navigator.locks.request(CACHE, completeCache));
});

// Claiming lets the lazily loaded parts work offline during the first visit. Activation must not
// wait for it: downloads wait for activation, and Firefox's claim waits for every busy worker.
self.addEventListener('activate', () => void self.clients.claim());

// Each page reports its version. See src/web/app/offline-copy.ts.
self.addEventListener('message', (event) => {
  if (event.data === 'take-over') return void self.skipWaiting();
  const isCurrent = event.data === version;
  event.source?.postMessage(isCurrent ? 'current' : 'outdated');
  if (isCurrent)
    event.waitUntil(navigator.locks.request(CACHE, { ifAvailable: true }, maintainCache));
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET') return;
  const requested = fileUrl(request.url);
  const file = FILES.find(({ url }) => url === requested);
  if (file === undefined && !requested.startsWith(`${siteUrl()}assets/`)) return;
  const response = file === undefined ? serveOldAsset(request) : serve(file, request);
  // The site must still load if the browser's storage is full or broken.
  event.respondWith(response.catch(() => fetch(request)));
});
