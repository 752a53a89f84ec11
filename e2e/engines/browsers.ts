/** Launchers for the three browser engines. */
import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, firefox, webkit, type BrowserType } from '@playwright/test';
import { CHROMIUM_FLAGS } from '#node/bench/measure/chromium-flags.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { findChromium } from '../../tools/install/chromium.mjs';
import { DEBIAN_PACKAGES } from '../../tools/install/extras.mjs';
import { openFirefox } from './firefox.ts';
import type { OpenBrowser } from './open-browser.ts';
import { openWebkit } from './webkit.ts';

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
  async (address) => {
    const profile = mkdtempSync(join(tmpdir(), 'journey-'));
    const context = await type.launchPersistentContext(profile, { locale: 'en-US', ...options });
    const page = context.pages()[0] ?? (await context.newPage());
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
  return playwrightLauncher(chromium, { executablePath, args: CHROMIUM_FLAGS });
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
