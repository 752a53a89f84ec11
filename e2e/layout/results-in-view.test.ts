/** The result of a click is uncovered and inside the window, without any scrolling by the user. */
import type { Locator, Page } from '@playwright/test';
import type { RunOptions } from '#sim/run/options.ts';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';
import { expect, test, type Playground } from '../support/playground.ts';
import { REAL_SCROLLBARS } from '../support/scrollbars.ts';
import { tapOnScreen } from '../support/touch.ts';
import { stopPainting } from '../support/without-painting.ts';

test.use(REAL_SCROLLBARS);

const LAPTOP = { viewport: { width: 1366, height: 650 } };
const PHONE = { viewport: { width: 390, height: 720 }, hasTouch: true, isMobile: true };
const DENIED = /permission denied/;
const WITH_AUTH = ['user add root:pw', 'user add guest:pw', 'role add reader', 'auth enable'];

const button = (scope: Page | Locator, name: string | RegExp): Locator =>
  scope.getByRole('button', { name, exact: true });
const tab = (page: Page, name: string): Locator => page.getByRole('tab', { name, exact: true });
const response = (page: Page): Locator => page.locator('.client-responses li > div').first();
const watch = (page: Page): Locator => page.locator('.client-watches .client-item > div').last();

/** Opens a running cluster after these etcdctl commands. */
async function open(
  playground: Playground,
  lines: readonly string[],
  options: Partial<RunOptions> = { enableV2: true },
): Promise<void> {
  const commands = lines.map((line, at) => etcdctlAt(1e6 + at * 300_000, ...line.split(' ')));
  const spec = { ...newRunSpec(7, { ...defaultRunOptions(), ...options }), commands };
  await playground.open(pausedLink(spec, 6e6, {}));
  await expect.poll(() => playground.seconds()).toBe(6);
  await playground.page.getByLabel('Speed').selectOption('2');
  await playground.resume();
}

/** Checks that the top and bottom of an element can be seen, in two consecutive frames. */
async function expectInView(result: Locator): Promise<void> {
  const obstacles = (): Promise<readonly string[]> =>
    result.evaluate(async (element) => {
      const found: string[] = [];
      for (let frame = 0; frame < 2; frame++) {
        await new Promise(requestAnimationFrame);
        // A link's transparent tap area may extend over the text of its own row.
        const row = element.closest('.client-panel li') ?? element;
        if (!element.checkVisibility()) found.push('not displayed');
        for (const { left, top, bottom, width } of element.getClientRects())
          for (const y of [top + 3, bottom - 3]) {
            const hit = document.elementFromPoint(left + width / 2, y);
            if (!row.contains(hit)) found.push(`at ${y}: ${hit?.className ?? 'outside'}`);
          }
      }
      return found;
    });
  await expect.poll(obstacles, { message: String(result), intervals: [50] }).toEqual([]);
}

async function send(page: Page, method: string): Promise<void> {
  const form = page.locator('.request-form');
  await button(form, method).click();
  await button(form, 'Send').click();
}

async function useClient(page: Page, isDenied: boolean): Promise<void> {
  const results = { Put: /put.*OK/, Get: /get.*revision/, Delete: /Deleted/ };
  for (const [method, text] of Object.entries(results)) {
    await send(page, method);
    await expect(response(page)).toContainText(method.slice(0, 3).toLowerCase());
    await expect(response(page)).toContainText(isDenied ? DENIED : text);
    await expectInView(response(page).locator('> code').first());
    await expectInView(isDenied ? response(page).getByText(DENIED) : response(page));
  }
  await send(page, 'Watch');
  const watches = page.locator('.client-watches');
  await expectInView(isDenied ? watches.getByText(DENIED) : watch(page));
  await button(watches, isDenied ? 'Dismiss' : 'Stop').click();
  await expect(watches).toBeHidden();
}

