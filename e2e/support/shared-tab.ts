/**
 * Tests follow each other in one tab, and most of them in one loaded page, which opens the next address as it opens
 * another link: with a new store, a new conductor and nothing stored. What stays is compiled code: making that anew
 * takes half of a usual test. Playwright's own `reuseContext` keeps no code of workers.
 */
import { randomUUID } from 'node:crypto';
import { test as base, type BrowserContext, type Page } from '@playwright/test';

/** For a test or a group, after its title: a browser that has never seen the site, and may be changed. */
export const FRESH_BROWSER = { tag: '@fresh' } as const;

/** For `test.use`: tests of loading, of other pages, and of what two visits share. */
export const LOADS_PAGE = { loadsPage: true } as const;

const refuse = (): never => {
  throw new Error('this would outlast the test in a shared tab: use FRESH_BROWSER');
};

/** As the last test left it. */
let used: Page | undefined;

/** Takes back what a test did to the browser. */
async function reset(context: BrowserContext): Promise<void> {
  const [page = await context.newPage(), ...others] = context.pages();
  Reflect.deleteProperty(page, 'goto');
  await Promise.all([
    page.removeAllListeners(undefined, { behavior: 'wait' }),
    page.mouse.move(-1, -1),
    context.clearPermissions(),
    ...others.map((one) => one.close()),
  ]);
  used = page;
}

/** Leaves the site for an empty page of its origin, which keeps the process, and empties the storage. */
async function unload(page: Page): Promise<void> {
  await page.goto('./no-page');
  await page.evaluate(async () => {
    // The conductor may write for as long as it holds its lock.
    const { held = [] } = await navigator.locks.query();
    await Promise.all(held.map(({ name = '' }) => navigator.locks.request(name, () => undefined)));
    sessionStorage.clear();
    localStorage.clear();
  });
  const session = await page.context().newCDPSession(page);
  await session.send('Storage.clearDataForOrigin', {
    origin: new URL(page.url()).origin,
    storageTypes: 'indexeddb,file_systems',
  });
  await session.detach();
}

/** Whether a page shows a cluster of the site, so that it would open another link without being loaded again. */
const isReady = async (page: Page, site: string): Promise<boolean> =>
  page.url().split(/[?#]/)[0] === site &&
  page.evaluate(
    () =>
      document.querySelector('.run-release') !== null &&
      document.querySelector('.notice-grave') === null,
  );

/** The first address that the test goes to is opened in the loaded page, with a database of its own. */
function keepLoaded(page: Page, site: string): void {
  page.goto = async (address) => {
    Reflect.deleteProperty(page, 'goto');
    const url = new URL(address, site);
    if (url.origin + url.pathname !== site)
      throw new Error(`${address} is not the playground: use LOADS_PAGE`);
    url.searchParams.set('scope', randomUUID());
    await page.evaluate((href) => {
      sessionStorage.clear();
      localStorage.clear();
      history.replaceState(null, '', href);
      dispatchEvent(new HashChangeEvent('hashchange'));
    }, url.href);
    return null;
  };
}

export interface WorkerFixtures {
  /** By the options that a context cannot change once it is made. */
  readonly sharedContexts: Map<string, BrowserContext>;
}

export const test = base.extend<{ readonly loadsPage: boolean }, WorkerFixtures>({
  loadsPage: [false, { option: true }],
  sharedContexts: [
    async ({ playwright: _playwright }, use) => {
      const contexts = new Map<string, BrowserContext>();
      await use(contexts);
      await Promise.all([...contexts.values()].map((context) => context.close()));
    },
    { scope: 'worker' },
  ],
  // A new context gets the options of the test from Playwright.
  context: async ({ browser, sharedContexts, locale, hasTouch, isMobile }, use, { tags }) => {
    if (tags.includes(FRESH_BROWSER.tag)) {
      const context = await browser.newContext();
      await use(context);
      await context.close();
      return;
    }
    const key = JSON.stringify([locale, hasTouch, isMobile]);
    const context =
      sharedContexts.get(key) ?? (await browser.browserType().launchPersistentContext(''));
    sharedContexts.set(key, context);
    for (const shared of [context, ...context.pages()])
      Object.assign(shared, { addInitScript: refuse, route: refuse, setOffline: refuse });
    await use(context);
    await reset(context);
  },
  page: async ({ context, viewport, colorScheme, contextOptions, loadsPage, baseURL }, use) => {
    const page: Page = context.pages()[0] ?? (await context.newPage());
    if (used === page && !loadsPage && baseURL !== undefined && (await isReady(page, baseURL)))
      keepLoaded(page, baseURL);
    else if (used !== undefined) await unload(used);
    used = undefined;
    if (viewport !== null) await page.setViewportSize(viewport);
    await page.emulateMedia({
      media: null,
      forcedColors: null,
      colorScheme,
      reducedMotion: contextOptions.reducedMotion ?? null,
    });
    await use(page);
  },
});
