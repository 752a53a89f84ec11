/** Tests that compare two tabs rely on this, whichever test opened the shared context. */
import { expect, FULL_MOTION, test } from '../support/playground.ts';

// No other test has this locale, so this one opens a context.
test.use({
  ...FULL_MOTION,
  locale: 'en-IE',
  viewport: { width: 1366, height: 650 },
  colorScheme: 'dark',
});

test('a second tab has the default settings', async ({ context }) => {
  const tab = await context.newPage();
  const query = '(prefers-color-scheme: light) and (prefers-reduced-motion)';
  const seen = await tab.evaluate(
    (each) => [innerWidth, innerHeight, matchMedia(each).matches],
    query,
  );
  expect(seen).toEqual([1440, 900, true]);
});
