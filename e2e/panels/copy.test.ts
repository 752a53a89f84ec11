/** Copy buttons in an embed, where the surrounding page decides whether they have a clipboard. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { FrameLocator, Page } from '@playwright/test';
import { expect, test, type Playground } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

async function embedHtml(playground: Playground): Promise<string> {
  await playground.openCluster(7);
  await playground.pause();
  await playground.page.getByRole('button', { name: 'Share' }).click();
  return playground.page.locator('input[value^="<iframe"]').inputValue();
}

/** Opens the HTML on another origin, and copies the command of a click. */
async function copyInEmbed(page: Page, html: string): Promise<FrameLocator> {
  const server = createServer((_, response) =>
    response
      .writeHead(200, { 'content-type': 'text/html' })
      .end(`<link rel="icon" href="data:,">${html}`),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the server has no port');
  await page.goto(`http://127.0.0.1:${address.port}/`).finally(() => server.close());
  const embed = page.frameLocator('iframe');
  await embed.getByRole('status', { name: /is leader in term/ }).waitFor();
  await embed.getByRole('button', { name: 'Kill etcd-1' }).click();
  await embed.getByRole('button', { name: 'Copy command' }).click();
  return embed;
}

test(
  'the generated embed copies from another origin',
  FRESH_BROWSER,
  async ({ playground, page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await copyInEmbed(page, await embedHtml(playground));
    await expect
      .poll(() => page.evaluate(() => navigator.clipboard.readText()))
      .toBe('play kill etcd-1');
  },
);

test(
  'an embed without a clipboard shows the text to copy',
  FRESH_BROWSER,
  async ({ playground, context }) => {
    const html = (await embedHtml(playground)).replace(/ allow="[^"]*"/, '');
    // The browser logs its refusal, which would count as an error in the first tab.
    const page = await context.newPage();
    const embed = await copyInEmbed(page, html);
    const field = embed.getByRole('dialog').getByRole('textbox');
    await expect(field).toHaveValue('play kill etcd-1');
    await expect(field).toBeFocused();
    await expect(field).toHaveJSProperty('selectionStart', 0);
    await expect(field).toHaveJSProperty('selectionEnd', 'play kill etcd-1'.length);
    await page.keyboard.press('Escape');
    await expect(field).toBeHidden();

    await embed
      .getByRole('button', { name: /^etcd-2, / })
      .locator('.disc')
      .click({ button: 'right' });
    await embed.locator('.context-menu').getByRole('button', { name: 'Copy command' }).click();
    await expect(field).toHaveValue(/^play .*etcd-2/);
  },
);
