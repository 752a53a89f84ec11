/** Tests that everything in the Share dialog has the dialog's moment, and a handout no more. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { defaultRunOptions, newRunSpec, runToFragment, traceUntil } from '../support/engine.ts';
import { etcdctlAt } from '../support/paused-link.ts';
import { expect, Playground, test } from '../support/playground.ts';

const [QUESTION, END] = [2_500_000, 4_000_000];
const RUN = {
  ...newRunSpec(7, defaultRunOptions()),
  commands: [etcdctlAt(2_000_000, 'put', 'fig', '1'), etcdctlAt(3_000_000, 'put', 'plum', '2')],
};

const field = (page: Page, name: string): Locator =>
  page.getByRole('textbox', { name, exact: true });
const click = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click();

async function saved(page: Page, button: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), click(page, button)]);
  return readFileSync(await file.path(), 'utf8');
}

test('a handout ends at the chosen moment', { tag: '@ci' }, async ({ playground, page }) => {
  await playground.open(
    runToFragment(RUN, {
      head: { at: END, trace: traceUntil(RUN, END) },
      view: { at: String(QUESTION), time: 'stands' },
      bookmarks: [
        { at: QUESTION, name: 'question' },
        { at: END, name: 'plum' },
      ],
    }),
  );
  await expect.poll(() => playground.seconds()).toBe(2.5);
  await click(page, 'Share');
  await expect(page.getByRole('dialog')).toContainText('1 later command, 1 later bookmark');
  await expect(field(page, 'Link')).toHaveValue(/plum/);
  await page.getByLabel('Only up to this moment').check();
  for (const name of ['Link', 'Embed']) {
    await expect(field(page, name)).toHaveValue(/head=2500000\..*question/);
    await expect(field(page, name)).not.toHaveValue(/plum/);
  }
  for (const button of ['Save run', 'Save trace (JSON)', 'Save for ShiViz']) {
    const text = await saved(page, button);
    expect(text).toContain('fig');
    expect(text).not.toContain('plum');
  }
  await click(page, 'Export for slides');
  await click(page, 'GIF');
  await expect(page.getByRole('textbox', { name: /^To/ })).toHaveValue('2.5');
});

test('the embed of a changed example has the change', async ({ page }) => {
  await page.goto('./?lesson=leader-killed');
  await expect(page.getByRole('button', { name: 'Open in the playground' })).toBeVisible();
  await new Playground(page).type('play kill etcd-3');
  await click(page, 'Share');
  await expect(field(page, 'Embed')).toHaveValue(/\?embed#run=/);
  await expect(page.getByRole('dialog')).toContainText('This link opens the original step.');
});
