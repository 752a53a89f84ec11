/** Saves the cost of drawing pixels in tests that check only the layout, at many sizes. */
import type { Page, ViewportSize } from '@playwright/test';

/** Chromium does not paint a page that is this faint, but still counts it as visible. */
const FAINT = '0.0001';
/** Playwright ignores a request for the size that it set last, so this one comes in between. */
const UNUSED_SIZE = { width: 391, height: 665 };

const setOpacity = (page: Page, opacity: string | null): Promise<void> =>
  page.evaluate((value) => document.documentElement.style.setProperty('opacity', value), opacity);

/** Stops painting until the page is reloaded, or reused by the next test. */
export const stopPainting = (page: Page): Promise<void> => setOpacity(page, FAINT);
export const resumePainting = (page: Page): Promise<void> => setOpacity(page, null);

/** @param check is given a function that resizes the page, but not the window behind it */
export async function withoutPainting(
  page: Page,
  check: (resize: (size: ViewportSize) => Promise<void>) => Promise<void>,
): Promise<void> {
  const session = await page.context().newCDPSession(page);
  let finalSize = UNUSED_SIZE;
  await stopPainting(page);
  try {
    await check(async (size) => {
      // If the check fails, its screenshot is taken at this size.
      finalSize = size;
      await session.send('Emulation.setDeviceMetricsOverride', {
        ...size,
        deviceScaleFactor: 1,
        mobile: false,
        dontSetVisibleSize: true,
      });
    });
  } finally {
    await session.detach();
    await page.setViewportSize(UNUSED_SIZE);
    await page.setViewportSize(finalSize);
    await resumePainting(page);
  }
}
