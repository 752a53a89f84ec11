/** Fills a profile with runs by copying a database, which is much faster than making each one. */
import type { Page } from '@playwright/test';
import { assertDefined } from '#base/assert.ts';

/** Runs in the page. Each copy's ID has the length of the original, so no record is decoded. */
const COPY_RUN = `async (original, count) => {
  const result = (request) => new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
  const withStore = async (name, use) => {
    const opening = indexedDB.open(name, 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore('records');
    const database = await result(opening);
    const store = database.transaction('records', 'readwrite').objectStore('records');
    return Promise.all(use(store).map(result)).finally(() => database.close());
  };
  const read = async (name) => {
    const [keys, values] = await withStore(name, (store) => [store.getAllKeys(), store.getAll()]);
    return keys.map((key, i) => [key, values[i]]);
  };
  const write = (name, records) =>
    withStore(name, (store) => records.map(([key, value]) => store.put(value, key)));
  const [, scope, id] = /^(.*)run-(.*)$/.exec(original);
  const records = await read(original);
  const listed = (await read(scope + 'runs')).filter(([key]) => key.endsWith(id));
  for (let n = 1; n < count; n++) {
    const copy = String(n).padStart(id.length, '0');
    const renamed = (bytes) =>
      Uint8Array.from(String.fromCharCode(...bytes).replace(id, copy), (c) => c.charCodeAt(0));
    await write(scope + 'run-' + copy, records);
    await write(scope + 'runs', listed.map(([key, bytes]) => [key.replace(id, copy), renamed(bytes)]));
  }
}`;

/** Copies the profile's only run until there are `count`. */
export async function multiplyRun(page: Page, address: string, count: number): Promise<void> {
  // This file has the site's origin, and opens no run.
  await page.goto(new URL('sw.js', address).href);
  const databases = await page.evaluate<{ name: string }[]>('indexedDB.databases()');
  const { name } = assertDefined(
    databases.find((each) => each.name.includes('/run-')),
    () => `no run is stored in ${JSON.stringify(databases)}`,
  );
  await page.evaluate(`(${COPY_RUN})(${JSON.stringify(name)}, ${count})`);
  await page.goto('about:blank');
}