function dataOf(page: Page) {
  const view = page.locator('.data-view');
  const show = async (name: string): Promise<void> => {
    await tab(page, 'Data').click();
    await button(page.locator('.data-tabs'), name).click();
  };
  /** @param command a part of the command that the control runs */
  const run = async (control: Locator, command: string | RegExp): Promise<void> => {
    await control.first().click();
    await expectInView(view.locator('.run:not(.run-busy)').filter({ hasText: command }).first());
  };
  const runInTerminal = async (control: Locator): Promise<void> => {
    await control.first().click();
    await expectInView(page.locator('.terminal-line'));
  };
  const expand = async (name: string): Promise<void> => {
    const head = view.locator('.fold-head').filter({ hasText: name });
    if ((await head.getAttribute('aria-expanded')) === 'false') await head.click();
  };
  return { view, show, run, runInTerminal, expand };
}

async function useData(page: Page, isDenied: boolean): Promise<void> {
  const { view, show, run, runInTerminal, expand } = dataOf(page);
  const form = (name: string): Locator => view.getByRole('form', { name, exact: true });

  await show('Keys');
  await button(view, 'New key').click();
  await form('New key').getByLabel('Key').fill('new');
  await run(button(form('New key'), 'Put'), 'put new');
  if (isDenied) await button(view, 'Discard').click();
  const color = view.getByRole('treeitem').filter({ hasText: 'color' });
  const detail = view.getByRole('region', { name: 'color' });
  await color.click();
  await button(detail, 'Edit').click();
  await detail.getByRole('textbox', { name: 'Value' }).fill('plum');
  await run(button(detail, 'Put'), 'color plum');
  if (isDenied) await button(view, 'Discard').click();
  await button(detail, 'History').click();
  await run(button(detail, 'Restore the value from revision 2'), 'color fig');
  await run(button(detail, 'Delete'), 'del color');
  const pageHeight = await page.evaluate(() => document.documentElement.scrollHeight);
  expect(pageHeight, 'History does not make the page scroll').toBe(page.viewportSize()?.height);
  await view.getByRole('combobox', { name: 'Read' }).selectOption('linearizable');
  await button(view, 'Read again').click();
  await expectInView(view.getByText(isDenied ? 'read failed' : 'A quorum confirmed'));
  await runInTerminal(button(detail, 'Watch'));

  await show('Watchers');
  await expect(view.locator(isDenied ? '.empty' : '.watcher').first()).toBeVisible();
  await expand('New watch');
  await runInTerminal(button(view, 'Watch in a terminal'));

  await show('Leases');
  await run(button(view, /^Check TTL/), 'timetolive');
  await run(button(view, /^Renew once/), '--once');
  await runInTerminal(button(view, /^Keep alive/));
  await show('Leases');
  await button(view, /^Attach a key/)
    .first()
    .click();
  await form('New key').getByLabel('Key').fill('leased');
  await run(button(form('New key'), 'Put'), 'leased');
  if (isDenied) await button(view, 'Discard').click();
  await run(button(view, /^Revoke/), 'revoke');
  await expand('Grant a lease');
  await run(button(view, 'Grant'), 'lease grant');

  await show('Transaction');
  await button(view, 'Run').click();
  await expectInView(isDenied ? view.getByText(DENIED) : view.locator('.txn-taken'));

  await show('v2 keys');
  await run(button(view, 'Set'), '-XPUT');
  await run(button(view, /^Delete/), '-XDELETE');

  await show('Load');
  await button(view, 'Start').click();
  await expectInView(view.getByRole('status').filter({ hasText: 'running' }).first());
  await button(view, 'Stop').first().click();
  await expectInView(view.getByText('stopped', { exact: true }));

  await show('Revisions');
  await run(button(view, 'Compact up to here'), 'compact');

  await show('Storage');
  await run(button(view, 'Defragment etcd-1'), 'defrag');
  await run(button(view, 'Compact'), 'compact');
  await run(button(view, /snapshot/), 'snapshot');

  await show('Users');
  await form('Add user').getByLabel('Name').fill('ann');
  await form('Add user').getByLabel('Password').fill('pw');
  await run(button(view, 'Add user'), 'user add');
  await form('Add role').getByLabel('Role').fill('writer');
  await run(button(view, 'Add role'), 'role add');
  await run(button(view, '+ reader'), 'grant-role');
  await form('Grant reader').getByRole('textbox').fill('app/');
  await run(button(form('Grant reader'), 'Grant'), 'grant-permission');
  await run(button(view, 'Delete role reader'), 'role delete');
  await run(button(view, 'Delete user guest'), 'user delete');
  await run(button(view, 'Disable'), 'auth disable');
}

