import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import type { Plugin, ResolvedConfig } from 'vite';

/** The Build Raft editor's language service is large, so it is cached only once it is used. */
const isOnDemand = (name: string): boolean => name.startsWith('./assets/typescript-');

/** Wall ms that the network gets to deliver a whole page, if the cache also has that page. */
const PAGE_TIMEOUT_MILLIS = 3000;

/**
 * Makes the built site work without a network: a service worker keeps the built files, and a small
 * script registers it.
 *
 * The worker's text names all files and a hash over their content, so any change to the site is a
 * new worker. A new worker waits until the tabs of the old one are closed; until then a tab keeps
 * the files that it began with, and pages are asked from the network first, so an update is never
 * held back by the cache. The cached page is used if the network fails or stalls.
 *
 * The first worker claims the open page, so that lazily loaded parts work offline during the first
 * visit. That is safe even if the page is of another version: a file that is not in the cache is
 * fetched as before.
 */
export function offline(): Plugin {
  let config: ResolvedConfig | undefined;
  return {
    name: 'playground:offline',
    apply: 'build',
    enforce: 'post', // run after the HTML is emitted, so that it is included
    configResolved(resolved) {
      config = resolved;
    },
    transformIndexHtml: () => [
      { tag: 'script', attrs: { src: './offline.js', defer: true }, injectTo: 'body' },
    ],
    generateBundle(_options, bundle) {
      const publicDir = config?.publicDir ?? '';
      const version = createHash('sha256');
      const names = new Set<string>(['./']);
      const add = (name: string, content: string | Uint8Array): void => {
        names.add(`./${name}`);
        version.update(name).update(content);
      };
      for (const output of Object.values(bundle)) {
        if (!output.fileName.endsWith('.map'))
          add(output.fileName, output.type === 'chunk' ? output.code : output.source);
      }
      for (const path of publicFiles(publicDir))
        add(relative(publicDir, path).split(sep).join('/'), readFileSync(path));
      add('offline.js', REGISTRATION);
      this.emitFile({ type: 'asset', fileName: 'offline.js', source: REGISTRATION });
      this.emitFile({
        type: 'asset',
        fileName: 'sw.js',
        source: serviceWorker([...names].sort(), version.digest('hex').slice(0, 16)),
      });
    },
  };
}

function publicFiles(dir: string): string[] {
  if (dir === '') return [];
  return (
    readdirSync(dir, { recursive: true, withFileTypes: true })
      // Only other sites use the link preview image.
      .filter((entry) => entry.isFile() && entry.name !== 'social.png')
      .map((entry) => join(entry.parentPath, entry.name))
      .sort()
  );
}

/**
 * Registration script. Pages are fetched network-first, so an update found during load is already
 * running. Only later updates notify the user.
 */
const REGISTRATION = `// Caches the site for offline use. The page also works without this script.
if ('serviceWorker' in navigator) {
  const HOUR = 60 * 60 * 1000;
  const told = () => {
    document.documentElement.dataset.update = 'ready';
    dispatchEvent(new Event('site-update'));
  };
  const follow = (registration) => {
    registration.addEventListener('updatefound', () => {
      const worker = registration.installing;
      worker?.addEventListener('statechange', () => {
        if (worker.state === 'installed') told();
      });
    });
    let looked = Date.now();
    const look = () => {
      looked = Date.now();
      registration.update().catch(() => undefined);
    };
    setInterval(look, HOUR);
    document.addEventListener('visibilitychange', () => {
      if (document.visibilityState === 'visible' && Date.now() - looked > HOUR / 6) look();
    });
  };
  const keep = () => {
    // Check for updates explicitly: browsers only check when the page is idle, which is rare here.
    navigator.serviceWorker
      .register('./sw.js')
      .then((registration) =>
        registration
          .update()
          .catch(() => undefined)
          .then(() => follow(registration)),
      )
      .catch(() => undefined);
  };
  // Caching every file takes about a second of CPU, so let the cluster start first on a first visit.
  addEventListener('load', () => setTimeout(keep, navigator.serviceWorker.controller === null ? 5000 : 0));
}
`;

/** Returns the service worker's source. `names` are relative to the worker's URL. */
function serviceWorker(names: readonly string[], version: string): string {
  return `const PREFIX = 'etcd-playground-';
const CACHE = PREFIX + '${version}';
const FILES = ${JSON.stringify(names.filter((name) => !isOnDemand(name)))};
const ON_DEMAND = ${JSON.stringify(names.filter(isOnDemand))}.map((name) => new URL(name, location).href);

addEventListener('install', (event) => {
  event.waitUntil(caches.open(CACHE).then((cache) => cache.addAll(FILES.map((name) => new Request(name, { cache: 'reload' })))));
});

// Another deployment may share the origin and the prefix. An empty cache is left over from a failed installation.
async function deleteOldCaches() {
  for (const name of await caches.keys()) {
    if (!name.startsWith(PREFIX) || name === CACHE) continue;
    const cache = await caches.open(name);
    if ((await cache.match('./offline.js')) !== undefined || (await cache.keys()).length === 0) await caches.delete(name);
  }
}

addEventListener('activate', (event) => {
  event.waitUntil(Promise.all([deleteOldCaches(), clients.claim()]));
});

async function loadPage(request, cached) {
  const stalled = new AbortController();
  const timer = cached && setTimeout(() => stalled.abort(), ${PAGE_TIMEOUT_MILLIS});
  try {
    // The HTTP cache may hold an older page, whose files are gone.
    const response = await fetch(request, { cache: 'no-cache', signal: stalled.signal });
    // A connection can also stall in the middle of the body.
    if (cached) await response.clone().arrayBuffer();
    return response;
  } catch {
    return cached ?? (await caches.match('./', { cacheName: CACHE })) ?? Response.error();
  } finally {
    clearTimeout(timer);
  }
}

addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(registration.scope)) return;
  const stored = () => caches.match(request, { cacheName: CACHE, ignoreSearch: true });
  if (request.mode === 'navigate') {
    event.respondWith(stored().catch(() => undefined).then((cached) => loadPage(request, cached)));
  } else if (ON_DEMAND.includes(request.url)) {
    const keep = (response) => {
      const copy = response.clone();
      if (response.ok) event.waitUntil(caches.open(CACHE).then((cache) => cache.put(request, copy)).catch(() => undefined));
      return response;
    };
    event.respondWith(stored().then((found) => found ?? fetch(request).then(keep)));
  } else {
    event.respondWith(stored().then((found) => found ?? fetch(request)));
  }
});
`;
}
