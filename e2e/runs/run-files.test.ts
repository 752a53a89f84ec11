/** Tests for moving whole runs between browsers as files. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { axeViolations } from '../support/accessibility.ts';
import { defaultRunOptions, newRunSpec, runToFile } from '../support/engine.ts';
import { etcdctlAt } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';
import { RunsTab, sharedFile } from '../support/runs-tab.ts';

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

test('a demo that was improved elsewhere takes over its name', async ({ page, playground }) => {
  const spec = newRunSpec(1, defaultRunOptions());
  const version = (day: number) =>
    runToFile(spec, {
      head: undefined,
      view: {},
      name: 'Demo',
      bookmarks: [{ at: 0, name: `Day ${day}` }],
      version: { id: 'demo', editedAt: Date.UTC(2026, 5, day, 12) },
    });
  const tab = new RunsTab(page);
  await playground.open();
  await tab.openFile('a.json', version(10));
  await expect(page).toHaveTitle(/Demo/);
  await tab.openFile('b.json', version(20));
  await expect(page.getByText('“Demo” is now the newer version.').first()).toBeVisible();
  await tab.showRuns();
  await pick(page, [asFile('a.json', version(10)), asFile('c.json', version(15))]);
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('Added 1 run. 1 run was already here.');
  await expect(dialog).toContainText(/is kept as “Demo \(2026-06-1\d /);
  // The report comes before the new row, which would take the place of the first one.
  const dated = tab.rows.filter({ hasText: 'Demo (2026' });
  await expect(dated).toHaveCount(2);
  const earlier = dated.first();
  await earlier.getByRole('textbox').fill('Demo');
  await earlier.getByRole('textbox').press('Enter');
  await expect(earlier).toContainText('Another run is already called “Demo”.');
  expect(await axeViolations(page)).toEqual([]);
});
