/** Playwright hides Chromium's scrollbars, but on Windows they take up room. */
import { expect, type Page } from '@playwright/test';
import config from '../../playwright.config.ts';

/** Options for `test.use` at the top level of a file. They apply to shared and fresh tabs. */
export const REAL_SCROLLBARS = {
  launchOptions: { ...config.use?.launchOptions, ignoreDefaultArgs: ['--hide-scrollbars'] },
};

/** Maximized browser windows on common school laptops. */
export const LAPTOPS = [
  { width: 1366, height: 650 },
  { width: 1280, height: 585 },
  { width: 1536, height: 730 },
] as const;

export async function expectRealScrollbars(page: Page): Promise<void> {
  const width = await page.evaluate(() => {
    const probe = document.body.appendChild(document.createElement('div'));
    probe.style.cssText = 'position: fixed; width: 100px; height: 100px; overflow: scroll';
    const taken = probe.offsetWidth - probe.clientWidth;
    probe.remove();
    return taken;
  });
  expect(width, 'the width of a scrollbar').toBeGreaterThan(0);
}
