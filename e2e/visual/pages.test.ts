/** The first screen of each page that shows no cluster. */
import { expect } from '../support/playground.ts';
import { test } from './fixtures.ts';

test.use({ viewport: { width: 1100, height: 640 } });

const PAGES = [
  ['course', 'course'],
  ['build-raft', 'build-raft'],
  ['examples', 'examples'],
  ['analyze', 'analyze'],
  ['docs', 'docs/reference/shortcuts'],
] as const;

for (const [name, path] of PAGES)
  test(`draws the ${name} page`, { tag: '@full' }, async ({ page, expectVisuals }) => {
    await page.goto(`?page=${path}`);
    await expect(page.getByRole('main').getByRole('heading').first()).toBeVisible();
    // The editor's language service loads last.
    if (name === 'build-raft')
      await expect(page.getByRole('button', { name: 'Format' })).toBeEnabled({ timeout: 60_000 });
    await expectVisuals(name, []);
  });
