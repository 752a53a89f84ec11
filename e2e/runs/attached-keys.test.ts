/** The key browser on a real etcd that has many keys, or a user who may read only some. */
import { expect, type Page, type Route } from '@playwright/test';
import { addRestrictedUser, post, putKeys } from '#node/server/testing/fill-etcd.ts';
import { hasEtcd, startEtcd, type RealEtcd } from '#node/server/testing/real-etcd.ts';
import { axeViolationsInBothThemes } from '../support/accessibility.ts';
import { stopServers, servePage } from '../support/commands.ts';
import { test } from '../support/seed.ts';

let etcd: RealEtcd;
let url: string;

test.skip(!hasEtcd, 'etcd is not installed');

test.beforeEach(async () => {
  etcd = await startEtcd(1);
  [url = ''] = etcd.endpoints;
  await expect(() => putKeys(url, ['zebra'], { value: 'stripes' })).toPass();
});

test.afterEach(async () => {
  stopServers();
  await etcd.stop();
});

const row = (page: Page, name: string | RegExp) => page.getByRole('treeitem', { name });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('pages, searches and scans a large store, and reads only the visible values', async ({
  page,
}) => {
  await putKeys(
    url,
    Array.from({ length: 2500 }, (_, i) => `k/${String(i).padStart(4, '0')}`),
  );
  const valuesRead: string[] = [];
  page.on('request', (request) => {
    const body = request.postData() ?? '';
    if (body.includes('"range"') && !body.includes('keysOnly')) valuesRead.push(body);
  });
  await page.goto(await servePage('--write', '--attach', url));
  await expect(page.getByText('2501 keys at revision')).toBeVisible();
  await expect(row(page, 'k/, 500 keys on this page')).toBeVisible();
  expect(valuesRead).toEqual([]);

  await button(page, 'Next').click();
  await expect(row(page, '0500 v')).toBeVisible();
  await expect(row(page, '0501 v')).toBeVisible();
  await putKeys(url, ['k/0501'], { value: 'changed' });
  await expect(row(page, '0501 changed')).toBeVisible();
  expect(valuesRead.length).toBeLessThan(60);
  expect(new Set(valuesRead).size, 'only the changed value is read twice').toBe(
    valuesRead.length - 1,
  );
  await expect(button(page, 'Recount')).toBeVisible();
  expect(await axeViolationsInBothThemes(page)).toEqual([]);

  await page.getByRole('combobox', { name: 'Read' }).selectOption('linearizable');
  await expect(page.getByText('A quorum confirmed revision')).toBeVisible();
  await expect(row(page, '0501 changed')).toBeVisible();
  await page.getByRole('combobox', { name: 'Read' }).selectOption('serializable');

  await button(page, 'Skip k/').click();
  await row(page, 'zebra stripes').click();
  await button(page, 'First').click();
  await expect(row(page, /^k\//)).toBeVisible();
  await expect(page.getByRole('region', { name: 'zebra' })).toContainText('stripes');
  await expect(page.getByText('This key is no longer')).toHaveCount(0);

  const search = page.getByRole('textbox', { name: 'Search' });
  await search.fill('zebra');
  await expect(row(page, 'zebra stripes')).toBeVisible();
  await search.fill('499');
  await button(page, 'Scan for keys that contain “499”').click();
  await expect(page.getByText('Scanned 2501 of 2501 keys: 3 matches')).toBeVisible();
  await expect(row(page, '2499 v')).toBeVisible();

  await button(page, 'Revisions').click();
  await button(page, 'Next').click();
  await expect(page.getByRole('row', { name: /^k\/0050 v/ })).toBeVisible();
});

test('keeps the last value marked until that of a recreated key has been read', async ({
  page,
}) => {
  await page.goto(await servePage('--write', '--attach', url));
  await row(page, 'zebra stripes').click();
  const card = page.getByRole('region', { name: 'zebra' });
  await expect(card.getByLabel('Value')).toHaveText('stripes');
  await post(url, 'kv/deleterange', { key: btoa('zebra') });
  await expect(card).toContainText('This key is no longer');

  const held: Route[] = [];
  await page.route(/secret=/, async (route) => {
    const body = route.request().postData() ?? '';
    if (body.includes('"range"') && !body.includes('keysOnly')) held.push(route);
    else await route.continue();
  });
  await putKeys(url, ['zebra'], { value: 'spots' });
  // The row and the card each read the value.
  await expect.poll(() => held.length).toBe(2);
  await expect(card).toContainText('The value below is the last one that was read.');
  await expect(card.getByLabel('Value')).toHaveText('stripes');
  for (const route of held) await route.continue();
  await expect(card.getByLabel('Value')).toHaveText('spots');
  await expect(card).not.toContainText('This key is no longer');
});

test('reads the open key again after a failed read', async ({ page }) => {
  await page.goto(await servePage('--write', '--attach', url));
  await expect(row(page, 'zebra stripes')).toBeVisible();
  await page.route(/secret=/, async (route) => {
    if (route.request().postData()?.includes('"range"') !== true) return route.continue();
    const answer = await (await route.fetch()).json();
    return route.fulfill({ json: { ...answer, keys: [], error: 'etcdserver: too many requests' } });
  });
  await row(page, 'zebra stripes').click();
  const card = page.getByRole('region', { name: 'zebra' });
  await expect(card).toContainText('This key cannot be read: etcdserver: too many requests');
  await expect(button(page, 'Edit')).toBeDisabled();
  await page.unrouteAll({ behavior: 'wait' });
  await button(page, 'Read again').click();
  await expect(card.getByLabel('Value')).toHaveText('stripes');
  await expect(button(page, 'Edit')).toBeEnabled();
});

test('shows a restricted user the ranges that they may read', async ({ page }) => {
  await putKeys(url, ['app/color', 'secret']);
  const { name, password } = await addRestrictedUser(url, [['READ', 'app/', 'app0']]);
  await page.goto(await servePage('--attach', url, `--user=${name}:${password}`));
  await expect(row(page, 'color v')).toBeVisible();
  await expect(page.getByText(/Your roles let you read: .*app\//)).toBeVisible();
  const prefix = page.getByRole('textbox', { name: 'Prefix', exact: true });
  await prefix.fill('sec');
  await expect(page.getByText('etcdserver: permission denied')).toBeVisible();
  await prefix.fill('app/c');
  await expect(row(page, 'color v')).toBeVisible();
});
