/** Storage that is shared with other tabs and with earlier releases. */
import { expect } from '@playwright/test';
import { test } from '../support/seed.ts';

test('an open course list shows the progress of another tab', async ({ page, context }) => {
  await page.goto('./?lesson=none');
  await page.getByRole('button', { name: 'Show all lessons' }).click();
  const lesson = page.getByRole('listitem').filter({ hasText: 'Terms and the first election' });
  await expect(lesson).toBeVisible();
  await (await context.newPage()).goto('./?lesson=terms-and-elections&beat=2');
  await expect(lesson).toContainText(/step 2 of \d/);
});

test('samples of real clusters move out of the database of earlier releases @ci', async ({
  page,
}) => {
  await page.goto('./real.html');
  await page.evaluate(async () => {
    const request = indexedDB.open('real-clusters', 1);
    request.onupgradeneeded = () => {
      const store = request.result.createObjectStore('samples', { keyPath: ['addresses', 'at'] });
      store.createIndex('at', 'at');
      store.put({ addresses: 'earlier', at: Date.now(), cluster: {} });
    };
    await new Promise((resolve) => request.addEventListener('success', resolve));
    request.result.close();
  });
  const cluster = { endpoints: [], members: [], alarms: [], mayWrite: false };
  await page.route(/secret=x/, (route) => route.fulfill({ json: cluster }));
  await page.goto('./?attached=x');
  const names = async () => (await indexedDB.databases()).map(({ name }) => name);
  await expect.poll(() => page.evaluate(names)).toEqual(['etcd-playground/real-clusters']);
  const moved = await page.evaluate(async () => {
    const opening = indexedDB.open('etcd-playground/real-clusters');
    await new Promise((resolve) => opening.addEventListener('success', resolve));
    const reading = opening.result
      .transaction('samples')
      .objectStore('samples')
      .count(IDBKeyRange.bound(['earlier', 0], ['earlier', Infinity]));
    await new Promise((resolve) => reading.addEventListener('success', resolve));
    return reading.result;
  });
  expect(moved).toBe(1);
});
