/** Registers the service worker (tools/vite/service-worker.ts) and checks for updates. */

import { cacheName, isDiverted, siteUrl } from '#web/app/offline-caches.ts';
import type { UpdateStatus } from '#web/store/state.ts';

const CHECK_MILLIS = 60 * 60 * 1000;
/** Returning to the tab triggers a check at most this often. */
const RETURN_CHECK_MILLIS = 10 * 60 * 1000;
/** Caching every file takes about a second of CPU, so the cluster starts first. */
const FIRST_VISIT_DELAY_MILLIS = 5000;
/** A complete update normally takes over well within this time. */
const TAKEOVER_MILLIS = 3000;

let status: UpdateStatus = 'none';
let onStatus = (_status: UpdateStatus): void => undefined;

/** Calls the listener now and after each change. Replaces the previous listener. */
export function onUpdateStatus(listener: (status: UpdateStatus) => void): void {
  onStatus = listener;
  listener(status);
}

function setStatus(next: UpdateStatus): void {
  if (status === next || status === 'ready') return;
  status = next;
  onStatus(next);
}

function endCheck(): void {
  if (status === 'checking') setStatus('none');
}

/** Browsers do not say why an update failed. The service worker lets HEAD requests through. */
const isHostDiverting = (): Promise<boolean> =>
  fetch(siteUrl(), { method: 'HEAD', redirect: 'manual', cache: 'no-store' }).then(
    isDiverted,
    () => false,
  );

/**
 * Chromium stops the old worker to let the new one take over. If a request restarts the old worker
 * at that moment, the takeover is put off for up to five minutes, unless the new one asks again.
 */
function repeatTakeover(worker: ServiceWorker): void {
  setTimeout(() => {
    if (worker.state === 'installed') worker.postMessage('take-over');
  }, TAKEOVER_MILLIS);
}

/** Opening a cache would create it, even after "Delete all stored data". */
async function countCachedFiles(): Promise<number> {
  if (!(await caches.has(cacheName()))) return 0;
  return (await (await caches.open(cacheName())).keys()).length;
}

async function register(version: string): Promise<void> {
  const workers = navigator.serviceWorker;
  if (workers.controller === null)
    await new Promise((resolve) => setTimeout(resolve, FIRST_VISIT_DELAY_MILLIS));
  let registration = await workers.register('./sw.js');
  const nextWorker = (): ServiceWorker | null | undefined =>
    [registration.installing, registration.waiting].find(
      (worker) => worker !== null && worker.state !== 'redundant',
    );
  const reportVersion = async (): Promise<void> => {
    // After "Delete all stored data", a report would fill the cache again.
    if ((await workers.getRegistration()) !== registration) return endCheck();
    const next = nextWorker();
    if (next) {
      if (registration.active !== null) setStatus('checking');
      if (next.state === 'installed') repeatTakeover(next);
      // A message would keep the old worker busy, which delays its replacement.
      return next.addEventListener('statechange', onStateChange, { once: true });
    }
    // The controller may belong to a site further up the path.
    if (workers.controller !== null && workers.controller === registration.active)
      workers.controller.postMessage(version);
    else endCheck();
  };
  const report = (): void => void reportVersion().catch(endCheck);
  let filesAtCheck = 0;
  // Firefox ends an installation after 60 seconds, so a slow connection needs several. A report
  // between them would let the old worker delete the new files.
  const resumeOrReport = async ({ state }: ServiceWorker): Promise<void> => {
    if (state === 'redundant' && (await countCachedFiles()) > filesAtCheck) await check();
    else report();
  };
  function onStateChange(this: ServiceWorker): void {
    resumeOrReport(this).catch(report);
  }
  workers.addEventListener('controllerchange', report);
  workers.addEventListener('message', ({ data }) => {
    if (data === 'outdated') setStatus('ready');
    else if (!nextWorker()) endCheck();
  });
  const update = async (): Promise<void> => {
    // The browser drops a registration whose first installation fails.
    if (registration.active === null) registration = await workers.register('./sw.js');
    else await registration.update();
  };
  let checkedAt = 0;
  // Browsers check only when the page is idle, which is rare here.
  const check = async (): Promise<void> => {
    checkedAt = Date.now();
    filesAtCheck = await countCachedFiles().catch(() => 0);
    if (await update().then(() => false, isHostDiverting)) setStatus('diverted');
    else if (status === 'diverted') setStatus('none');
    report();
  };
  void check();
  setInterval(() => void check(), CHECK_MILLIS);
  addEventListener('online', () => void check());
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden && Date.now() - checkedAt > RETURN_CHECK_MILLIS) void check();
  });
}

export function keepOfflineCopy(): void {
  // Only built pages have a version.
  const version = document.querySelector<HTMLMetaElement>('meta[itemprop=version]')?.content;
  if (version === undefined) return;
  try {
    if (navigator.serviceWorker.controller !== null) setStatus('checking');
  } catch {
    // The page also works where service workers are unavailable, such as over plain HTTP.
    return;
  }
  addEventListener('load', () => void register(version).catch(endCheck));
}
