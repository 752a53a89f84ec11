/** The simulator's key editor, when the stored key and the form differ. */
import type { Page } from '@playwright/test';
import { expect, test, type Playground } from '../support/playground.ts';

const showTab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true }).click();
const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true }).first();
const valueOf = (page: Page) => page.getByRole('textbox', { name: 'Value' });
const row = (page: Page, name: RegExp) => page.getByRole('treeitem', { name });

let runs = 0;

/** Runs a command to its end, and opens the Data tab. */
async function run(playground: Playground, line: string) {
  await showTab(playground.page, 'Terminal');
  await playground.type(`${line}; echo end'ed' ${++runs}`);
  await expect(playground.output).toContainText(`ended ${runs}`);
  await showTab(playground.page, 'Data');
}

test.beforeEach(async ({ page, playground }) => {
  await playground.open();
  await run(
    playground,
    "ID=$(etcdctl lease grant 100000 | cut -d' ' -f2); etcdctl put a 1; etcdctl put a 2 --lease=$ID",
  );
  await row(page, /^a 2/).click();
});

test('a kept edit shows the value that was stored meanwhile', async ({ page, playground }) => {
  await button(page, 'Edit').click();
  await valueOf(page).fill('mine');
  await run(playground, 'etcdctl put a theirs');
  await expect(page.getByRole('group', { name: 'Conflict' })).toContainText(
    /has changed.*theirs.*Stored lease: none/,
  );
  await expect(button(page, 'Overwrite')).toBeHidden();
  await button(page, 'Put').click();
  await expect(playground.lastLine).toHaveText(/put --lease=\w+ a mine$/);
  await expect(row(page, /^a mine/)).toBeVisible();
});

test('Edit starts from a restored value if typing left no change', async ({ page }) => {
  await button(page, 'Edit').click();
  for (const key of ['x', 'Backspace']) await valueOf(page).press(key);
  await button(page, 'History').click();
  await button(page, /^Restore/).click();
  await expect(page.getByText('version 3')).toBeVisible();
  await button(page, 'Edit').click();
  await expect(valueOf(page)).toHaveValue('1');
});

test('rewinding under an edit does not report a deletion', async ({ page }) => {
  await button(page, 'Edit').click();
  await page.getByRole('slider').first().press('Home');
  await expect(page.getByRole('group', { name: 'Conflict' })).toContainText('store is older');
});

test('Restore keeps the lease', async ({ page, playground }) => {
  await button(page, 'History').click();
  await button(page, /^Restore/).click();
  await expect(row(page, /^a 1/)).toBeVisible();
  await playground.type('etcdctl lease timetolive $ID --keys');
  await expect(playground.output).toContainText('attached keys([a])');
});

test('an edit does not follow into a new cluster', async ({ page, playground }) => {
  await button(page, 'Edit').click();
  await valueOf(page).fill('mine');
  await playground.type('play new --nodes 5');
  await expect(playground.member('etcd-5')).toBeVisible();
  await run(playground, 'etcdctl put a other');
  await row(page, /^a other/).click();
  await expect(page.getByLabel('Value')).toHaveText('other');
});

test("a revoked lease's form can be closed", async ({ page }) => {
  await button(page, 'Leases').click();
  await button(page, /^Attach a key/).click();
  await valueOf(page).fill('mine');
  await button(page, /^Revoke/).click();
  await expect(button(page, /^Attach a key/)).toBeHidden();
  await button(page, 'Discard').click();
  await expect(valueOf(page)).toBeHidden();
});

test('a disabled Edit button says why', async ({ page, playground }) => {
  await run(
    playground,
    String.raw`etcdctl put b $'\xff\r'; etcdctl put c $'x\r\ny'; printf %70000s x | etcdctl put d`,
  );
  for (const [key, reason] of [
    [/^b/, /Binary/],
    [/^c/, /carriage returns/],
    [/^d/, /64 KiB/],
  ] as const) {
    await row(page, key).click();
    await expect(button(page, 'Edit')).toHaveAccessibleDescription(reason);
    await expect(button(page, 'Edit')).toBeDisabled();
  }
});

test('a long command is shown shortened and sent whole', async ({ page }) => {
  const expectShort = async (part: ReturnType<Page['locator']>) => {
    await expect(part).toContainText('command shortened');
    expect(await part.locator('*').count()).toBeLessThan(400);
  };
  await button(page, 'Edit').click();
  await valueOf(page).fill('{"a": 1},'.repeat(6000));
  await expectShort(page.getByRole('form', { name: 'Edit' }));
  await button(page, 'Put').click();
  await expectShort(page.getByRole('region', { name: 'Last command run' }));
  await expect(page.getByText('54000 bytes')).toBeVisible();
});
