/** The pages of the site, their addresses, and the browser's history. */
import { randomUUID } from 'node:crypto';
import type { Page } from '@playwright/test';
import { axeViolationsInBothThemes } from '../support/accessibility.ts';
import { LessonCard } from '../support/lesson-card.ts';
import { expect, test, type Playground } from '../support/playground.ts';
import { FRESH_BROWSER, LOADS_PAGE } from '../support/shared-tab.ts';

test.use(LOADS_PAGE);

const CONTENT_PAGES = ['Course', 'Build Raft', 'Examples', 'Analyze', 'Docs'] as const;
type PageName = (typeof CONTENT_PAGES)[number] | 'Playground';

/** Checks the address under the site's subpath, the title, the header and the content. */
async function expectPage(page: Page, name: PageName): Promise<void> {
  await expect(page.getByRole('banner').locator('[aria-current=page]')).toHaveText(name);
  if (name === 'Playground') {
    await expect(page).toHaveURL('./');
    await expect(page).toHaveTitle('etcd playground');
    await expect(page.getByRole('region', { name: 'Cluster view' })).toBeVisible();
    return;
  }
  await expect(page).toHaveURL(`./?page=${name.toLowerCase().replace(' ', '-')}`);
  const heading = await page.getByRole('heading', { level: 1 }).innerText();
  await expect(page).toHaveTitle(`${heading} · etcd playground`);
}

async function putKey(playground: Playground): Promise<void> {
  await playground.type('etcdctl put color teal');
  await expect(playground.output).toContainText('OK');
}

async function expectKey(playground: Playground): Promise<void> {
  await playground.waitForLeader();
  // The marker tells this read from earlier ones in the terminal's output.
  const marker = randomUUID().slice(0, 8);
  await playground.type(`echo "${marker} $(etcdctl get color --print-value-only)"`);
  await expect(playground.output).toContainText(`${marker} teal`);
}

test('each page has its own address and title, and Back and Forward keep the cluster @ci', async ({
  page,
  playground,
}) => {
  await playground.open();
  await putKey(playground);
  const titles = new Set([await page.title()]);
  for (const name of CONTENT_PAGES) {
    await playground.goTo(name);
    await expectPage(page, name);
    titles.add(await page.title());
  }
  expect(titles.size).toBe(CONTENT_PAGES.length + 1);
  for (const name of ['Analyze', 'Examples', 'Build Raft', 'Course', 'Playground'] as const) {
    await page.goBack();
    await expectPage(page, name);
  }
  await expectKey(playground);
  await page.goForward();
  await expectPage(page, 'Course');
  await playground.goTo('Playground');
  await expectPage(page, 'Playground');
  await expectKey(playground);
});

test('one Back undoes opening or leaving a lesson', async ({ page, playground }) => {
  const lesson = new LessonCard(page);
  await playground.open();
  await putKey(playground);
  await page.getByRole('link', { name: /^New to Raft/ }).click();
  await lesson.advanceTo(2);
  await page.goBack();
  await expect(lesson.card).toBeHidden();
  await expectPage(page, 'Playground');
  await page.goForward();
  await lesson.isAt(2);
  await playground.goTo('Playground');
  await expectPage(page, 'Playground');
  await page.goBack();
  await lesson.isAt(2);
  await playground.goTo('Docs');
  await playground.goTo('Playground');
  await expectPage(page, 'Playground');
  await expectKey(playground);
  await page.goBack();
  await expectPage(page, 'Docs');
});

test('Back returns from the planner to its lecture', async ({ page }) => {
  await page.goto('./?lecture=quorum');
  await expect(new LessonCard(page).card).toBeVisible();
  await page.keyboard.press('Escape');
  await page.locator('.lesson-header').getByRole('link').click();
  await expect(page).toHaveURL(/page=course\/teachers/);
  await page.goBack();
  await expect(new LessonCard(page).card).toBeVisible();
});

