/** Unsent text survives a look elsewhere, until it is sent or canceled. */
import type { Page } from '@playwright/test';
import { expect, test } from '../support/playground.ts';

const promptOf = (page: Page) => page.getByRole('textbox', { name: 'Command line' });
const showTab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true }).click();
const click = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true }).first().click();

test.beforeEach(async ({ playground }) => {
  await playground.open();
  await playground.type('etcdctl put a 1; etcdctl put b 2');
  await expect(playground.output).toContainText('OKOK');
});

test('each terminal keeps its line in memory until it is discarded', async ({
  page,
  playground,
}) => {
  const prompt = promptOf(page);
  await page.keyboard.type('echo hunter2');
  await showTab(page, 'Client');
  await showTab(page, 'Terminal');
  await page.keyboard.type(' x');
  await expect(prompt).toHaveValue('echo hunter2 x');
  await click(page, 'New terminal');
  await page.keyboard.type('second');
  await playground.goTo('Docs');
  await expect(prompt).toBeHidden();
  await page.goBack();
  await expect(prompt).toHaveValue('second');
  await click(page, 'More terminal actions');
  await page.getByRole('menuitem', { name: 'Close terminal 2' }).click();
  await expect(prompt).toHaveValue('echo hunter2 x');
  const stored = await page.evaluate(() =>
    JSON.stringify([localStorage, sessionStorage, history.state, location.href]),
  );
  expect(stored).not.toContain('hunter2');
  await prompt.press('Control+c');
  await click(page, 'New terminal');
  await expect(prompt).toHaveValue('');
  await showTab(page, 'terminal 1');
  await expect(prompt).toHaveValue('');
});

for (const isBar of [false, true])
  test(`the arrows and Tab work as in bash on the ${isBar ? 'key bar' : 'keyboard'}`, async ({
    page,
  }) => {
    const prompt = promptOf(page);
    const names = { ArrowUp: 'Previous line', ArrowDown: 'Next line', Tab: 'Complete (Tab)' };
    const press = (key: keyof typeof names) =>
      isBar ? click(page, names[key]) : page.keyboard.press(key);
    if (isBar) {
      await page.setViewportSize({ width: 390, height: 844 });
      await expect(page.getByRole('toolbar', { name: 'Terminal keys' })).toBeVisible();
    }
    await prompt.pressSequentially('etcdctl ge foo');
    for (let left = 0; left < 4; left++) await page.keyboard.press('ArrowLeft');
    await press('Tab');
    await expect(prompt).toHaveValue('etcdctl get foo');
    await page.keyboard.type('X');
    await expect.soft(prompt).toHaveValue('etcdctl getX foo');
    await press('ArrowDown');
    await expect(prompt).toHaveValue('etcdctl getX foo');
    await press('ArrowUp');
    await page.keyboard.type('0');
    await press('ArrowDown');
    await expect(prompt).toHaveValue('etcdctl getX foo');
    await press('ArrowUp');
    await expect(prompt).toHaveValue('etcdctl put a 1; etcdctl put b 20');
    await page.keyboard.press('Enter');
    await press('ArrowUp');
    await press('ArrowDown');
    await expect(prompt).toHaveValue('');
  });

test('a paste replaces a restored line that was pasted whole', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  for (const line of ['etcdctl del a', 'etcdctl get b']) {
    await page.evaluate((text) => navigator.clipboard.writeText(text), `$ ${line}\n`);
    await page.keyboard.press('ControlOrMeta+v');
    await showTab(page, 'Client');
    await showTab(page, 'Terminal');
    await expect(promptOf(page)).toHaveValue(line);
  }
});

for (const [view, opener] of [
  ['Keys', 'New key'],
  ['Leases', /^Attach a key/],
] as const)
  test(`a new key in ${view} is kept until it is put or canceled`, async ({ page, playground }) => {
    const form = page.getByRole('form', { name: 'New key' });
    await playground.type('etcdctl lease grant 1000');
    await showTab(page, 'Data');
    await click(page, view);
    await click(page, opener);
    for (const ending of ['Discard', 'Put']) {
      await form.getByLabel('Key').pressSequentially('c');
      await form.getByLabel('Value').pressSequentially('two\nlines');
      await click(page, 'Watchers');
      await click(page, view);
      await showTab(page, 'Events');
      await showTab(page, 'Data');
      await expect(form.getByLabel('Key')).toHaveValue('c');
      await expect(form.getByLabel('Value')).toHaveValue('two\nlines');
      await expect(form.locator(':focus')).toHaveCount(0);
      await click(page, ending);
      await expect(form).toBeHidden();
      await click(page, opener);
      await expect(form.getByLabel('Value')).toHaveValue('');
    }
  });

