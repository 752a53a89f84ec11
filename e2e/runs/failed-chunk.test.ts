import { Playground } from '../support/playground.ts';
import { FRESH_BROWSER, test } from '../support/shared-tab.ts';
import { expect, type Route } from '@playwright/test';

test(
  'the page keeps working when a dialog and a panel fail to load, and a reload recovers',
  FRESH_BROWSER,
  async ({ page }) => {
    const missing = /\/assets\/(?:ShareDialog|Terminal)-[^/]*\.js$/;
    await page.route(missing, (route) => route.fulfill({ status: 404 }));
    const playground = new Playground(page);
    await playground.open();

    await page.getByRole('button', { name: 'Share', exact: true }).click();
    const dialog = page.getByRole('dialog');
    await expect(dialog.getByRole('alert')).toContainText('could not be loaded');
    await dialog.getByRole('button', { name: 'Close' }).click();
    await page.getByRole('button', { name: 'Help, legend and shortcuts' }).click();
    await expect(dialog).toContainText('Legend');
    await dialog.getByRole('button', { name: 'Close' }).click();

    await playground.openPanel('Terminal');
    const message = page.getByRole('main').getByRole('alert');
    await expect(message).toContainText('could not be loaded');
    await expect(await playground.request('put', 'a', { value: '1' })).toContainText('OK');

    await playground.openPanel('Terminal');
    await page.unroute(missing);
    await message.getByRole('button', { name: 'Reload' }).click();
    await expect(playground.terminal).toBeVisible();
  },
);

test(
  'each page that fails to load leaves the header and the cluster working, and a reload recovers',
  FRESH_BROWSER,
  async ({ page }) => {
    const missing = /\/assets\/(?:Course|BuildRaft|Examples|Analyze|Docs)Page-[^/]*\.js$/;
    await page.route(missing, (route) => route.fulfill({ status: 404 }));
    const playground = new Playground(page);
    await playground.open();
    await expect(await playground.request('put', 'a', { value: 'kept' })).toContainText('OK');

    const message = page.getByRole('main').getByRole('alert');
    for (const name of ['Course', 'Build Raft', 'Examples', 'Analyze', 'Docs'] as const) {
      await playground.goTo(name);
      await expect(message, name).toContainText('could not be loaded');
      await expect(page.getByRole('banner').locator('[aria-current=page]')).toHaveText(name);
      await playground.goTo('Playground');
      await expect(playground.member('etcd-1')).toBeVisible();
      await expect(page.getByRole('alert')).toHaveCount(0);
    }
    await expect(await playground.request('get', 'a')).toContainText('kept');

    await playground.goTo('Course');
    await expect(message).toContainText('could not be loaded');
    await page.unroute(missing);
    await message.getByRole('button', { name: 'Reload' }).click();
    await expect(page.getByRole('link', { name: /Terms and the first election/ })).toBeVisible();
  },
);

for (const [part, file] of [
  ['its text', 'terms-and-elections'],
  ['the list of lesson files', 'lesson-files'],
  ['its code in the worker', 'open-lesson'],
] as const) {
  test(`a lesson offers a reload when ${part} fails to load`, FRESH_BROWSER, async ({ page }) => {
    const missing = `**/assets/${file}-*.js`;
    await page.route(missing, (route) => route.fulfill({ status: 404 }));
    await page.goto('./?lesson=terms-and-elections');
    await expect(page.getByRole('alert')).toContainText('could not be loaded');
    await page.unroute(missing);
    await page.getByRole('button', { name: 'Reload' }).click();
    await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
  });
}

for (const [part, file, address] of [
  ['the engine', 'calls', './'],
  ['the page of a real cluster', 'remote-page', './?attached=x'],
] as const) {
  test(`a reload is offered when ${part} fails to load`, FRESH_BROWSER, async ({ page }) => {
    await page.route(`**/assets/${file}-*.js`, (route) => route.fulfill({ status: 404 }));
    await page.goto(address);
    await expect(page.getByRole('alert').getByRole('button', { name: 'Reload' })).toBeVisible();
  });
}

test(
  'a rendering error stays within its panel, which can be tried again',
  FRESH_BROWSER,
  async ({ page }) => {
    const broken = `export function Terminal() { if (!document.body.dataset.fixed) throw new Error('broken'); return 'It works again.'; }`;
    await page.route('**/assets/Terminal-*.js', (route) =>
      route.fulfill({ contentType: 'text/javascript', body: broken }),
    );
    const playground = new Playground(page);
    await playground.open();
    await playground.openPanel('Details');
    await playground.openPanel('Terminal');
    await expect(page.getByRole('alert')).toContainText('could not be displayed');
    await expect(page.getByRole('tabpanel', { name: 'Events' })).toContainText('leader');
    await page.evaluate(() => (document.body.dataset['fixed'] = 'yes'));
    await page.getByRole('button', { name: 'Try again' }).click();
    await expect(page.getByText('It works again.')).toBeVisible();
  },
);

test(
  'a translation is awaited, and English replaces one that fails to load',
  FRESH_BROWSER,
  async ({ page }) => {
    await page.goto('./');
    await page.getByRole('button', { name: 'Language: 中文' }).click();
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    const held: Route[] = [];
    await page.route('**/assets/docs-*.js', (route) => void held.push(route));
    await page.getByRole('banner').getByRole('link', { name: '文档' }).click();
    await expect.poll(() => held.length).toBe(1);
    const summary = page.getByText('Guides to common tasks');
    await expect(summary).toBeHidden();
    await held[0]?.fulfill({ status: 404 });
    await expect(summary).toBeVisible();
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  },
);
