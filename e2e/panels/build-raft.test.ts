/** The Build Raft page: editing, testing, saving and sharing a solution. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { axeViolationsInBothThemes } from '../support/accessibility.ts';
import { COMMANDS } from '../support/commands.ts';
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER, LOADS_PAGE } from '../support/shared-tab.ts';

test.use(LOADS_PAGE);

const ADDRESS = './?page=build-raft';
const CORRECT = readFileSync('testdata/build-raft/partial/step1-elections-only.js', 'utf8');
const VOTE_CHECK = ' && persistent.votedFor === null';
const VOTES_TWICE = CORRECT.replace(VOTE_CHECK, '');

const withOnStart = (body: string): string =>
  `export function onTimer() {}\nexport function onMessage() {}\nexport function onStart() {\n  ${body}\n}`;

const editorOf = (page: Page): Locator => page.getByRole('textbox', { name: /^Your code/ });
const testsOf = (page: Page): Locator => page.getByRole('region', { name: 'Tests' });
const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name });

async function enterCode(page: Page, code: string): Promise<void> {
  await editorOf(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(code);
}

async function chooseFromFileMenu(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'File', exact: true }).click();
  await page.getByRole('menuitem', { name }).click();
}

/** Gives all animation frames the same time, so that playback stands still until it is resumed. */
async function freezeAnimationTime(page: Page): Promise<() => Promise<void>> {
  const original = await page.evaluateHandle(() => {
    const request = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (callback) => request(() => callback(0));
    return request;
  });
  return () =>
    original.evaluate((request) => {
      window.requestAnimationFrame = request;
    });
}

/** Requests the `playground` fixture, which fails a test on a page error or a CSP violation. */
test.beforeEach(({ playground }) => playground.page.goto(ADDRESS));

test('a buggy solution fails as it does in Node, is replayed, and passes once it is fixed', async ({
  page,
}, testInfo) => {
  const tests = testsOf(page);
  await enterCode(page, VOTES_TWICE);
  await page.keyboard.press('ControlOrMeta+Enter');

  const file = testInfo.outputPath('raft.js');
  writeFileSync(file, VOTES_TWICE);
  const command = [`${COMMANDS}/etcd-playground.mjs`, 'check-raft', file, '--step', '1', '--json'];
  // The fields of the documented output that the page shows too.
  const inNode = JSON.parse(spawnSync(process.execPath, command, { encoding: 'utf8' }).stdout) as {
    seed: number;
    explanation: string;
    eventsBeforeShrinking: number;
    events: readonly unknown[];
  };
  await expect(tests).toContainText(`seed ${inNode.seed}.`);
  await expect(tests).toContainText(
    `Reduced from ${inNode.eventsBeforeShrinking} events to ${inNode.events.length}.`,
  );
  await expect(tests.getByRole('heading', { name: /^Rule broken: / })).toBeVisible();
  const facts = tests.locator('.raft-facts').getByRole('button');
  await expect(facts.first()).toContainText('vote');
  for (const fact of await facts.allInnerTexts()) expect(inNode.explanation).toContain(fact);
  expect(await axeViolationsInBothThemes(page)).toEqual([]);

  const events = page.getByRole('listbox', { name: 'Events' }).getByRole('option');
  const resume = await freezeAnimationTime(page);
  await button(page, 'Replay the failure').click();
  await expect(events.first()).toHaveAttribute('aria-selected', 'true');
  await expect(button(page, 'Pause')).toBeVisible();
  await resume();
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('fastest');
  await expect(events.last()).toHaveAttribute('aria-selected', 'true', { timeout: 60_000 });
  await expect(button(page, 'Pause')).toBeHidden();
  await page.getByRole('slider', { name: 'Timeline position' }).press('Home');
  await facts.first().click();
  await expect(events.last()).toHaveAttribute('aria-selected', 'true');
  await expect(page.locator('.cm-marked-line:has(+ .cm-line-note)')).toContainText('votedFor =');
  await expect(page.locator('.cm-line-note')).toContainText('set votedFor to');
  await expect(page.locator('.cm-shaded-line', { hasText: "type: 'Vote'" })).toHaveCount(1);

  await editorOf(page).getByText("} else if (type === 'RequestVote') {").click();
  for (const key of ['End', 'ArrowLeft', 'ArrowLeft', 'ArrowLeft']) await page.keyboard.press(key);
  await page.keyboard.type(VOTE_CHECK);
  await expect(page.locator('.cm-marked-line, .cm-shaded-line')).toHaveCount(0);
  await expect(button(page, /^Go to line/)).toBeHidden();
  await expect(tests.getByRole('status')).toContainText('Outdated');
  await expect(page.locator('.run-cluster')).toContainText('Outdated');
  await button(page, 'Run tests').click();
  await button(page, 'Continue to step 2').click({ timeout: 120_000 });
  await expect(page.getByRole('heading', { name: 'Step 2: Replication' })).toBeVisible();

  await page.reload();
  await expect(button(page, '1 Elections (passed)')).toBeVisible();
  await expect(button(page, '2 Replication')).toHaveAttribute('aria-pressed', 'true');
  const download = page.waitForEvent('download');
  await chooseFromFileMenu(page, 'Download raft.ts');
  expect(readFileSync(await (await download).path(), 'utf8')).toBe(CORRECT);
});

