/** Checks the page while its fonts or its run are still on their way. */
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { pausedLink } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

const linkAt = (micros: number): string =>
  `./#${pausedLink(newRunSpec(7, defaultRunOptions()), micros, {})}`;

test(
  'a link says that it is opening until its moment is shown',
  FRESH_BROWSER,
  async ({ page }) => {
    await page.addInitScript(() =>
      new MutationObserver(() => {
        const text = document.querySelector('.past-notice strong')?.textContent;
        if (text !== undefined) document.documentElement.dataset['firstNotice'] ??= text;
      }).observe(document, { subtree: true, childList: true }),
    );
    await page.goto(linkAt(20_000_000));
    await expect(page.getByText('End of the recording')).toBeVisible();
    await expect(page.locator('html')).toHaveAttribute('data-first-notice', 'Opening the run…');
  },
);

test('a select looks the same if the fonts arrive late', FRESH_BROWSER, async ({ page }) => {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route('**/*.woff2', (route) => released.then(() => route.continue()));
  await page.goto(linkAt(2_000_000), { waitUntil: 'commit' });
  await expect(page.getByText('End of the recording')).toBeVisible();
  release();
  const select = page.getByRole('combobox', { name: 'Member' });
  const late = await select.screenshot();
  await select.evaluate((element) => element.replaceWith(element.cloneNode(true)));
  expect(late.equals(await select.screenshot())).toBe(true);
});
