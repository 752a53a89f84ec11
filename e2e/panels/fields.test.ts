/** Checks text fields with on-screen keyboards and input method editors (IMEs). */
import type { Locator } from '@playwright/test';
import { findLayoutDefects } from '../support/geometry.ts';
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

/** Composes text and confirms it with Enter, in the order of Chrome's events and then Safari's. */
async function composeTwice(field: Locator, first: string, second: string): Promise<void> {
  const page = field.page();
  const session = await page.context().newCDPSession(page);
  const compose = (text: string) =>
    session.send('Input.imeSetComposition', { text, selectionStart: 1, selectionEnd: 1 });
  const enter = { type: 'keyDown', key: 'Enter', windowsVirtualKeyCode: 229 } as const;
  await field.clear();
  await compose(first);
  await session.send('Input.dispatchKeyEvent', enter);
  await page.keyboard.insertText(first);
  await compose(second);
  await page.keyboard.insertText(second);
  // With its text, the key would also submit a form.
  await session.send('Input.dispatchKeyEvent', { ...enter, text: '\r' });
  await session.detach();
  await expect(field).toHaveValue(first + second);
}

test('Enter that confirms IME input runs nothing', async ({ page, playground }) => {
  await playground.openCluster(1);
  await composeTwice(playground.requestForm.getByLabel('Key'), '水', '果');
  await composeTwice(playground.requestForm.getByLabel('Value'), '桃', '子');
  await page.keyboard.type('2');
  await page.keyboard.press('Enter');
  await expect(playground.answers).toContainText('OK');
  await expect(playground.answers.getByRole('listitem')).toHaveText([/桃子2.*revision 2/]);

  await page.keyboard.press('Control+k');
  await composeTwice(page.locator('.palette-input'), 'et', 'cd');
  await page.keyboard.press('Escape');

  await page.getByRole('tab', { name: 'Terminal' }).click();
  await composeTwice(page.locator('.terminal-line input'), 'ec', 'ho');
});

test(
  'Enter that confirms IME input does not connect real.html',
  FRESH_BROWSER,
  async ({ page }) => {
    await page.goto('./real.html');
    const form = page.locator('form');
    await form.evaluate((element) =>
      element.addEventListener('submit', (event) => {
        // Nothing may connect to the default endpoint.
        event.preventDefault();
        event.stopPropagation();
        element.toggleAttribute('data-submitted', true);
      }),
    );
    await composeTwice(form.getByRole('textbox').first(), 'et', 'cd');
    await expect(form).not.toHaveAttribute('data-submitted');
    await page.keyboard.press('Enter');
    await expect(form).toHaveAttribute('data-submitted');
  },
);

test.describe('on a phone', () => {
  test.use({ viewport: { width: 360, height: 780 }, hasTouch: true, isMobile: true });

  test('fields have 16 px text that fits and is not autocorrected', async ({
    page,
    playground,
  }) => {
    await playground.openCluster(1);
    await playground.pause();
    for (const name of ['Client', 'Terminal', 'Events', 'Data']) {
      await page.getByRole('tab', { name, exact: true }).click();
      if (name === 'Events') await page.getByRole('button', { name: 'Filter' }).click();
      const typed = page.locator('.side :is(input:not([type="checkbox"], [hidden]), textarea)');
      await expect(typed.first()).toBeAttached();
      for (const field of await typed.all()) {
        await expect(field).toHaveAttribute('autocorrect', 'off');
        await expect(field).toHaveAttribute('autocapitalize', 'off');
      }
      for (const field of await typed.or(page.locator('select')).all())
        await expect(field).toHaveCSS('font-size', '16px');
      expect((await findLayoutDefects(page)).join(), name).not.toMatch(/the choice|too wide/);
    }
  });
});