test('a student clicks in the code after a failure and types a repair', async ({ page }) => {
  const repair = 'const isFree = (vote) => vote === null; // One vote per term';
  const code = CORRECT.replace(VOTE_CHECK, ' && isFree(persistent.votedFor)');
  await enterCode(page, `${code}// Helpers`);
  await button(page, 'Run tests').click();
  await expect(button(page, 'Replay the failure')).toBeVisible();
  // An arrow key would end the pointer's focus, and hide a shortcut that takes Space.
  await editorOf(page).locator('.cm-line', { hasText: '// Helpers' }).click();
  await page.keyboard.type(`\n${repair}`);
  await expect(editorOf(page)).toContainText(repair);
  await page.keyboard.press('ControlOrMeta+f');
  await page.keyboard.type('One vote');
  await expect(page.getByRole('textbox', { name: 'Find' })).toHaveValue('One vote');
  await button(page, 'Run tests').click();
  await expect(button(page, 'Continue to step 2')).toBeVisible({ timeout: 120_000 });
});

test('Space scrolls clicked text, and plays after a click on the replay', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 640 });
  await enterCode(page, VOTES_TWICE);
  await button(page, 'Run tests').click();
  await button(page, 'Hint').click();
  await page.getByRole('tab', { name: 'Figure 2' }).click();
  for (const panel of [page.getByRole('tabpanel', { name: 'Figure 2' }), testsOf(page)]) {
    const heading = panel.getByRole('heading', { level: 3 }).first();
    await heading.click();
    const top = () => heading.evaluate((element) => element.getBoundingClientRect().top);
    const before = await top();
    await page.keyboard.press('Space');
    await expect.poll(top).toBeLessThan(before);
    await expect(button(page, 'Pause')).toBeHidden();
  }
  await freezeAnimationTime(page);
  await button(page, 'Replay the failure').click();
  await expect(button(page, 'Pause')).toBeVisible();
  await page.keyboard.press('Space');
  await expect(button(page, 'Pause')).toBeHidden();
  await page.locator('.run-header').click();
  await page.keyboard.press('Space');
  await expect(button(page, 'Pause')).toBeVisible();
});

