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

/** A stored file begins with its name. */
const HEADER_BYTES = 512;

/** The same, as if version 7 of the engine had played it: what it stored, and a replay that comes to another trace. */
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

/** What a visitor of the first release comes back to. */
async function expectEverything(playground: Playground): Promise<void> {
  const { page } = playground;
  await expect(page.getByText('You are back where you were, at 460.105 s.')).toBeVisible({
    timeout: 60_000,
  });
  expect(await playground.seconds()).toBe(460.105);
  await expect(playground.member('etcd-4')).toHaveAccessibleName(/learner/);
  await expect(page.getByRole('button', { name: /^2 branches · 1 bookmark/ })).toBeVisible();
  await page.getByLabel('Pace').selectOption('fastest');
  await playground.resume();
  await playground.openPanel('Terminal');
  await page.getByRole('button', { name: 'New terminal' }).click(); // in the first the watch of then goes on
  await playground.type('etcdctl --user root:secret get key/7 --print-value-only');
  await expect(playground.output).toContainText(/print-value-only\s*changed/, { timeout: 20_000 });
}

test.describe('what the first released page stored', FRESH_BROWSER, () => {
  test('opens whole', async ({ playground, page }) => {
    await leavePlayground(page);
    await writeStorage(page, unpack(released('everything.storage')));
    await page.goto('./');
    await expectEverything(playground);
  });

  test('opens whole where another version of the engine played it, and one line says so', async ({
    playground,
    page,
  }) => {
    await leavePlayground(page);
    await writeStorage(page, asOlder(unpack(released('everything.storage'))));
    await page.goto('./');
    await expect(
      page
        .getByRole('status')
        .filter({ hasText: 'An earlier version of this page started the run' }),
    ).toBeVisible({
      timeout: 60_000,
    });
    await expectEverything(playground);
    await expect(page.getByText('this one would play it differently')).toBeVisible({
      timeout: 120_000,
    });
  });
});

test('links of the first released page open at their instant, standing, and running inside another page', async ({
  playground,
  page,
}) => {
  const { stands, runs } = JSON.parse(released('everything.links.json').toString()) as Record<
    'stands' | 'runs',
    string
  >; // as it was recorded
  test.slow(); // each is played from its beginning: 460 virtual seconds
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
