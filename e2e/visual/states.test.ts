/** Each cluster state in several window sizes, themes and languages. */
import { sampleEvery } from '#base/testing/sampling.ts';
import { expect, FULL_MOTION } from '../support/playground.ts';
import { VISUAL_VARIANTS, openState, STATES } from './cluster-states.ts';
import { test } from './fixtures.ts';

test.use(FULL_MOTION);

for (const look of VISUAL_VARIANTS) {
  test.describe(look.suffix, () => {
    test.use({
      viewport: { width: look.width, height: look.height },
      locale: look.locale,
      colorScheme: look.dark ? 'dark' : 'light',
    });
    for (const state of sampleEvery(look.suffix === 'wide' ? 6 : STATES.length, STATES)) {
      test(`draws the ${state.name} state`, async ({ page, expectVisuals }) => {
        await openState(page, state, look.view);
        for (const part of look.parts) await expect(page.locator(part).first()).toBeVisible();
        await expectVisuals(`${state.name}-${look.suffix}`, look.components);
        if (look.suffix !== 'wide') return;
        await page.getByRole('button', { name: /^Why is .*leader\?$/ }).click();
        await expect(page.locator('.why-answer[aria-busy="false"]')).toBeVisible();
        await expectVisuals(`${state.name}-explained`, ['why']);
      });
    }
  });
}