test(
  'errors point to their line, and an endless loop loses nothing',
  FRESH_BROWSER,
  async ({ page }) => {
    await enterCode(page, withOnStart('const = 1;'));
    await expect(button(page, /^Line 4: /)).toBeVisible();

    await enterCode(page, withOnStart('missing();'));
    await button(page, 'Run tests').click();
    await expect(button(page, /^Line 4: /)).toContainText('missing');
    await expect(page.locator('.cm-marked-line')).toHaveText('missing();');
    await testsOf(page).getByRole('button', { name: 'onStart, line 4' }).click();
    await expect(editorOf(page)).toBeFocused();

    await enterCode(page, withOnStart('for (;;);'));
    // The sandbox would end the loop within moments. Hold it back until Cancel is clicked.
    await page.route('**/*.wasm', () => undefined);
    await Promise.all([page.waitForRequest('**/*.wasm'), button(page, 'Run tests').click()]);
    await button(page, 'Cancel').click();
    await expect(testsOf(page)).toContainText('canceled');
    await page.unrouteAll();
    await button(page, 'Run tests').click();
    await expect(testsOf(page)).toContainText(/endless loop/i, { timeout: 120_000 });
    await expect(editorOf(page)).toContainText('for (;;);');
    await button(page, '中文').click();
    await expect(page.locator('.raft-facts')).toContainText('死循环');
    await expect(page.getByText('endless loop')).toHaveCount(0);
  },
);

test('a failure names changed top-level variables and new fields', async ({ page }) => {
  const body = 'arguments[0].volatile.extra.votes = []; arguments[1].setTimer(`${starts++}`, 9);';
  await enterCode(page, `let starts = 0;\n${withOnStart(body)}`);
  await button(page, 'Run tests').click();
  await expect(testsOf(page)).toContainText('Pure handlers');
  await expect(testsOf(page)).toContainText('which all members share: starts.');
  await expect(testsOf(page)).toContainText('answered the same calls differently');
  await page.getByRole('slider', { name: 'Timeline position' }).press('Home');
  await expect(page.locator('.run-changes')).toHaveText('volatile.extra.votes [] (new)');
});

test('the editor completes, warns and formats, and the keyboard can leave it', async ({ page }) => {
  await expect(button(page, 'Format')).toBeEnabled({ timeout: 60_000 });
  await enterCode(page, 'export const onStart=(state,ctx)=>ctx');
  await page.keyboard.type('.setT');
  await expect(page.getByText('Sets a one-shot timer')).toBeVisible();
  await page.getByRole('option', { name: 'setTimer' }).click();
  await page.keyboard.insertText('s;');
  await expect(button(page, 'Warning on line 1')).toContainText("Did you mean 'setTimer'?");
  await button(page, 'Format').click();
  await expect(editorOf(page)).toHaveText('export const onStart = (state, ctx) => ctx.setTimers;');
  await editorOf(page).focus();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await expect(editorOf(page)).not.toBeFocused();
});

test('a link opens as a copy that neither runs nor overwrites the saved code', async ({ page }) => {
  await enterCode(page, '// theirs');
  await chooseFromFileMenu(page, 'Share as a link');
  const link = await page.getByLabel('Link to your code').inputValue();
  await enterCode(page, '// mine');
  await expect(page.getByLabel('Link to your code')).toBeHidden();
  await page.goto(link);
  await expect(page.getByRole('note')).toContainText('Shared copy');
  await expect(editorOf(page)).toHaveText('// theirs');
  await expect(testsOf(page).getByRole('status')).toBeEmpty();
  await enterCode(page, '// theirs, edited');
  await page.reload();
  await expect(editorOf(page)).toHaveText('// theirs');
  await expect(page.getByRole('alert')).toHaveCount(0);
  await button(page, 'Back to my code').click();
  await expect(editorOf(page)).toHaveText('// mine');

  await page.goBack();
  await button(page, 'Use as my code').click();
  await button(page, 'Replace the code').click();
  await expect(page).toHaveURL(ADDRESS);
  await expect(editorOf(page)).toHaveText('// theirs');
  await chooseFromFileMenu(page, 'Restore the previous code');
  await expect(editorOf(page)).toHaveText('// mine');

  await page.goto(link.replace(/.{6}&step.*/, ''));
  await expect(page.getByRole('alert')).toContainText('incomplete or damaged');
  await expect(editorOf(page)).toHaveText('// mine');
});

