import { readFileSync } from 'node:fs';
import { unpack, type StoredFiles } from '#runtime/testing/packed-files.ts';
import { concatBytes, fromUtf8 } from '#base/bytes.ts';
import { decodeRunSpec, encodeRunSpec, seal, unseal } from '../support/engine.ts';
import { expect, test, type Playground } from '../support/playground.ts';
import { FRESH_BROWSER, LOADS_PAGE } from '../support/shared-tab.ts';
import { leavePlayground, writeStorage } from '../released/storage.ts';

test.use(LOADS_PAGE);

const released = (file: string): Buffer =>
  readFileSync(new URL(`../released/version-1/${file}`, import.meta.url));

/** Each stored file starts with a header containing its name. */
const HEADER_BYTES = 512;

/**
 * Rewrites the stored run as if engine version 7 had recorded it, so that replaying it yields a
 * different trace.
 */
function asOlder(files: StoredFiles): StoredFiles {
  return new Map(
    [...files].map(([path, bytes]) => {
      const header = bytes.subarray(0, HEADER_BYTES);
      if (!path.includes('/run/') || !fromUtf8(header.subarray(0, 32)).includes('spec'))
        return [path, bytes];
      const read = decodeRunSpec(unseal(bytes.subarray(HEADER_BYTES), path));
      if (read.type === 'error') throw new Error(read.message);
      return [
        path,
        new Uint8Array(concatBytes([header, seal(encodeRunSpec({ ...read.spec, engine: '7' }))])),
      ];
    }),
  );
}

/** Asserts that a session from the first release is fully restored. */
async function expectEverything(playground: Playground): Promise<void> {
  const { page } = playground;
  await expect(page.getByText('Your run was restored at 460.105 s.')).toBeVisible({
    timeout: 60_000,
  });
  expect(await playground.seconds()).toBe(460.105);
  await expect(playground.member('etcd-4')).toHaveAccessibleName(/learner/);
  await expect(page.getByRole('button', { name: /^2 branches · 1 bookmark/ })).toBeVisible();
  await page.getByLabel('Speed').selectOption('fastest');
  await playground.resume();
  await playground.openPanel('Terminal');
  // The first terminal is still running the recorded watch.
  await page.getByRole('button', { name: 'New terminal' }).click();
  await playground.type('etcdctl --user root:secret get key/7 --print-value-only');
  await expect(playground.output).toContainText(/print-value-only\s*changed/);
}

test.describe('a session stored by the first release', FRESH_BROWSER, () => {
  test('is fully restored @ci', async ({ playground, page }) => {
    await leavePlayground(page);
    await writeStorage(page, unpack(released('everything.storage')));
    await page.goto('./');
    await expectEverything(playground);
  });

  test('is restored with a notice when a different engine version recorded it @ci', async ({
    playground,
    page,
  }) => {
    await leavePlayground(page);
    await writeStorage(page, asOlder(unpack(released('everything.storage'))));
    await page.goto('./');
    await expect(
      page.getByRole('status').filter({ hasText: 'This run was created by an earlier version' }),
    ).toBeVisible({
      timeout: 60_000,
    });
    await expectEverything(playground);
    // At maximum speed, the run would compete with the replay that checks it.
    await playground.pause();
    await expect(page.getByText('this version cannot reproduce that part')).toBeVisible({
      timeout: 120_000,
    });
  });
});

test('links from the first release open at their shared time, either paused or running in an embed @ci', async ({
  playground,
  page,
}) => {
  const { stands, runs } = JSON.parse(released('everything.links.json').toString()) as Record<
    'stands' | 'runs',
    string
  >; // Shape written by record.ts.
  test.slow(); // Each link replays 460 virtual seconds from the start.
  for (const [address, isPaused] of [
    [`./#${stands}`, true],
    [`./?embed#${runs}`, false],
  ] as const) {
    await page.goto('about:blank');
    await page.goto(address);
    await expect(playground.member('etcd-4')).toBeVisible({ timeout: 240_000 });
    await expect
      .poll(() => playground.seconds(), { timeout: 240_000 })
      .toBeGreaterThanOrEqual(460.105);
    await expect(
      page
        .getByRole('region', { name: 'Time' })
        .getByRole('button', { name: isPaused ? 'Run' : 'Pause', exact: true }),
    ).toBeVisible();
    if (isPaused) expect(await playground.seconds()).toBe(460.105);
    else await expect.poll(() => playground.seconds()).toBeGreaterThan(460.105);
  }
});
