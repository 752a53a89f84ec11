/** The three engines, each as one that opens an address. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, firefox, webkit, type BrowserType } from '@playwright/test';
import { CHROMIUM_FLAGS } from '#cli/measure/chromium-flags.ts';
import { ensureEngine } from '../../tools/engines.mjs';
import { ensureBrowser } from '../../tools/setup.mjs';
import { openFirefox } from './firefox.ts';
import { openWebkit } from './webkit.ts';

/** Starts a browser on an address; gives what ends it. */
export type OpenBrowser = (address: string) => Promise<() => Promise<void>>;

export interface Engine {
  readonly name: string;
  /** Finds the browser, or gets it. @throws Error saying why there is none */
  readonly find: () => Promise<OpenBrowser>;
}

/** By Playwright, with a profile as a visitor has one. */
const byPlaywright =
  (type: BrowserType, options: Parameters<BrowserType['launchPersistentContext']>[1] = {}): OpenBrowser =>
  async (address) => {
    const profile = mkdtempSync(join(tmpdir(), 'journey-'));
    const context = await type.launchPersistentContext(profile, { locale: 'en-US', ...options });
    const page = context.pages()[0] ?? (await context.newPage());
    await page.goto(address);
    return async () => {
      await context.close();
      rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
    };
  };

export const ENGINES: readonly Engine[] = [
  {
    name: 'Chromium',
    find: async () => byPlaywright(chromium, { executablePath: await ensureBrowser(), args: CHROMIUM_FLAGS }),
  },
  {
    name: 'Firefox',
    find: async () => ((await ensureEngine('firefox')) === 'debian' ? openFirefox : byPlaywright(firefox)),
  },
  {
    name: 'WebKit',
    find: async () => ((await ensureEngine('webkit')) === 'debian' ? openWebkit : byPlaywright(webkit)),
  },
];
