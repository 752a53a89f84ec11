/** A failure's marks must not change how the editor responds to keys. */
import type { Page } from '@playwright/test';
import { expect, test } from '../support/playground.ts';
import { LOADS_PAGE } from '../support/shared-tab.ts';

test.use(LOADS_PAGE);
test.beforeEach(({ playground }) => playground.page.goto('./?page=build-raft'));

const BUG = "export function onStart(s) { s.volatile.role = 'leader'; }";
const TIMER = 'export function onTimer() {}';
const MESSAGE = 'export function onMessage() {}';

const PLACES = [
  ['a middle line', [TIMER, BUG, MESSAGE], 1],
  ['the first line', [BUG, TIMER, MESSAGE], 0],
  ['the last line', [TIMER, MESSAGE, BUG], 2],
  ['a line between empty ones', [TIMER, MESSAGE, '', BUG, ''], 3],
  ['an empty line', [TIMER, 'export function onStart() {', ''], 2],
] as const;
const KEYS = [
  'Space',
  'Enter',
  'Backspace',
  'Delete',
  'ArrowUp',
  'ArrowDown',
  'ArrowLeft',
  'ArrowRight',
];

const runTests = (page: Page) => page.getByRole('button', { name: 'Run tests' }).click();

for (const [name, lines, marked] of PLACES)
  test(`keys have the same effect with a mark on ${name}`, async ({ page }) => {
    const editor = page.getByRole('textbox', { name: /^Your code/ });
    const rows = editor.locator('.cm-line');
    const mark = editor.locator(lines[marked] === BUG ? '.cm-line-note' : '.cm-marked-line');
    const restore = async () => {
      await editor.press('ControlOrMeta+a');
      await page.keyboard.insertText(lines.join('\n'));
    };
    const tryKeys = async (marks: number) => {
      const results: Record<string, string[]> = {};
      for (const row of [marked - 1, marked, marked + 1].filter((at) => at in lines))
        for (const edge of ['Home', 'End'])
          for (const key of KEYS) {
            await expect(mark).toHaveCount(marks);
            await rows.nth(row).click({ position: { x: 8, y: 8 }, force: true });
            // The last key shows where the cursor is.
            for (const each of [edge, key, '~']) await page.keyboard.press(each);
            results[`line ${row + 1}, ${edge}, ${key}`] = await rows.allTextContents();
            await restore();
          }
      return results;
    };
    await restore();
    // After the first run, restoring the code also restores the marks.
    const expected = await tryKeys(0);
    await runTests(page);
    await expect(rows.nth(marked)).toHaveClass(/cm-marked-line/);
    expect(await tryKeys(1)).toEqual(expected);
  });

test('a comment on the failing line keeps the closing brace @ci', async ({ page }) => {
  await runTests(page);
  await page.getByRole('button', { name: 'Go to line 22' }).click();
  await expect(page.locator('.cm-line-note')).toBeVisible();
  await page.keyboard.press('End');
  await page.keyboard.type(' // why');
  await expect(page.locator('.cm-activeLine')).toHaveText(/broadcast\(state, ctx\); \/\/ why$/);
  await expect(page.locator('.cm-activeLine + .cm-line')).toHaveText('}');
});

test('only a new failure scrolls away from the cursor', async ({ page, playground }) => {
  const note = page.locator('.cm-line-note');
  const goToLine = page.getByRole('button', { name: 'Go to line 22' });
  await runTests(page);
  await goToLine.click();
  await page.keyboard.press('ControlOrMeta+End');
  for (const undo of ['ControlOrMeta+z', 'Backspace']) {
    await page.keyboard.press('1');
    await expect(goToLine).toBeHidden();
    await page.keyboard.press(undo);
    await expect(goToLine).toBeVisible();
    await playground.drawn();
    await expect(page.locator('.cm-activeLine')).toBeInViewport();
    await expect(note).not.toBeInViewport();
  }
  await runTests(page);
  await expect(note).toBeInViewport();
});
