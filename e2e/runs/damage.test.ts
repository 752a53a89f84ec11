import type { Page } from '@playwright/test';
import { assertDefined } from '#base/assert.ts';
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

/** Truncates the stored run. No playground page may be open. */
async function damage(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const settled = <T>(request: IDBRequest<T>): Promise<T> =>
      new Promise((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(request.error ?? new Error('refused'));
      });
    const database = await settled(indexedDB.open('etcd-playground/main'));
    await settled(
      database
        .transaction('records', 'readwrite')
        .objectStore('records')
        .put(new Uint8Array(5), 'spec'),
    );
    database.close();
  });
}

const QUOTA_BYTES = 1_500_000;

/** Chromium caches the free space, so the quota has to be set before the first write. */
async function limitStorage(page: Page, url: string): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const { origin } = new URL(url);
  await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: QUOTA_BYTES });
}

/**
 * Makes Chromium measure its usage during a large write that then fails. It keeps that figure. The
 * playground's own rejected write has the same effect, but only some of the time.
 */
async function overstateUsage(page: Page): Promise<void> {
  await page.evaluate(async (size) => {
    const once = (target: EventTarget, type: string): Promise<Event> =>
      new Promise((resolve) => target.addEventListener(type, resolve));
    const opening = indexedDB.open('etcd-playground/main');
    await once(opening, 'success');
    const begin = (): IDBTransaction => opening.result.transaction('records', 'readwrite');
    await once(begin(), 'complete'); // Discards the previous figure.
    const store = begin().objectStore('records');
    await once(store.put(new Blob([new Uint8Array(size)]), 'large'), 'success');
    const usage = { isMeasured: false };
    void navigator.storage.estimate().then(() => (usage.isMeasured = true));
    while (!usage.isMeasured) await once(store.count(), 'success');
    store.transaction.abort();
    opening.result.close();
  }, 2 * QUOTA_BYTES);
}

test.describe('error handling', () => {
  test(
    'a corrupt stored run is reported and kept, while a new run is stored beside it',
    FRESH_BROWSER,
    async ({ playground, page }) => {
      await playground.open();
      await playground.request('put', 'foo', { value: 'bar' });
      await expect(playground.answers).toContainText('OK');
      // Serve a blank same-origin page.
      await page.route('**/blank', async (route) =>
        route.fulfill({ contentType: 'text/html', body: '<link rel="icon" href="data:,">' }),
      );
      await page.goto('./blank');
      await damage(page);
      await page.goto('./');
      const alert = page.getByRole('alert').filter({ hasText: 'The saved run cannot be read' });
      await expect(alert).toBeVisible();
      await playground.waitForLeader();
      await expect(await playground.request('put', 'new', { value: 'run' })).toContainText('OK');
      await alert.getByRole('button', { name: 'Show runs' }).click();
      await expect(page.getByRole('dialog').getByRole('listitem')).toHaveCount(2);
      await page.reload();
      await expect(page.getByText('Your run was restored')).toBeVisible();
      await expect(alert).toBeHidden();
    },
  );

  test(
    'a write that fails halfway leaves the stored run intact',
    FRESH_BROWSER,
    async ({ playground, page }) => {
      await playground.open();
      await playground.type('play new --nodes 3 --seed 7');
      await expect(playground.runLine).toHaveText(/3 members · seed 7/);
      await playground.waitForLeader();
      await expect(await playground.request('put', 'foo', { value: 'bar' })).toContainText('OK');
      // Fail the record after `spec`, so that only the first save of a new run is affected.
      for (const worker of page.workers().filter((each) => each.url().includes('simulation')))
        await worker.evaluate(() => {
          let hasSpec = false;
          IDBObjectStore.prototype.put = new Proxy(Reflect.get(IDBObjectStore.prototype, 'put'), {
            apply: (put, store, args: [unknown, string]) => {
              if (hasSpec) throw new DOMException('out of memory', 'DataCloneError');
              hasSpec = args[1] === 'spec';
              return put.apply(store, args);
            },
          });
        });
      await playground.type('play new --nodes 5 --seed 8');
      await expect(page.getByText('Browser storage is blocked')).toBeVisible();
      await page.reload();
      await expect(playground.runLine).toHaveText(/3 members · seed 7/);
    },
  );

  test(
    'a run that outgrows the quota is restored as it was before',
    FRESH_BROWSER,
    async ({ playground, page, baseURL }) => {
      await limitStorage(page, assertDefined(baseURL, 'the base URL'));
      await playground.open();
      await playground.request('put', 'foo', { value: 'bar' });
      await expect(playground.answers).toContainText('OK');
      await playground.type('etcdctl put big "$(seq 1 590000)"');
      await expect(page.getByText('Browser storage is full')).toBeVisible();
      await expect(page.getByRole('button', { name: 'Show runs' })).toBeVisible();
      await overstateUsage(page);
      await page.reload();
      await expect(page.getByText('Your run was restored')).toBeVisible();
      await playground.request('get', 'foo');
      await expect(playground.answers).toContainText('bar');
      expect(await page.getByText('Browser storage is').count()).toBe(0);
    },
  );

  test("an oversized value is rejected with etcd's error, and the next write succeeds", async ({
    playground,
  }) => {
    await playground.open();
    // 1.7 MB, over the 1.5 MB request limit. The shell generates it because browsers are slow to
    // lay out a typed line that long.
    await playground.type('etcdctl put big "$(seq 1 260000)"');
    await expect(
      playground.output.getByText('Error: etcdserver: request is too large').last(),
    ).toBeVisible();
    await playground.request('put', 'small', { value: 'fits' });
    await expect(playground.answers).toContainText('OK');
  });
});
