/** A shortcut that opens a text field gives it every later key, however late its code arrives. */
import type { Page } from '@playwright/test';
import { expect, Playground, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

const LATE_CODE = /\/assets\/(?:palette|BreakpointsDialog|Terminal-)[^/]*\.js$/i;

/** Opens a paused cluster. The fields' code arrives only when the returned function is called. */
async function openSlowly(playground: Playground): Promise<() => void> {
  const { promise: held, resolve: release } = Promise.withResolvers<void>();
  await playground.page.route(LATE_CODE, (route) => held.then(() => route.continue()));
  await playground.openCluster(1);
  await playground.pause();
  return release;
}

const field = (page: Page) => page.getByRole('combobox', { name: 'Commands' });
const chosen = (page: Page) => page.getByRole('dialog').getByRole('option', { selected: true });
const table = (page: Page) => page.getByRole('button', { name: 'Table', exact: true });

test(
  'the palette keeps what is typed while it loads @ci',
  FRESH_BROWSER,
  async ({ playground, page }) => {
    const release = await openSlowly(playground);
    await page.keyboard.press('Control+k');
    await page.keyboard.type('isolate a fox');
    await page.keyboard.press('Backspace');
    await page.keyboard.press('Control+k');
    await page.keyboard.type('ll');
    await expect(page.getByText('No results')).toBeHidden();
    release();
    await expect(chosen(page)).toContainText('Isolate a follower');
    await page.keyboard.type('ower');
    await expect(field(page)).toHaveValue('isolate a follower');
    await page.keyboard.press('Escape');
    // As a shortcut, `t` would have opened the terminal.
    await expect(page.getByRole('tab', { name: 'Terminal' })).toHaveAttribute(
      'aria-selected',
      'false',
    );
  },
);

test('a second Ctrl+K is kept from the browser', async ({ playground, page }) => {
  await playground.openCluster(1);
  await page.keyboard.press('Control+k');
  const isLeftToBrowser = await field(page).evaluate((input) =>
    input.dispatchEvent(
      new KeyboardEvent('keydown', { key: 'k', ctrlKey: true, bubbles: true, cancelable: true }),
    ),
  );
  expect(isLeftToBrowser).toBe(false);
});

test(
  'the palette takes pasted and composed text while it loads',
  FRESH_BROWSER,
  async ({ playground, page }) => {
    const release = await openSlowly(playground);
    const key = playground.requestForm.getByLabel('Key');
    await key.fill('etcdctl get ');
    await key.press('ControlOrMeta+a');
    await key.press('ControlOrMeta+c');
    await page.keyboard.press('Control+k');
    await page.keyboard.press('ControlOrMeta+v');
    const session = await page.context().newCDPSession(page);
    await session.send('Input.imeSetComposition', {
      text: 'shui',
      selectionStart: 4,
      selectionEnd: 4,
    });
    release();
    await expect(chosen(page)).toBeVisible();
    await page.keyboard.insertText('水');
    await expect(field(page)).toHaveValue('etcdctl get 水');
    await page.keyboard.press('Escape');
    await expect(key).toBeFocused();
    await expect(key).toHaveValue('etcdctl get ');
  },
);

test(
  'an early Enter runs the command once the palette has loaded',
  FRESH_BROWSER,
  async ({ playground, page }) => {
    const release = await openSlowly(playground);
    await page.keyboard.press('Control+k');
    await page.keyboard.type('send a request\n');
    release();
    await expect(playground.requestForm.getByLabel('Key')).toBeFocused();
    await expect(field(page)).toBeHidden();
  },
);

test(
  'the palette offers a command before the cluster has started',
  FRESH_BROWSER,
  async ({ page }) => {
    await page.route(/simulation-worker[^/]*\.js$/, () => undefined);
    await page.goto('./');
    await expect(async () => {
      await page.keyboard.press('Control+k');
      await expect(field(page)).toBeFocused({ timeout: 1000 });
    }).toPass();
    await page.keyboard.type('etcdctl put a b');
    await expect(chosen(page)).toContainText('etcdctl put a b');
  },
);

test('typing on withdraws an early Enter', FRESH_BROWSER, async ({ playground, page }) => {
  const release = await openSlowly(playground);
  await page.keyboard.press('Control+k');
  await page.keyboard.type('cluster tab\nle');
  release();
  await expect(chosen(page)).toContainText('Cluster table');
  await expect(field(page)).toHaveValue('cluster table');
});

test(
  'Escape closes a loading palette and returns the focus',
  FRESH_BROWSER,
  async ({ playground, page }) => {
    const release = await openSlowly(playground);
    await table(page).focus();
    await page.keyboard.press('Control+k');
    await page.keyboard.type('cluster table\n');
    await expect(field(page)).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(table(page)).toBeFocused();
    release();
    await page.keyboard.press('Control+k');
    await expect(chosen(page)).toBeVisible();
    await expect(field(page)).toHaveValue('');
    await page.keyboard.press('Escape');
    await expect(table(page)).toHaveAttribute('aria-pressed', 'false');
  },
);

test(
  'a palette that fails to load says so, and keeps its keys',
  FRESH_BROWSER,
  async ({ page }) => {
    await page.route(LATE_CODE, (route) => route.abort());
    await new Playground(page).openCluster(1);
    for (const text of ['heal', 'a']) {
      await page.keyboard.press('Control+k');
      await expect(page.getByRole('dialog').getByRole('alert')).toContainText(
        'could not be loaded',
      );
      await page.keyboard.type(`${text}\n`);
      await expect(field(page)).toHaveValue(text);
      await page.keyboard.press('Escape');
    }
    await page.keyboard.press('a');
    await expect(table(page)).toHaveAttribute('aria-pressed', 'true');
  },
);

test('a condition can be typed right after B', FRESH_BROWSER, async ({ playground, page }) => {
  const release = await openSlowly(playground);
  await page.keyboard.type('Bterm > 7\n');
  release();
  await expect(page.getByRole('list', { name: 'Breakpoints' })).toContainText('term > 7');
});

test(
  'a command can be typed right after t, and a key right after n',
  FRESH_BROWSER,
  async ({ playground, page }) => {
    const release = await openSlowly(playground);
    await page.keyboard.type('techo shelf');
    release();
    await expect(page.getByRole('textbox', { name: 'Command line' })).toHaveValue('echo shelf');
    await page.keyboard.press('Escape');
    await page.keyboard.type('nshelf');
    await expect(playground.requestForm.getByLabel('Key')).toHaveValue(/shelf/);
    await page.keyboard.press('Escape');
    await page.keyboard.type('t again');
    await expect(page.getByRole('textbox', { name: 'Command line' })).toHaveValue(
      'echo shelf again',
    );
  },
);
