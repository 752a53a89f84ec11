import type { Locator } from '@playwright/test';
import { expect } from './playground.ts';

/**
 * Taps the middle of an element, once that is on screen, at rest and not covered. A locator's own
 * tap would scroll the element into view.
 */
export async function tapOnScreen(target: Locator): Promise<void> {
  await expect(async () => {
    const { x, y, isHit, hasMoved } = await target.evaluate(async (element) => {
      const before = element.getBoundingClientRect();
      // A resize is observed in one frame, and the page may react to it at the end of the next.
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
      const { left, top, width, height } = element.getBoundingClientRect();
      const middle = { x: left + width / 2, y: top + height / 2 };
      return {
        ...middle,
        isHit: element.contains(document.elementFromPoint(middle.x, middle.y)),
        hasMoved: left !== before.left || top !== before.top,
      };
    });
    expect(hasMoved, 'the target is at rest').toBe(false);
    expect(isHit, 'the target is on screen').toBe(true);
    await target.page().touchscreen.tap(x, y);
  }).toPass({ timeout: 30_000 });
}