test('an edit stays with its key @ci', async ({ page, playground }) => {
  const value = page.getByRole('form', { name: 'Edit' }).getByLabel('Value');
  const rows = page.getByRole('treeitem');
  await showTab(page, 'Data');
  for (const row of [0, 1]) {
    await rows.nth(row).click();
    await click(page, 'Edit');
    await value.press('End');
    await page.keyboard.type('x');
  }
  await showTab(page, 'Events');
  await showTab(page, 'Data');
  await expect(value).toHaveValue('2x');
  await expect(value).not.toBeFocused();
  await click(page, 'Edit');
  await expect(value).toHaveValue('2x');
  await expect(value).toBeFocused();
  await click(page, 'Discard');
  await click(page, 'Edit');
  await expect(value).toHaveValue('2');
  await rows.first().click();
  await click(page, 'Leases');
  await click(page, 'Keys');
  await click(page, 'Put');
  await expect(playground.lastLine).toHaveText(/put a 1x$/);
  await expect(value).toBeHidden();
});

test('an untouched edit does not bring back an outdated value', async ({ page, playground }) => {
  await showTab(page, 'Data');
  await page.getByRole('treeitem').first().click();
  await click(page, 'Edit');
  await showTab(page, 'Events');
  await playground.type('etcdctl put a newer');
  await showTab(page, 'Data');
  await page.getByRole('treeitem').first().click();
  await expect(page.getByRole('region', { name: 'a', exact: true }).getByLabel('Value')).toHaveText(
    'newer',
  );
});

test('Down returns from a history search to the unsent line', async ({ page }) => {
  await page.keyboard.type('put b');
  await page.keyboard.press('Control+r');
  await expect(promptOf(page)).toHaveValue(/^etcdctl put a/);
  await page.keyboard.press('ArrowDown');
  await expect(promptOf(page)).toHaveValue('put b');
});

test('a long line is restored with its end in view', async ({ page }) => {
  await promptOf(page).fill('x'.repeat(200));
  await showTab(page, 'Client');
  await showTab(page, 'Terminal');
  await expect
    .poll(() => promptOf(page).evaluate((input) => input.scrollLeft))
    .toBeGreaterThan(500);
});

test('Up recalls a command again after it was cleared', async ({ page }) => {
  for (const key of ['ArrowUp', 'Control+u', 'ArrowUp']) await page.keyboard.press(key);
  await expect(promptOf(page)).toHaveValue('etcdctl put a 1; etcdctl put b 2');
});

test('Interrupt drops a half-typed password', async ({ page, playground }) => {
  await playground.type('etcdctl user add eve');
  await expect(playground.output).toContainText('Password of eve');
  await page.keyboard.type('hunter4');
  await click(page, 'Interrupt');
  await expect(promptOf(page)).toHaveValue('');
});

test('a reload asks first only while an edit is unsent', async ({ page, playground }) => {
  const value = page.getByRole('form', { name: 'Edit' }).getByLabel('Value');
  const asked: string[] = [];
  page.on('dialog', (dialog) => {
    asked.push(dialog.type());
    void dialog.dismiss();
  });
  await showTab(page, 'Data');
  await page.getByRole('treeitem').first().click();
  await click(page, 'Edit');
  await page.keyboard.type('x');
  await showTab(page, 'Events');
  await page.evaluate(() => void setTimeout(() => location.reload()));
  await expect.poll(() => asked).toEqual(['beforeunload']);
  await showTab(page, 'Data');
  await expect(value).toHaveValue('1x');
  await click(page, 'Put');
  await expect(playground.lastLine).toHaveText(/put a 1x$/);
  await expect(value).toBeHidden();
  await click(page, 'Edit');
  await page.reload();
  expect(asked).toHaveLength(1);
});
