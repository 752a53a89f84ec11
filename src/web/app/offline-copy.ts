/** Registers the service worker (tools/vite/service-worker.ts) and checks for updates. */

const CHECK_MILLIS = 60 * 60 * 1000;
/** Returning to the tab triggers a check at most this often. */
const RETURN_CHECK_MILLIS = 10 * 60 * 1000;
/** Caching every file takes about a second of CPU, so the cluster starts first. */
const FIRST_VISIT_DELAY_MILLIS = 5000;

let isOutdated = false;
let onOutdated = (): void => undefined;

/** Calls the listener once a reload would open a newer version. Replaces the previous listener. */
export function onUpdateReady(listener: () => void): void {
  onOutdated = listener;
  if (isOutdated) listener();
}

async function register(version: string): Promise<void> {
  const workers = navigator.serviceWorker;
  if (workers.controller === null)
    await new Promise((resolve) => setTimeout(resolve, FIRST_VISIT_DELAY_MILLIS));
  let registration = await workers.register('./sw.js');
  const reportVersion = (): void => {
    // A message would keep the old worker busy, which delays its replacement.
    if (registration.installing !== null || registration.waiting !== null) return;
    // The controller may belong to a site further up the path.
    if (workers.controller === registration.active) workers.controller?.postMessage(version);
  };
  workers.addEventListener('controllerchange', reportVersion);
  workers.addEventListener('message', ({ data }) => {
    if (data !== 'outdated' || isOutdated) return;
    isOutdated = true;
    onOutdated();
  });
  const update = async (): Promise<void> => {
    // The browser drops a registration whose first installation fails.
    if (registration.active === null) registration = await workers.register('./sw.js');
    else await registration.update();
  };
  let checkedAt = 0;
  // Browsers check only when the page is idle, which is rare here.
  const check = (): void => {
    checkedAt = Date.now();
    update()
      .finally(reportVersion)
      .catch(() => undefined);
  };
  check();
  setInterval(check, CHECK_MILLIS);
  addEventListener('online', check);
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden && Date.now() - checkedAt > RETURN_CHECK_MILLIS) check();
  });
}

export function keepOfflineCopy(): void {
  // Only built pages have a version.
  const version = document.querySelector<HTMLMetaElement>('meta[itemprop=version]')?.content;
  if (version === undefined) return;
  // The page also works where service workers are unavailable, such as over plain HTTP.
  addEventListener('load', () => void register(version).catch(() => undefined));
}
