import type { Locator } from '@playwright/test';
import { expect } from './playground.ts';

/**
 * Taps the middle of an element, once that is on screen and nothing covers it. A locator's own tap
 * would scroll the element into view.
 */
export async function tapOnScreen(target: Locator): Promise<void> {
  await expect(async () => {
    const { x, y, isHit } = await target.evaluate((element) => {
      const { left, top, width, height } = element.getBoundingClientRect();
      const middle = { x: left + width / 2, y: top + height / 2 };
      return { ...middle, isHit: element.contains(document.elementFromPoint(middle.x, middle.y)) };
    });
    expect(isHit, 'the target is on screen').toBe(true);
    await target.page().touchscreen.tap(x, y);
  }).toPass({ timeout: 30_000 });
}
