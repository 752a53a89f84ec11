/** Tests for the visual comparison on platforms other than the baselines'. */
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, FULL_MOTION } from '../support/playground.ts';
import { CALM, openState } from './cluster-states.ts';
import { containerSizes, pinningStyles, setStyles } from './containers.ts';
import { isUpdating, test } from './fixtures.ts';
import { adoptPlatform, chooseComparison, type Platform } from './platform.ts';

const LINUX: Platform = {
  os: 'linux-debian-12',
  arch: 'x64',
  browser: 'chromium-headless-shell',
  browserMajor: 140,
};

test('compares strictly only if every part of the platform matches', async () => {
  const root = test.info().outputPath();
  const { folder } = await adoptPlatform(root, LINUX);
  expect(chooseComparison(root, LINUX, false)).toEqual({ folder, notice: undefined });
  expect(chooseComparison(root, LINUX, true)).toEqual({
    folder,
    notice: expect.stringContaining('VISUAL_LOOSE'),
  });
  for (const change of [
    { os: 'darwin' },
    { arch: 'arm64' },
    { browser: 'msedge' },
    { browserMajor: 141 },
  ])
    expect(chooseComparison(root, { ...LINUX, ...change }, false)).toEqual({
      folder,
      notice: expect.stringContaining(folder),
    });
});

test('an update deletes the screenshots of other platforms, and keeps its own', async () => {
  const root = test.info().outputPath();
  const screenshots = join(root, 'screenshots');
  const { folder } = await adoptPlatform(root, LINUX);
  mkdirSync(join(screenshots, folder, 'calm'));
  writeFileSync(join(screenshots, folder, 'calm', 'page.png'), '');
  await adoptPlatform(root, LINUX);
  expect(readdirSync(join(screenshots, folder, 'calm'))).toEqual(['page.png']);

  const mac = { ...LINUX, os: 'darwin' };
  const adopted = await adoptPlatform(root, mac);
  expect(readdirSync(screenshots, { recursive: true })).toEqual([adopted.folder]);
  expect(chooseComparison(root, mac, false).notice).toBeUndefined();
});

test('pins a container to its recorded size only if it is close to that size', () => {
  expect(pinningStyles('.history width: 300\n', '.history width: 285\n')).toContain(
    'max-width: 300px',
  );
  expect(pinningStyles('.history width: 300\n', '.history width: 200\n')).toBe('');
});

test.describe('with loose comparison', { tag: '@full' }, () => {
  test.use({ ...FULL_MOTION, forceLoose: true });

  test('passes with other fonts and slightly different sizes, and adds a notice', async ({
    page,
    expectVisuals,
  }) => {
    test.skip(isUpdating(), 'Another test is recording the baselines that this one reads.');
    await openState(page, CALM, { stage: 'ring', panels: 'why.log' });
    await expect(page.locator('.log-card')).toBeVisible();
    const before = await containerSizes(page);
    await setStyles(
      page,
      1,
      `:root { --sans: sans-serif; --mono: monospace; }
       .column:not(.side) { padding-right: 11px; }
       .transport { padding-right: 5px; }
       .log-card { padding-bottom: 11px; }`,
    );
    expect(await containerSizes(page)).not.toBe(before);
    await expectVisuals('calm-wide', ['cluster', 'log', 'timeline', 'why']);
    // This notice is about the test, not about the machine, so keep it from the test runner.
    expect(test.info().annotations.splice(0)).toEqual([
      { type: 'notice', description: expect.stringContaining('loosely') },
    ]);
  });
});
