/**
 * Runs tests one after another in a shared tab. Most also reuse the loaded page, which opens each
 * URL like a new link: with a new store, a new simulation worker and empty storage. Only compiled
 * code is kept, because recompiling it takes half of a typical test's time. Playwright's
 * `reuseContext` does not keep worker code.
 */
import { randomUUID } from 'node:crypto';
import type { BrowserContext, Page } from '@playwright/test';
import { plantSeed, test as base } from './seed.ts';
import { resumePainting } from './without-painting.ts';

/** Pass after a test or group title to get a pristine browser context that the test may modify. */
export const FRESH_BROWSER = { tag: '@fresh' } as const;

/** Options for `test.use` in tests of page loading, other pages, or state shared between visits. */
export const LOADS_PAGE = { loadsPage: true } as const;

const refuse = (): never => {
  throw new Error('this would outlast the test in a shared tab: use FRESH_BROWSER');
};

/** The page that the previous test left behind. */
let used: Page | undefined;

/** Undoes a test's changes to the browser. */
async function reset(context: BrowserContext): Promise<void> {
  const [page = await context.newPage(), ...others] = context.pages();
  Reflect.deleteProperty(page, 'goto');
  await Promise.all([
    page.removeAllListeners(undefined, { behavior: 'wait' }),
    page.mouse.move(-1, -1),
    context.clearPermissions(),
    ...others.map((one) => one.close()),
  ]);
  // A test that does not use `page` has not cleaned up after the previous one.
  if (used !== undefined && used !== page) await unload(used);
  used = page;
}

/** Navigates to an empty same-origin page, which keeps the process alive, and clears storage. */
async function unload(page: Page): Promise<void> {
  await page.goto('./no-page');
  await page.evaluate(async () => {
    // The simulation worker may keep writing until it releases its lock.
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

/** Returns whether the page shows a cluster and can open another link without reloading. */
const isReady = async (page: Page, site: string, mayShowLesson: boolean): Promise<boolean> =>
  page.url().split(/[?#]/)[0] === site &&
  page.evaluate(
    (cluster) =>
      document.querySelector(cluster) !== null && document.querySelector('.notice-grave') === null,
    mayShowLesson ? '.run-summary, .guided' : '.run-summary',
  );

/** Opens a link in the loaded page, with empty storage. */
export async function openInPlace(page: Page, url: URL): Promise<void> {
  url.searchParams.set('scope', randomUUID());
  await page.evaluate((href) => {
    sessionStorage.clear();
    localStorage.clear();
    history.replaceState(null, '', href);
    dispatchEvent(new HashChangeEvent('hashchange'));
  }, url.href);
}

/** Makes the test's first navigation reuse the loaded page, with its own database. */
function keepLoaded(page: Page, site: string): void {
  page.goto = async (address) => {
    Reflect.deleteProperty(page, 'goto');
    const url = new URL(address, site);
    if (url.origin + url.pathname !== site)
      throw new Error(`${address} is not the playground: use LOADS_PAGE`);
    await resumePainting(page);
    await openInPlace(page, url);
    return null;
  };
}

export interface WorkerFixtures {
  /** Contexts keyed by the options that cannot change after creation. */
  readonly sharedContexts: Map<string, BrowserContext>;
}

export interface TabOptions {
  readonly loadsPage: boolean;
  /** Whether to also reuse a page that the previous test left in a guided lesson. */
  readonly reusesLessonPage: boolean;
}

export const test = base.extend<TabOptions, WorkerFixtures>({
  loadsPage: [false, { option: true }],
  reusesLessonPage: [false, { option: true }],
  sharedContexts: [
    async ({ playwright: _playwright }, use) => {
      const contexts = new Map<string, BrowserContext>();
      await use(contexts);
      await Promise.all([...contexts.values()].map((context) => context.close()));
    },
    { scope: 'worker' },
  ],
  // Playwright applies the test's options to new contexts.
  context: async ({ browser, sharedContexts, locale, hasTouch, isMobile, seed }, use, info) => {
    if (info.tags.includes(FRESH_BROWSER.tag)) {
      const context = await browser.newContext();
      await plantSeed(context, seed);
      await use(context);
      await context.close();
      return;
    }
    const key = JSON.stringify([locale, hasTouch, isMobile]);
    // Further tabs get these defaults, or they would depend on which test happened to run first.
    const {
      viewport = null,
      colorScheme = null,
      serviceWorkers = 'block',
      contextOptions,
    } = info.project.use;
    const defaults = { viewport, colorScheme, serviceWorkers, ...contextOptions };
    const context =
      sharedContexts.get(key) ??
      (await browser.browserType().launchPersistentContext('', defaults));
    sharedContexts.set(key, context);
    for (const shared of [context, ...context.pages()])
      Object.assign(shared, { addInitScript: refuse, route: refuse, setOffline: refuse });
    await plantSeed(context, seed);
    await use(context);
    await reset(context);
  },
  page: async (
    { context, viewport, colorScheme, contextOptions, loadsPage, reusesLessonPage, baseURL, seed },
    use,
  ) => {
    const page: Page = context.pages()[0] ?? (await context.newPage());
    if (
      used === page &&
      !loadsPage &&
      baseURL !== undefined &&
      (await isReady(page, baseURL, reusesLessonPage))
    )
      keepLoaded(page, baseURL);
    else if (used !== undefined) await unload(used);
    used = undefined;
    // The previous test may have left a page that was still loading, and has taken a seed since.
    await plantSeed(context, seed);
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