test('a dropped file and the reference replace the code only after asking', async ({ page }) => {
  await enterCode(page, '// mine');
  const dataTransfer = await page.evaluateHandle(() => {
    const transfer = new DataTransfer();
    transfer.items.add(new File(['// dropped'], 'other.ts'));
    return transfer;
  });
  await editorOf(page).dispatchEvent('drop', { dataTransfer });
  await expect(page.getByRole('dialog')).toContainText('other.ts');
  await button(page, 'Cancel').click();
  await expect(editorOf(page)).toHaveText('// mine');
  await expect(page).toHaveURL(ADDRESS);

  await button(page, '3 Safety').click();
  await chooseFromFileMenu(page, 'Use the reference solution');
  await button(page, 'Replace the code').click();
  await expect(editorOf(page)).toContainText('export function onStart');
  await button(page, 'Undo').click();
  await expect(editorOf(page)).toHaveText('// mine');

  for (const step of ['3 Safety', '5 Clients']) {
    await button(page, step).click();
    await chooseFromFileMenu(page, 'Use the reference solution');
    await button(page, 'Replace the code').click();
  }
  await enterCode(page, '// edited');
  await expect(button(page, 'Undo')).toBeHidden();
  await chooseFromFileMenu(page, 'Restore the previous code');
  await expect(editorOf(page)).toHaveText('// mine');
});

test('a second tab shows the code, until all data is deleted', FRESH_BROWSER, async ({ page }) => {
  const other = await page.context().newPage();
  await other.goto(ADDRESS);
  await enterCode(other, '// mine');
  await expect(editorOf(page)).toHaveText('// mine');
  await page.getByRole('banner').getByRole('button', { name: /help/i }).click();
  await button(page, 'Delete all stored data').click();
  await button(page, 'Confirm deletion').click();
  for (const tab of [page, other])
    await expect(editorOf(tab)).toContainText('export function onStart');
});

test(
  'a failure survives a reload, and opens from a link or a file',
  { tag: '@full' },
  async ({ page }) => {
    const facts = page.locator('.raft-facts');
    const events = page.getByRole('listbox', { name: 'Events' });
    await enterCode(page, VOTES_TWICE);
    await button(page, 'Run tests').click();
    const explanation = await facts.textContent();
    const expectFailure = async (): Promise<void> => {
      await expect(facts).toHaveText(explanation ?? '');
      await expect(events).toBeVisible();
    };
    await page.reload();
    await expectFailure();

    await chooseFromFileMenu(page, 'Share as a link');
    const link = await page.getByLabel('Link to your code').inputValue();
    await enterCode(page, '// mine');
    await page.goto(link);
    await expect(page.getByRole('note')).toContainText('Shared copy');
    await expectFailure();
    await page.goto(link.slice(0, -20));
    await button(page, 'Reproduce the shared failure').click();
    await expectFailure();

    const stored = await page.evaluate(
      () => localStorage.getItem('etcd-playground.build-raft-failure.1') ?? '',
    );
    const open = (text: string) =>
      page
        .getByLabel('Open a saved failure')
        .setInputFiles({ name: 'a.json', mimeType: '', buffer: Buffer.from(text) });
    await open(stored.slice(0, -20));
    await expect(page.getByText('a.json is damaged')).toBeVisible();
    await open(stored);
    await expect(page.getByRole('note')).toContainText('came from a file');
    await expectFailure();
    await open(JSON.stringify({ ...JSON.parse(stored), source: undefined }));
    await expect(page.getByRole('note')).toContainText('without its source');
    await expectFailure();
    await button(page, 'Back to my code').click();
    await expect(editorOf(page)).toHaveText('// mine');
  },
);

test.describe('on a phone without a network', () => {
  test.use({ serviceWorkers: 'allow', viewport: { width: 360, height: 740 } });

  test('the saved code opens and is tested', FRESH_BROWSER, async ({ page, playground }) => {
    await enterCode(page, withOnStart('missing();'));
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    await playground.goOffline();
    await page.reload();
    await button(page, 'Run tests').click();
    await expect(button(page, 'Go to line 4')).toBeInViewport();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
    await button(page, 'Replay the failure').click();
    await expect(page.locator('.run-ring')).toBeInViewport({ ratio: 0.99 });
  });
});
