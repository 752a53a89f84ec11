// @vitest-environment happy-dom
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { keepOfflineCopy } from '#web/app/offline-copy.ts';

class FakeWorker extends EventTarget {
  state: ServiceWorkerState = 'installing';
  readonly postMessage = vi.fn();
}

/** Opens the page in a browser whose installations last until the test ends them. */
async function openPage(active: FakeWorker | null) {
  const installations: FakeWorker[] = [];
  let files = 0;
  const install = async () => {
    if (registration.installing === null)
      installations.push((registration.installing = new FakeWorker()));
    return registration;
  };
  const registration: { installing: FakeWorker | null; [key: string]: unknown } = {
    active,
    installing: null,
    waiting: null,
    update: install,
  };
  const serviceWorker = Object.assign(new EventTarget(), {
    controller: active,
    register: install,
    getRegistration: async () => registration,
  });
  const page = new EventTarget();
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  vi.stubGlobal('navigator', { serviceWorker });
  vi.stubGlobal('caches', {
    has: async () => files > 0,
    open: async () => ({ keys: async () => Array.from({ length: files }) }),
  });
  const stamp = Object.assign(document.createElement('meta'), { content: '1' });
  stamp.setAttribute('itemprop', 'version');
  document.body.replaceChildren(stamp);
  keepOfflineCopy();
  page.dispatchEvent(new Event('load'));
  await vi.advanceTimersByTimeAsync(10_000);
  const end = async (state: ServiceWorkerState, cachedFiles: number): Promise<void> => {
    const worker = registration.installing;
    if (worker === null) throw new Error('no installation is running');
    files = cachedFiles;
    registration.installing = null;
    worker.state = state;
    worker.dispatchEvent(new Event('statechange'));
    await vi.advanceTimersByTimeAsync(10_000);
  };
  return { installations, end };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('repeats a failed installation for as long as the cache grows', async () => {
  const { installations, end } = await openPage(null);
  for (const files of [100, 200, 201, 201]) await end('redundant', files);
  expect(installations).toHaveLength(4);
});

it('does not repeat an installation whose cache the user has deleted', async () => {
  const { installations, end } = await openPage(null);
  for (const files of [100, 0]) await end('redundant', files);
  expect(installations).toHaveLength(2);
});

it('does not repeat an installation that succeeds', async () => {
  const { installations, end } = await openPage(null);
  for (const state of ['redundant', 'installed'] as const)
    await end(state, installations.length * 100);
  expect(installations).toHaveLength(2);
});

it('does not let the old worker delete files between the attempts at an update', async () => {
  const old = new FakeWorker();
  const { end } = await openPage(old);
  for (const files of [100, 200]) await end('redundant', files);
  expect(old.postMessage).not.toHaveBeenCalled();
  await end('redundant', 200);
  expect(old.postMessage).toHaveBeenCalledWith('1');
});