for (const [name, device] of Object.entries({ laptop: LAPTOP, phone: PHONE }))
  test.describe(`on a ${name}`, () => {
    test.use(device);

    for (const user of ['root', 'guest'])
      test(`every action of Client and Data shows its result to ${user}`, async ({
        playground,
        page,
      }) => {
        test.slow();
        const data = ['put color fig', 'put color pear', 'lease grant 9000', 'lease grant 9000'];
        await open(playground, [...data, ...WITH_AUTH]);
        await stopPainting(page);
        const dock = page.locator('.client-dock-button');
        if (device === PHONE) await dock.click();
        await page.getByLabel('Run commands as').fill(`${user}:pw`);
        await useClient(page, user === 'guest');
        if (device === PHONE) await dock.click();
        await useData(page, user === 'guest');
      });

    test('Disarm, a watcher’s Stop and Enable show their results', async ({ playground, page }) => {
      const { view, show, run, runInTerminal } = dataOf(page);
      const lines = ['user add root:pw', `put big ${'x'.repeat(20_000)}`];
      await open(playground, lines, { quotaBackendBytes: 32_768 });
      await show('Storage');
      await run(button(view, 'Disarm'), 'alarm disarm');

      await show('Watchers');
      await expect(view.locator('.empty')).toBeVisible();
      await runInTerminal(button(view, 'Watch in a terminal'));
      await show('Watchers');
      await button(view, /^Stop the watch/).click();
      await expectInView(view.locator('.empty').first());

      await show('Users');
      await run(button(view, 'Enable'), 'auth enable');
    });

    test('a new cluster with the v2 API shows its form', async ({ playground, page }) => {
      const { view, show } = dataOf(page);
      // Leaving a link's run would bring back the user's own layout.
      await playground.open();
      await show('More…');
      await show('v2 keys');
      await playground.begin(() => button(view, 'New cluster with the v2 API').click());
      await expectInView(view.getByRole('form', { name: 'Set' }).getByLabel('Path'));
    });

    test('Watch again shows the new watch', async ({ playground, page }) => {
      await open(playground, [...WITH_AUTH]);
      if (device === PHONE) await page.locator('.client-dock-button').click();
      const watches = page.locator('.client-watches');
      await page.getByLabel('Run commands as').fill('guest:pw');
      await send(page, 'Watch');
      await expectInView(watches.getByText(DENIED));
      await page.getByLabel('Run commands as').fill('root:pw');
      await button(watches, 'Watch again').click();
      await expect(watches.getByText(DENIED)).toBeHidden();
      await expectInView(watch(page));
    });

    test('the Members dialog shows a refusal, and uncovers a change', async ({
      playground,
      page,
    }) => {
      await open(playground, WITH_AUTH);
      const dialog = page.getByRole('dialog');
      const click = (name: string | RegExp) => button(dialog, name).last().click();
      const remove = async (): Promise<void> => {
        await click('Remove etcd-3 from the cluster');
        await expectInView(dialog.locator('.data-note'));
        await click('Remove etcd-3 from the cluster');
      };
      const reopen = async (): Promise<void> => {
        await expect(dialog).toBeHidden();
        await expectInView(page.locator('.headline'));
        await playground.member('etcd-1').press('Shift+F10');
        await page.getByRole('menuitem', { name: 'Add or remove members' }).click();
      };
      const refusal = (command: string) =>
        dialog.locator('.run:not(.run-busy)').filter({ hasText: command });
      await reopen();
      await dialog.getByLabel('Run commands as').fill('guest:pw');
      await remove();
      await expectInView(refusal('member remove'));
      await click('Add etcd-4 as a voter');
      await expectInView(refusal('member add'));

      await dialog.getByLabel('Run commands as').fill('root:pw');
      await click('Add etcd-4 as a learner');
      await reopen();
      await click('Start etcd-4');
      await expectInView(dialog.getByText('It has caught up.'));
      await click('Promote etcd-4');
      await reopen();
      await click(/^Make leader/);
      await reopen();
    });

    test('the prompt stays in view when the terminal’s member dies', async ({
      playground,
      page,
    }) => {
      await open(playground, []);
      await playground.type('seq 60');
      await expect(playground.output).toContainText('5960');
      await button(page, /^Kill etcd-1/).dispatchEvent('click');
      await expectInView(button(page, /^Connect to/));
      await expectInView(page.locator('.terminal-line'));
    });
  });

