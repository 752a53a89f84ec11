import { readFileSync } from 'node:fs';
import { Playground } from '../support/playground.ts';
import { FRESH_BROWSER, test } from '../support/shared-tab.ts';
import { expect, type Page, type Route } from '@playwright/test';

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
    await expect(page.getByRole('alert')).toContainText('加载失败');
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  },
);

const click = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('button', { name }).click();

/** Makes the assets fail whose names start with one of `names`. */
const block = (page: Page, ...names: readonly string[]) =>
  page.route(new RegExp(`/assets/(?:${names.join('|')})`), (route) => route.abort());

const failureNotice = (page: Page) =>
  page.getByRole('alert').filter({ hasText: 'Part of the page could not be loaded' }).last();

/** Dismisses the notice, so that the next failure has to raise it again. */
async function expectNotice(page: Page): Promise<void> {
  const notice = failureNotice(page);
  await expect(notice.getByRole('button', { name: 'Reload' })).toBeVisible();
  await notice.getByRole('button', { name: 'Dismiss' }).click();
  await expect(notice).toBeHidden();
}

test('the page is not blank if its own scripts fail to load', FRESH_BROWSER, async ({ page }) => {
  await block(page, 'first-screen-.*js$');
  await page.goto('./');
  const advice = page.getByText('check your connection');
  await expect(advice).toBeVisible();
  await page.unrouteAll();
  await page.reload();
  await expect(page.getByRole('banner')).toBeVisible();
  await expect(advice).toBeHidden();
});

test(
  'the narration, watches and partition menu need no later download',
  FRESH_BROWSER,
  async ({ page }) => {
    const html = await (await page.request.get('./')).text();
    const ofEngine = /-(?:worker|thread)-|^(?:calls|commands)-/;
    await page.route('**/assets/*.js', (route) => {
      const name = route.request().url().replace(/.*\//, '');
      return html.includes(name) || ofEngine.test(name) ? route.continue() : route.abort();
    });
    const playground = new Playground(page);
    await playground.open();
    await expect(page.locator('.what-happened')).toContainText('etcd-');
    await expect(await playground.request('watch', 'a')).toBeVisible();
    await click(page, 'Partition the network');
    await expect(page.getByRole('menuitem').first()).toBeVisible();
  },
);

test(
  'a language that fails to load is reported, and a reload shows it',
  FRESH_BROWSER,
  async ({ page }) => {
    await block(page, 'page-');
    await page.goto('./');
    await click(page, 'Language: 中文');
    await expect(failureNotice(page)).toBeVisible();
    await page.reload();
    await expect(failureNotice(page)).toBeVisible();
    await page.unrouteAll();
    await click(page, 'Reload');
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  },
);

test('a file is not blamed if its reader fails to load', FRESH_BROWSER, async ({ page }) => {
  await block(page, 'check-history-', 'read-snapshot-');
  await page.goto('./?page=analyze/history');
  await page
    .locator('input[type=file]')
    .first()
    .setInputFiles('src/runtime/share/testdata/etcd-3.5.db.gz');
  await expectNotice(page);
  await click(page, 'Try the sample history');
  await expectNotice(page);
  await page.unrouteAll();
  await click(page, 'Try the sample history');
  await expect(page.getByText(/not linearizable/i).first()).toBeVisible();
});

test(
  'field names and the fonts of an export are reported if they fail to load',
  FRESH_BROWSER,
  async ({ page }) => {
    const [pod = ''] = readFileSync('testdata/kubernetes/objects.jsonl', 'utf8').split('\n');
    const { key, value } = JSON.parse(pod);
    await block(page, 'schema-', '.*woff2$');
    const playground = new Playground(page);
    await playground.open();
    await playground.type(`echo ${value} | base64 -d | etcdctl put ${key}`);
    await playground.openPanel('Details');
    await page.getByRole('tab', { name: 'Data' }).click();
    await page.getByRole('treeitem').filter({ hasText: 'Pod default/web' }).click();
    await expectNotice(page);
    await click(page, /^Share$/);
    await click(page, 'Export for slides');
    await expect(page.getByRole('dialog').getByRole('button', { name: 'Reload' })).toBeVisible();
  },
);

test('speaker notes are reported if they fail to load', FRESH_BROWSER, async ({ page }) => {
  await block(page, 'NotesWindow-');
  await page.goto('./?lesson=quorum&lecture=quorum');
  await click(page, /notes/i);
  await expectNotice(page);
});

for (const [worker, path, button] of [
  ['puzzle-worker', 'course/puzzles/two-leaders', 'Reload'],
  ['job-worker', 'course/practice/election-1-0', 'Try again'],
] as const) {
  test(`${path} can be retried if its worker fails to load`, FRESH_BROWSER, async ({ page }) => {
    await block(page, worker);
    await page.goto(`./?page=${path}`);
    await expect(page.getByText('could not be loaded')).toBeVisible();
    await expect(page.getByRole('button', { name: button })).toBeVisible();
  });
}

test('the type checker can be retried if it fails to load', FRESH_BROWSER, async ({ page }) => {
  await block(page, 'typescript-worker');
  await page.goto('./?page=build-raft');
  const retry = page.getByRole('button', { name: 'No type checks. Retry' });
  await expect(retry).toBeVisible();
  await page.unrouteAll();
  await retry.click();
  await expect(page.getByRole('button', { name: 'Format' })).toBeEnabled({ timeout: 60_000 });
});

test('a running cluster that fails is not said to have never started', async ({ page }) => {
  const playground = new Playground(page);
  await playground.open();
  await playground.pause();
  const worker = page.workers().find((each) => each.url().includes('simulation-worker'));
  await worker?.evaluate(() => reportError(new Error('out of memory')));
  await expect(page.getByRole('alert')).toContainText(/^The simulation failed: .*out of memory/);
});
