/** Launchers for the three browser engines. */
import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, firefox, webkit, type BrowserType } from '@playwright/test';
import { CHROMIUM_FLAGS } from '#node/bench/measure/chromium-flags.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { findChromium } from '../../tools/install/chromium.mjs';
import { DEBIAN_PACKAGES } from '../../tools/install/extras.mjs';
import { firefoxPreferences, openFirefox } from './firefox.ts';
import { QUOTA_MIB, type OpenBrowser } from './open-browser.ts';
import { openWebkit, proxyFor } from './webkit.ts';
import { PLAIN_HOST } from '../support/plain-http.ts';

export interface Engine {
  readonly name: string;
  /**
   * Finds the browser without installing anything.
   * @throws Error if the browser is unavailable, with the reason
   */
  readonly find: () => Promise<OpenBrowser>;
}

/** Launches through Playwright with a persistent profile, like a real user's. */
const playwrightLauncher =
  (
    type: BrowserType,
    options: Parameters<BrowserType['launchPersistentContext']>[1] = {},
  ): OpenBrowser =>
  async (address, { hasQuota, hasServiceWorker }) => {
    const profile = mkdtempSync(join(tmpdir(), 'journey-'));
    const server = type === webkit ? proxyFor(address) : undefined;
    const context = await type.launchPersistentContext(profile, {
      locale: 'en-US',
      firefoxUserPrefs: firefoxPreferences({ hasQuota, hasServiceWorker }),
      serviceWorkers: hasServiceWorker ? 'allow' : 'block',
      ...(server !== undefined && { proxy: { server } }),
      ...options,
    });
    const page = context.pages()[0] ?? (await context.newPage());
    if (hasQuota && type === chromium) {
      const quota = { origin: new URL(address).origin, quotaSize: QUOTA_MIB * 2 ** 20 };
      await (await context.newCDPSession(page)).send('Storage.overrideQuotaForOrigin', quota);
    }
    await page.goto(address);
    return {
      close: async () => {
        await context.close();
        await cleanUp(profile);
      },
    };
  };

async function findInstalledChromium(): Promise<OpenBrowser> {
  const executablePath = await findChromium();
  if (executablePath === undefined) throw new Error('it is not installed');
  const args = [...CHROMIUM_FLAGS, `--host-resolver-rules=MAP ${PLAIN_HOST} 127.0.0.1`];
  return playwrightLauncher(chromium, { executablePath, args });
}

/** Prefers Debian's build of a browser to Playwright's. */
async function findBuild(
  debianFiles: Readonly<Record<string, string>>,
  openDebian: OpenBrowser,
  type: BrowserType,
): Promise<OpenBrowser> {
  if (Object.values(debianFiles).every((file) => existsSync(file))) return openDebian;
  if (!existsSync(type.executablePath()))
    throw new Error('it is not installed (`npm test -- --all` installs it)');
  // Playwright's error names any missing system libraries.
  await (await type.launch()).close();
  return playwrightLauncher(type);
}

export const ENGINES: readonly Engine[] = [
  { name: 'Chromium', find: findInstalledChromium },
  { name: 'Firefox', find: () => findBuild(DEBIAN_PACKAGES.firefox, openFirefox, firefox) },
  { name: 'WebKit', find: () => findBuild(DEBIAN_PACKAGES.webkit, openWebkit, webkit) },
];
