/** Tests for moving whole runs between browsers as files. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { axeViolations } from '../support/accessibility.ts';
import { defaultRunOptions, newRunSpec, runToFile } from '../support/engine.ts';
import { etcdctlAt } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';
import { RunsTab, sharedFile } from '../support/runs-tab.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const asFile = (name: string, text: string) => ({
  name,
  mimeType: 'text/plain',
  buffer: Buffer.from(text),
});

async function download(page: Page, name: string) {
  const [saved] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return asFile(saved.suggestedFilename(), await readFile(await saved.path(), 'utf8'));
}

async function pick(page: Page, files: readonly ReturnType<typeof asFile>[]): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('dialog').locator('button', { hasText: 'Open files…' }).click();
  await (await chooser).setFiles(files);
}

async function nameRun(tab: RunsTab, name: string): Promise<void> {
  await tab.showRuns();
  const row = tab.rows.filter({ hasText: 'open in this tab' });
  await row.getByRole('textbox').fill(name);
  await row.getByRole('textbox').press('Enter');
  await expect(row).toContainText(name);
  await tab.page.keyboard.press('Escape');
}

test('four demos move whole to a fresh profile in five actions @ci', async ({
  page,
  playground,
  browser,
  baseURL,
}) => {
  test.slow();
  const tab = new RunsTab(page);
  await playground.open();
  for (const seed of [1, 2, 3, 4]) {
    await tab.openFile('start.json', sharedFile(seed));
    await expect(playground.runLine).toContainText(`seed ${seed} `);
    await expect.poll(() => playground.seconds()).toBe(5);
    await nameRun(tab, `Demo ${seed}`);
  }
  await tab.put('left');
  await tab.undo();
  await tab.put('right');
  await button(page, 'Share').click();
  await expect(page.getByRole('dialog')).toContainText('file has 1 branch,');
  await page.keyboard.press('Escape');
  // Returning to the undone branch keeps it.
  const branches = await tab.readBranches();
  expect(branches).toHaveLength(2);
  await button(page, 'Share').click();
  await expect(page.getByRole('dialog')).toContainText('file has 2 branches');
  expect((await download(page, 'Save run')).name).toBe('Demo 4.json');
  await page.keyboard.press('Escape');

  await tab.showRuns(); // 1
  const file = await download(page, 'Save named runs'); // 2
  await expect(page.getByRole('dialog')).toContainText('Saved 4 runs in one file.');
  const profile = await browser.newContext({ ...(baseURL && { baseURL }) });
  const moved = new RunsTab(await profile.newPage());
  await moved.playground.open();
  await moved.showRuns(); // 3
  await pick(moved.page, [file]); // 4 and 5
  await expect(moved.page.getByRole('dialog')).toContainText('Added 4 runs.');
  await expect(moved.rows.filter({ hasText: /Demo \d/ })).toHaveCount(4);

  await pick(moved.page, [file]);
  await expect(moved.page.getByRole('dialog')).toContainText('4 runs were already here.');
  const last = moved.rows.filter({ hasText: 'Demo 4' });
  await last.getByRole('button', { name: 'Open', exact: true }).click();
  await expect(moved.playground.runLine).toContainText('seed 4 ');
  await expect.poll(() => moved.playground.seconds()).toBe(await playground.seconds());
  expect(await moved.readBranches()).toEqual(branches);
  await profile.close();
});

test('several run files are stored, and a bad one among them is named', async ({
  page,
  playground,
}) => {
  await playground.open();
  await button(page, 'Share').click();
  await page
    .locator('input[type=file]')
    .setInputFiles([
      asFile('one.json', sharedFile(1)),
      asFile('cut.json', sharedFile(3).slice(0, 200)),
      asFile('two', sharedFile(2)),
      asFile('letter.txt', 'Dear reader'),
    ]);
  const dialog = page.getByRole('dialog', { name: 'Runs' });
  await expect(dialog).toContainText('Added 2 runs. 2 could not be added.');
  await expect(dialog.getByRole('alert')).toContainText(/cut\.json was not.*letter\.txt was not/s);
  await expect(new RunsTab(page).rows.filter({ hasText: 'File:' })).toHaveCount(2);
  expect(await axeViolations(page)).toEqual([]);
});

test('saving named runs warns about credentials first', async ({ page, playground }) => {
  const commands = [etcdctlAt(4_000_000, '--user', 'root:secret', 'get', 'a')];
  const spec = { ...newRunSpec(1, defaultRunOptions()), commands };
  const tab = new RunsTab(page);
  await playground.open();
  await tab.openFile('a.json', runToFile(spec, { head: undefined, view: {}, name: 'Login' }));
  await tab.showRuns();
  await button(page, 'Save named runs').click();
  await expect(page.getByRole('alert')).toContainText('“Login” contains credentials');
  expect((await download(page, 'Save anyway')).buffer.toString()).toContain('root:secret');
});

/** Bookmarks the open run, and returns the backup with that edit. */
async function editAndSave(tab: RunsTab, bookmark: string) {
  await tab.playground.timeline.focus();
  await tab.playground.bookmark(bookmark);
  await tab.showRuns();
  const file = await download(tab.page, 'Save named runs');
  await tab.page.keyboard.press('Escape');
  return file;
}