test.describe('in a short window', () => {
  test.use(LAPTOP);

  test('Data takes the side column, and one click brings back the Client panel', async ({
    playground,
    page,
  }) => {
    await open(playground, WITH_AUTH);
    const picture = await page.locator('.cluster-view-area').boundingBox();
    await tab(page, 'Data').click();
    await expect(playground.requestForm).toBeHidden();
    expect((await page.locator('.data-view').boundingBox())?.height).toBeGreaterThan(220);
    expect(await page.locator('.cluster-view-area').boundingBox()).toEqual(picture);
    await tab(page, 'Client').click();
    await expectInView(playground.requestForm);
    await tab(page, 'Data').click();
    await expect(playground.requestForm).toBeHidden();
    await tab(page, 'Events').click();
    await expectInView(playground.requestForm);
  });

  test('a result does not move a long list, and gives way when the user scrolls', async ({
    playground,
    page,
  }) => {
    await open(playground, Array<string>(8).fill('lease grant 9000'));
    await tab(page, 'Data').click();
    await button(page, 'Leases').click();
    const check = button(page, /^Check TTL/).nth(2);
    await check.evaluate((element) => element.scrollIntoView({ block: 'start' }));
    const before = await check.boundingBox();
    await check.click();
    await expectInView(page.locator('.run-ok'));
    expect(await check.boundingBox()).toEqual(before);
    await page.mouse.wheel(0, 20);
    await expect(page.locator('.run-ok')).not.toBeInViewport();
  });

  test('a result does not cover the button that was clicked', async ({ playground, page }) => {
    await open(playground, Array<string>(8).fill('lease grant 9000'));
    await tab(page, 'Data').click();
    await button(page, 'Leases').click();
    const check = button(page, /^Check TTL/).nth(3);
    await check.evaluate((element) => element.scrollIntoView({ block: 'end' }));
    await check.click();
    await expectInView(page.locator('.run-ok'));
    await expectInView(check);
  });
});

test.describe('in the dock', () => {
  test.use(PHONE);

  test('a put and its watch event are both in view', async ({ playground, page }) => {
    await open(playground, []);
    await page.locator('.client-dock-button').tap();
    await send(page, 'Watch');
    await expect(page.locator('.client-watches p')).toBeAttached();
    for (const revision of [2, 3, 4]) {
      await send(page, 'Put');
      await expect(watch(page)).toContainText(`revision ${revision}`);
      await expect(response(page)).toContainText('OK');
      await expectInView(response(page));
      await expectInView(watch(page));
    }
  });

  test('Show more leads to the stale copy of an isolated member', async ({ playground, page }) => {
    await open(playground, []);
    await page.locator('.client-dock-button').tap();
    await send(page, 'Put');
    await expect(response(page)).toContainText('OK');
    await button(page, /^Partition/).tap();
    await page.getByRole('menuitem', { name: /Isolate a follower/ }).tap();
    await send(page, 'Put');
    await expect(response(page)).toContainText('revision 3');
    await tapOnScreen(button(page, 'Show more'));
    const cell = page.locator('.key-outdated');
    await expect(cell).toHaveCount(1);
    await expectInView(cell);
    await tapOnScreen(cell);
    await expect(response(page)).toContainText(/get.*stale/is);
    await expectInView(response(page));
  });
});