for (const [where, query, added] of [
  ['on the site', '', 1],
  ['in an embedded view', 'embed&', 0],
] as const)
  test(`the next lesson adds ${added} to the history ${where}`, FRESH_BROWSER, async ({ page }) => {
    const lesson = new LessonCard(page);
    await page.goto(`./?${query}lesson=what-is-etcd&beat=99`);
    const entries = await page.evaluate(() => history.length);
    await lesson.finishStep();
    await lesson.isSeen();
    await lesson.next.click();
    await lesson.isAt(1);
    expect(await page.evaluate(() => history.length)).toBe(entries + added);
  });

test('the header fits at the narrowest width of each of its forms', async ({
  page,
  playground,
}) => {
  await playground.open();
  for (const width of [941, 761, 320]) {
    await page.setViewportSize({ width, height: 800 });
    expect(await page.getByRole('banner').evaluate((header) => header.scrollWidth)).toBe(width);
  }
});

test.describe('without a network', () => {
  test.use({ serviceWorkers: 'allow' });

  test('each page opens and reloads', FRESH_BROWSER, async ({ page, playground }) => {
    await page.goto('./?page=course');
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    await playground.goOffline();
    for (const name of ['Playground', ...CONTENT_PAGES] as const) {
      await playground.goTo(name);
      await page.reload();
      await expectPage(page, name);
    }
    await page.getByRole('link', { name: 'Use the terminal' }).click();
    await expect(page.getByRole('article')).toContainText('etcdctl');
    await playground.goTo('Analyze');
    await page.getByRole('button', { name: 'Try the sample logs' }).click();
    await expect(page.getByRole('region', { name: 'Most likely cause' })).toBeVisible();
  });
});

test('a run from a link that was changed keeps its keys after a reload on another page', async ({
  page,
  playground,
}) => {
  await playground.openCluster(7);
  const [plain = ''] = page.url().split('#');
  await putKey(playground);
  await playground.goTo('Docs');
  await expectPage(page, 'Docs');
  await page.reload();
  await expectPage(page, 'Docs');
  await playground.goTo('Playground');
  await expect(page).toHaveURL(plain);
  await expectKey(playground);
  await page.goBack();
  await expectPage(page, 'Docs');
  // This entry is from before the reload.
  await page.goBack();
  await expect(page).toHaveURL(plain);
  await expectKey(playground);
  await expect(playground.runLine).toContainText('seed 7');
});

test('Back returns to the run of an earlier link, even from another page', async ({
  page,
  playground,
}) => {
  await playground.openCluster(7);
  await playground.begin(() => playground.openCluster(8));
  await playground.goTo('Docs');
  await expectPage(page, 'Docs');
  await page.evaluate(() => history.go(-2));
  await expect(playground.runLine).toContainText('seed 7');
});

test('an unknown page is reported, and the playground opens', async ({ page, playground }) => {
  await page.goto('./?page=nowhere');
  await expect(page.getByRole('alert')).toContainText('“nowhere”');
  await expect(playground.member('etcd-1')).toBeVisible();
});

test('an embedded playground has no site header', async ({ page, playground }) => {
  await page.goto('./?embed');
  await expect(playground.member('etcd-1')).toBeVisible();
  await expect(page.getByRole('navigation', { name: 'Pages' })).toHaveCount(0);
});

