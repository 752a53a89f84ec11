/** The playground in forced colors, on paper and in small windows. */
import type { Locator } from '@playwright/test';
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

const styleOf = (element: Locator, name: string): Promise<string> =>
  element.evaluate((each, property) => getComputedStyle(each).getPropertyValue(property), name);

test('the playground stays legible in other media', FRESH_BROWSER, async ({ playground, page }) => {
  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  const tab = (name: string): Locator => page.getByRole('tab', { name });
  await playground.openCluster(7);
  await playground.pause();

  await test.step('forced colors show the selection, and the crown in either theme', async () => {
    for (const name of [/dark/i, /light/i]) await page.getByRole('button', { name }).click();
    const crown = page.locator('.cluster-view-drawing .crown');
    const onWhite = await styleOf(crown, 'fill');
    await page.emulateMedia({ forcedColors: 'active', colorScheme: 'dark' });
    await expect.soft(crown).not.toHaveCSS('fill', onWhite);
    for (const [on, off, name] of [
      [button('Put'), button('Get'), 'background-color'],
      [tab('Client'), tab('Terminal'), 'border-bottom-style'],
    ] as const)
      expect.soft(await styleOf(on, name)).not.toBe(await styleOf(off, name));
    await page.emulateMedia({ forcedColors: 'none', colorScheme: 'light' });
  });

  await test.step('the drawings shrink to the width of the paper', async () => {
    await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')));
    await page.emulateMedia({ media: 'print' });
    for (const part of ['.cluster-view-drawing', '.log-body', '.timeline-slider'])
      expect.soft((await page.locator(part).boundingBox())?.width, part).toBeLessThan(700);
    await page.emulateMedia({ media: 'screen' });
  });

  await test.step('at 200% zoom, the tabs are apart and the preset is a button', async () => {
    await page.setViewportSize({ width: 720, height: 400 });
    await expect(page.locator('.side-panel')).toHaveCount(1);
    const gaps = await page.locator('.tab-button').evaluateAll((tabs) =>
      tabs
        .map((each) => {
          const range = document.createRange();
          range.selectNodeContents(each);
          return range.getBoundingClientRect();
        })
        .map(({ left }, at, boxes) => left - (boxes[at - 1]?.right ?? 0)),
    );
    expect.soft(Math.min(...gaps)).toBeGreaterThan(7);
    expect(await styleOf(page.locator('.preset-switch > :last-child'), 'border-top-width')).toBe(
      '1px',
    );
  });
});
