/** The frames between two layouts. The tests set the page's clock, so no frame is missed. */
import type { Page } from '@playwright/test';
import { GLIDE_MILLIS } from '#protocol/frame.ts';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { sampleFrame } from '../support/glide-frames.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';
import { expect, FULL_MOTION, test } from '../support/playground.ts';

test.use(FULL_MOTION);

const SHARES = [0, 0.15, 0.3, 0.45, 0.6, 0.75, 0.9, 1];

/** Opens a paused run whose leader shows the tally of a put. */
async function open(page: Page, nodes: number): Promise<void> {
  const spec = newRunSpec(7, { ...defaultRunOptions(), nodes });
  const commands = [etcdctlAt(2_900_000, 'put', 'fruit', 'fig')];
  await page.goto(`./#${pausedLink({ ...spec, commands }, 3_000_000, {})}`);
  await expect(page.locator('.timeline-slider[aria-valuetext^="3.000"]')).toBeVisible({
    timeout: 60_000,
  });
  await expect(page.locator('.cluster-drawing .tally')).toBeVisible();
}

// The next test may reuse this page.
test.afterEach(({ page }) => page.evaluate(() => Reflect.deleteProperty(performance, 'now')));

for (const [device, size] of [
  ['laptop', { width: 1366, height: 768 }],
  ['phone', { width: 390, height: 664 }],
] as const)
  for (const nodes of [3, 5, 9])
    test(`the drawing of ${nodes} members holds together on a ${device}`, async ({
      playground: { page },
    }) => {
      await page.setViewportSize(size);
      await open(page, nodes);
      let start = (await page.evaluate(() => performance.now())) + GLIDE_MILLIS;
      await sampleFrame(page, { atMillis: start });
      const expectGlide = async (sides: number): Promise<void> => {
        await expect(page.locator('.side-region')).toHaveCount(sides);
        // The view may change its height in the same frame.
        await sampleFrame(page, { atMillis: start });
        const frames = [];
        for (const share of SHARES)
          frames.push(await sampleFrame(page, { atMillis: start + share * GLIDE_MILLIS }));
        expect(frames.map(({ defects }) => defects)).toEqual(SHARES.map(() => []));
        expect(new Set(frames.map(({ places }) => places)).size).toBe(SHARES.length);
        const settled = frames.at(-1)?.offsets.map((offset) => expect.closeTo(offset, 0));
        for (const { offsets } of frames) expect(offsets).toEqual(settled);
        start += GLIDE_MILLIS;
      };
      await page.getByRole('button', { name: /^Partition/ }).click();
      await page.getByRole('menuitem', { name: /^Isolate the leader/ }).click();
      await expectGlide(2);
      await page.getByRole('button', { name: /^Repair/ }).click();
      await expectGlide(0);
      // This is what a bar that appears above or below the view does.
      expect((await sampleFrame(page, { shrinkBy: 40 })).defects).toEqual([]);
    });
