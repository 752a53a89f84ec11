/** A class reaches the teacher's computer over plain HTTP, where browsers offer no Web Locks. */
import type { Route } from '@playwright/test';
import { assertDefined } from '#base/assert.ts';
import { PLAIN_HTTP } from '../support/plain-http.ts';
import { collectPageErrors, expect } from '../support/playground.ts';
import { RunsTab } from '../support/runs-tab.ts';
import { test } from '../support/seed.ts';

test.use(PLAIN_HTTP);

test('a run survives a reload over plain HTTP, and a second tab gets its own @ci', async ({
  context,
}) => {
  const problems: (readonly string[])[] = [];
  const openTab = async (): Promise<RunsTab> => {
    const page = await context.newPage();
    problems.push(collectPageErrors(page));
    await page.goto('./');
    return new RunsTab(page);
  };
  const first = await openTab();
  expect(await first.page.evaluate(() => [isSecureContext, 'locks' in navigator])).toEqual([
    false,
    false,
  ]);
  await first.put('w10');
  await first.reload();
  await expect(first.page.getByText('Your run was restored')).toBeVisible();
  expect((await first.look()).keys).toEqual(['w10']);

  const second = await openTab();
  await expect(second.page.getByText('Your run is open in another tab')).toBeVisible();
  await second.put('w11');
  await first.put('w12');
  for (const tab of [first, second]) await tab.reload();
  expect((await first.look()).keys).toEqual(['w10', 'w12']);
  expect((await second.look()).keys).toEqual(['w11']);

  for (const tab of [first, second]) await tab.close();
  const runs = await (await openTab()).readAllRuns();
  expect(runs.map(({ branches }) => branches.join()).toSorted()).toEqual(['w10,w12', 'w11']);
  expect(problems.flat()).toEqual([]);
});

test('a tab whose worker is busy keeps its run, and gets it back after a reload @ci', async ({
  context,
}) => {
  const openTab = async (): Promise<RunsTab> => {
    const page = await context.newPage();
    await page.goto('./');
    return new RunsTab(page);
  };
  const first = await openTab();
  await first.put('w10');
  // A synchronous request blocks the worker like a long `sort`, until the test ends it.
  const blocked = Promise.withResolvers<Route>();
  await context.route('**/busy', blocked.resolve);
  const worker = first.page.workers().find((each) => each.url().includes('simulation'));
  const working = assertDefined(worker, 'the simulation worker').evaluate(() => {
    const request = new XMLHttpRequest();
    request.open('GET', '/busy', false);
    request.send();
  });
  const route = await blocked.promise;

  const second = await openTab();
  await expect(second.page.getByText('Your run is open in another tab')).toBeVisible();
  await route.fulfill({ body: '' });
  await working;
  await second.put('w11');
  await first.put('w12');
  for (const tab of [first, second]) await tab.reload();
  expect((await first.look()).keys).toEqual(['w10', 'w12']);
  expect((await second.look()).keys).toEqual(['w11']);
});
