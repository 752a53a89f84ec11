/** Changes and measures the size of the drawings on the screen. */
import type { Page } from '@playwright/test';
import type { Playground } from './playground.ts';

/** Resizes the window, and waits until the drawings have followed. */
export async function resize(playground: Playground, width: number, height: number): Promise<void> {
  await playground.page.setViewportSize({ width, height });
  for (let [before, after] = ['unknown', '']; before !== after;) {
    await playground.drawn();
    before = after;
    after = await playground.page
      .locator('.work svg, .entry-chip')
      .evaluateAll((all) => JSON.stringify(all.map((each) => each.getBoundingClientRect())));
  }
}

/** Returns the smallest font size on the screen, in pixels. */
export const smallestType = (page: Page, selector: string): Promise<number> =>
  page
    .locator(selector)
    .evaluateAll((texts: SVGTextElement[]) =>
      Math.min(
        ...texts.map(
          (text) =>
            (Number.parseFloat(getComputedStyle(text).fontSize) *
              text.getBoundingClientRect().width) /
            text.getBBox().width,
        ),
      ),
    );
