/** Opens the stored run while the browser is slow to hand over its lock or its database. */
import type { Page } from '@playwright/test';
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

const LOCK = 'etcd-playground/main';

/** Runs in a worker. Timeouts of a few seconds expire at once, and longer ones never do. */
function expireShortTimeouts(): void {
  globalThis.setTimeout = new Proxy(setTimeout, {
    apply: (set, _, [run, millis = 0]: [() => void, number?]) =>
      millis > 10_000 ? 0 : set(run, millis > 2000 ? 0 : millis),
  });
}

/** Runs in a worker, which then gets no replies, as if the other tabs were frozen. */
function muteOtherTabs(): void {
  BroadcastChannel.prototype.postMessage = () => undefined;
}

const patchWorker = (page: Page, ...patches: readonly (() => void)[]) =>
  page.route('**/assets/simulation-worker-*.js', async (route) => {
    const response = await route.fetch();
    const calls = patches.map((patch) => `(${String(patch)})();`).join('');
    await route.fulfill({ response, body: calls + (await response.text()) });
  });

/** Takes over the lock like a worker that is slow to exit, until the next one has had to wait. */
function holdLock(name: string): void {
  void navigator.locks.request(name, async () => {
    for (let waits = 0; waits < 5;) {
      await new Promise((resolve) => setTimeout(resolve, 50));
      const { pending = [] } = await navigator.locks.query();
      if (pending.some((lock) => lock.name === name)) waits++;
    }
  });
}

test(
  'a page waits for the storage, unless an open tab owns it @full',
  FRESH_BROWSER,
  async ({ playground, page, context }) => {
    await playground.open();
    await playground.pause();
    const other = await context.newPage();

    await test.step('a second tab does not wait for a frozen one', async () => {
      await patchWorker(other, expireShortTimeouts, muteOtherTabs);
      await other.goto('./');
      await expect(other.getByText('Your run is open in another tab')).toBeVisible();
    });

    await test.step('a reload waits for the previous worker and the database', async () => {
      await other.evaluate(holdLock, LOCK);
      await page.goto('about:blank');
      // The browser releases the page's own lock a moment later.
      await other.evaluate((name) => navigator.locks.request(name, () => 0), `${LOCK}/page`);
      await patchWorker(page, expireShortTimeouts);
      await page.goto('./');
      await expect(page.locator('.notice')).toContainText('Your run was restored');
    });
  },
);