async function recordDemo(page: Page): Promise<RunsTab> {
  const tab = new RunsTab(page);
  await tab.playground.open();
  await tab.openFile('start.json', sharedFile(1));
  await expect.poll(() => tab.playground.seconds()).toBe(5);
  await nameRun(tab, 'Demo');
  return tab;
}

async function savedBookmarks(page: Page): Promise<readonly string[]> {
  return (await download(page, 'Save named runs')).buffer.toString().match(/Mark \w+/g) ?? [];
}

test(
  'an old copy stays under its run, and one click returns to it',
  FRESH_BROWSER,
  async ({ page }) => {
    const tab = await recordDemo(page);
    const old = await editAndSave(tab, 'Mark one');
    await tab.put('later');
    await editAndSave(tab, 'Mark two');
    await tab.showRuns();
    await pick(page, [old]);
    const dialog = page.getByRole('dialog');
    await expect(dialog).toContainText('“Demo” is unchanged. The file’s old copy is kept');
    await tab.ownRow.getByText('1 earlier version').click();
    await expect(tab.ownRow.getByRole('listitem').getByRole('button')).toHaveText([
      'Return to this version',
      'Open',
      'Delete',
    ]);
    expect(await axeViolations(page)).toEqual([]);
    await button(page, 'Return to this version').click();
    await expect(dialog.getByText('This is now the current version.')).toBeFocused();
    expect(await savedBookmarks(page)).toEqual(['Mark one']);

    const version = dialog.locator('details').getByRole('listitem');
    await version.getByRole('button', { name: 'Open' }).click();
    await expect(page).toHaveTitle(/Demo \(/);
    await tab.showRuns();
    await expect(tab.ownRow).toContainText('This is an earlier version of “Demo”.');
    await dialog.getByText('1 earlier version').click();
    await version.getByRole('button', { name: 'Delete' }).click();
    await button(page, 'Delete version').click();
    await expect(dialog).not.toContainText('earlier version');
    expect(await savedBookmarks(page)).toEqual(['Mark one']);
  },
);

test(
  'a demo that was edited on both computers is listed twice until one is chosen',
  FRESH_BROWSER,
  async ({ page, browser, baseURL }) => {
    const office = await recordDemo(page);
    const first = await editAndSave(office, 'Mark one');
    const profile = await browser.newContext({ ...(baseURL && { baseURL }) });
    const hall = new RunsTab(await profile.newPage());
    await hall.playground.open();
    await hall.showRuns();
    await pick(hall.page, [first]);
    await hall.rows.filter({ hasText: 'Demo' }).getByRole('button', { name: 'Open' }).click();
    await expect(hall.page).toHaveTitle(/Demo/);
    await hall.put('hall');
    const fromHall = await editAndSave(hall, 'Mark hall');
    await office.put('office');
    await editAndSave(office, 'Mark office');

    await office.showRuns();
    await pick(page, [fromHall]);
    await expect(page.getByRole('dialog')).toContainText(
      '“Demo” was edited on both computers. Plans play this browser’s version.',
    );
    const separate = office.rows.filter({ hasText: 'Demo (' });
    await expect(separate).toContainText(/edited on both computers.*Plans play “Demo”/);
    await separate.getByRole('textbox').fill('Demo');
    await separate.getByRole('textbox').press('Enter');
    await expect(separate).toContainText('Another run is already called “Demo”.');
    expect(await axeViolations(page)).toEqual([]);
    const planner = await page.context().newPage();
    await planner.goto('?page=course/teachers');
    await expect(planner.getByLabel('Run to add').getByRole('option')).toHaveText([
      /^Demo \(5 min/,
    ]);
    await planner.close();

    await button(page, 'Use this version instead').click();
    await expect(office.ownRow).toContainText('1 earlier version');
    await expect(page.getByRole('dialog')).not.toContainText('both computers');
    const settled = await download(page, 'Save named runs');
    await hall.showRuns();
    await pick(hall.page, [settled]);
    await expect(hall.page.getByRole('dialog')).toContainText(/Added .*1 run|already here/);
    for (const tab of [office, hall])
      expect(await savedBookmarks(tab.page)).toEqual(['Mark one', 'Mark hall']);
    await profile.close();
  },
);

test(
  'a backup that three tabs restore at once adds each run once',
  FRESH_BROWSER,
  async ({ page, browser, baseURL }) => {
    const office = await recordDemo(page);
    await office.openFile('other.json', sharedFile(2));
    await expect(office.playground.runLine).toContainText('seed 2 ');
    await nameRun(office, 'Demo two');
    const file = await editAndSave(office, 'Mark one');
    const profile = await browser.newContext({ ...(baseURL && { baseURL }) });
    const tabs: RunsTab[] = [];
    while (tabs.length < 3) {
      const tab = new RunsTab(await profile.newPage());
      await tab.playground.open();
      await tab.showRuns();
      tabs.push(tab);
    }
    const dialogs = tabs.map((tab) => tab.page.getByRole('dialog'));
    await Promise.all(dialogs.map((each) => each.locator('input[type=file]').setInputFiles(file)));
    for (const dialog of dialogs) await expect(dialog).toContainText(/Added \d|already here/);
    for (const { rows } of tabs) {
      await expect(rows.filter({ hasText: 'Demo' })).toHaveCount(2);
      await expect(rows.filter({ hasText: 'earlier version' })).toHaveCount(0);
    }
    await profile.close();
  },
);