test.describe('the Docs page', () => {
  test('follows links to headings, and restores the scroll position @ci', async ({
    page,
    playground,
  }) => {
    const scrollY = (): Promise<number> => page.evaluate(() => window.scrollY);
    await page.setViewportSize({ width: 1280, height: 400 });
    await page.goto('./?scope=docs&page=docs/guide/host-the-site');
    await expect(page).toHaveTitle('Host the site · etcd playground');
    const loadedAt = await page.evaluate(() => performance.timeOrigin);
    const link = page.getByRole('link', { name: 'Install the command' });
    const target = '?scope=docs&page=docs/guide/getting-started&section=install-the-command';
    await expect(link).toHaveAttribute('href', target);
    await link.scrollIntoViewIfNeeded();
    const left = await scrollY();
    expect(left).toBeGreaterThan(0);

    await link.click();
    await expect(page).toHaveURL(`./${target}`);
    await expect(page.getByRole('heading', { name: 'Install the command' })).toBeInViewport();
    await page.goBack();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Host the site');
    await expect.poll(scrollY).toBe(left);

    await page.getByRole('link', { name: 'Update the site' }).click();
    await expect(page).toHaveURL(/host-the-site&section=update-the-site$/);
    await page.getByRole('link', { name: 'stored data' }).click();
    await expect(page).toHaveTitle('Privacy · etcd playground');
    await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();
    expect(await page.evaluate(() => performance.timeOrigin)).toBe(loadedAt);

    await playground.page.goto(`./${target}`);
    await expect(page.getByRole('heading', { name: 'Install the command' })).toBeInViewport();
  });

  test('leads from an unknown document to an accessible one on a phone', async ({
    page,
    playground,
  }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await playground.page.goto('./?page=docs/guide/none');
    await expect(page.getByRole('main')).toContainText('no document named “guide/none”');
    expect(await axeViolationsInBothThemes(page)).toEqual([]);
    await page.getByRole('link', { name: 'Limits' }).click();
    const contents = page.getByRole('navigation', { name: 'Contents' });
    await contents.getByRole('button', { name: 'Contents' }).click();
    await contents.getByRole('link', { name: 'Command line' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Command line');
    await expect(contents.getByRole('link')).toHaveCount(0);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    expect(await axeViolationsInBothThemes(page)).toEqual([]);

    await page.getByRole('button', { name: 'Menu' }).click();
    await page.getByRole('banner').getByText('中文').click();
    await expect(page.getByText('文档目前只有英文版。')).toBeVisible();
    await expect(page.getByRole('article')).toHaveAttribute('lang', 'en');
  });
});

/** Emulates Safari, which refuses more than 100 writes of the history in 10 seconds. */
function limitHistory(): void {
  let [since, count] = [0, 0];
  for (const method of ['pushState', 'replaceState'] as const) {
    const original = history[method].bind(history);
    history[method] = (...args) => {
      if (performance.now() - since > 10_000) [since, count] = [performance.now(), 0];
      if (++count > 100) throw new DOMException('too many writes', 'SecurityError');
      original(...args);
    };
  }
}

test('navigates after Space was held on a link', FRESH_BROWSER, async ({ playground, page }) => {
  await page.addInitScript(limitHistory);
  await playground.openCluster(7);
  await page.evaluate(async () => {
    const toggle = (): Element | null =>
      document.querySelector('button[aria-label=Run], button[aria-label=Pause]');
    for (let count = 0; count < 130; count++) {
      const before = toggle()?.ariaLabel;
      const key = { key: ' ', code: 'Space', bubbles: true };
      document.body.dispatchEvent(new KeyboardEvent('keydown', key));
      while (toggle()?.ariaLabel === before) await new Promise((done) => setTimeout(done));
    }
  });
  await playground.goTo('Course');
  await expectPage(page, 'Course');
  await page.goBack();
  await expect(page).toHaveURL(/\/#.*run=/);
});

test('repeats a refused change of address', FRESH_BROWSER, async ({ playground, page }) => {
  await playground.open();
  await page.evaluate(() => {
    history.pushState = history.replaceState = () => {
      throw new DOMException('too many writes', 'SecurityError');
    };
  });
  await playground.goTo('Course');
  await playground.goTo('Examples');
  await expect(page).toHaveURL('./');
  await page.evaluate(() => {
    for (const method of ['pushState', 'replaceState']) Reflect.deleteProperty(history, method);
  });
  await expectPage(page, 'Examples');
  await page.goBack();
  await expectPage(page, 'Course');
});
