/**
 * Records sessions from a released site as fixtures for backward compatibility tests. Not part of
 * the test suite; see the README in this folder.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test, type Playground } from '../support/playground.ts';
import { pack } from '#runtime/testing/packed-files.ts';
import { leavePlayground, readStorage } from './storage.ts';

const FOLDER = join(dirname(fileURLToPath(import.meta.url)), process.env['VERSION'] ?? 'new');

test.use({ serviceWorkers: 'block' }); // Lets the test's route serve the blank page.

/** Runs commands in the terminal, waiting for each to finish. */
async function run(playground: Playground, ...lines: readonly string[]): Promise<void> {
  for (const line of lines) {
    await playground.type(line);
    await expect(
      playground.terminal.getByRole('button', { name: 'Interrupt', exact: true }),
    ).toBeHidden({ timeout: 60_000 });
  }
}

/** Starts a new cluster from a command, at maximum speed. */
async function startCluster(playground: Playground, line: string): Promise<void> {
  await playground.open();
  await playground.page.getByLabel('Speed').selectOption('fastest');
  await playground.begin(async () => playground.type(line));
}

/** Leaves the page, saves its storage as a fixture, and logs the time that it showed. */
async function saveStorageFixture(playground: Playground, name: string): Promise<void> {
  const seconds = await playground.seconds();
  await leavePlayground(playground.page);
  // The previous page's workers may hold the files open briefly.
  await playground.page.waitForTimeout(3000);
  const files = await readStorage(playground.page);
  mkdirSync(FOLDER, { recursive: true });
  const packed = pack(files);
  writeFileSync(join(FOLDER, `${name}.storage`), packed);
  const size = [...files.values()].reduce((sum, bytes) => sum + bytes.length, 0);
  console.log(
    `${name}: ${String(files.size)} files, ${String(size)} bytes, ${String(packed.length)} packed, at ${String(seconds)} s`,
  );
}

/** Saves the paused run's shared links and exported file as fixtures. */
async function saveShareFixtures(playground: Playground, name: string): Promise<void> {
  const { page } = playground;
  await page.getByRole('button', { name: 'Share' }).click();
  const dialog = page.getByRole('dialog');
  const link = dialog.getByRole('textbox', { name: 'Link', exact: true });
  await expect(link).toHaveValue(/#run=/);
  const fragment = async (): Promise<string> => (await link.inputValue()).replace(/^[^#]*#/, '');
  const stands = await fragment();
  await dialog.getByRole('radio').nth(1).check();
  await expect(link).toHaveValue(/view\.time=runs/);
  const runs = await fragment();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    dialog.getByRole('button', { name: 'Save run' }).click(),
  ]);
  writeFileSync(join(FOLDER, `${name}.run.json`), await readFile(await download.path()));
  writeFileSync(
    join(FOLDER, `${name}.links.json`),
    `${JSON.stringify({ stands, runs }, undefined, 2)}\n`,
  );
  await page.keyboard.press('Escape');
}

const ROOT = '--user root:secret';

test('records a cluster that uses many features', async ({ playground, page }) => {
  await startCluster(playground, 'play new --nodes 3 --seed 42');
  await run(
    playground,
    'for i in $(seq 1 30); do etcdctl put key/$i value-$i; done',
    'etcdctl put key/7 changed; etcdctl del key/8; etcdctl compact 10',
    'L=$(etcdctl lease grant 3600 | cut -d" " -f2); etcdctl put session here --lease=$L; echo $L > lease.txt',
    'play run 6s',
    'etcdctl member add etcd-4 --learner --peer-urls=http://10.0.0.4:2380',
    'play start etcd-4; play run 1s',
    'etcdctl user add root:secret; etcdctl user add ann:pass; etcdctl role add reader',
    'etcdctl role grant-permission reader read key/ --prefix; etcdctl user grant-role ann reader; etcdctl user grant-role root root',
    'etcdctl auth enable',
    `etcdctl ${ROOT} put after auth`,
  );
  await playground.pause();
  await page.keyboard.press('b');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'Bookmark 1: go to this bookmark' })).toBeVisible();
  await playground.resume();
  await run(playground, `etcdctl ${ROOT} put undone yes`);
  await playground.pause();
  await page.keyboard.press('Control+z');
  await expect(page.getByRole('button', { name: /^2 branches/ })).toBeVisible();
  await playground.resume();
  await run(playground, `etcdctl ${ROOT} put branch two`, 'play run 2s');
  await playground.type(`etcdctl ${ROOT} watch key/ --prefix`);
  await playground.setSpeed('1×');
  await page.waitForTimeout(500);
  await playground.pause();
  mkdirSync(FOLDER, { recursive: true });
  await saveShareFixtures(playground, 'everything');
  await saveStorageFixture(playground, 'everything');
});

test('records a run in the middle of a loop at maximum speed', async ({ playground }) => {
  await startCluster(playground, 'play new --nodes 5 --seed 5');
  await playground.type('for i in $(seq 1 5000); do etcdctl put loop/$i v; done');
  await expect
    .poll(async () => ((await playground.output.textContent()) ?? '').match(/OK/g)?.length ?? 0, {
      timeout: 90_000,
    })
    .toBeGreaterThan(40);
  await saveStorageFixture(playground, 'loop');
});

test('records a run rewound to an earlier time, with commands still ahead', async ({
  playground,
  page,
}) => {
  await startCluster(playground, 'play new --nodes 3 --seed 8');
  await run(
    playground,
    'etcdctl put first 1',
    'play run 3s',
    'etcdctl put second 2',
    'play run 3s',
  );
  await playground.pause();
  await playground.setSpeed('1×');
  await playground.timeline.focus();
  await page.keyboard.press('Home');
  await expect.poll(() => playground.seconds(), { timeout: 60_000 }).toBe(0);
  await page.keyboard.press('PageUp');
  await expect.poll(() => playground.seconds(), { timeout: 60_000 }).toBe(1);
  await page.keyboard.press('PageUp');
  await expect.poll(() => playground.seconds(), { timeout: 60_000 }).toBe(2);
  await playground.resume();
  await expect.poll(() => playground.seconds(), { timeout: 60_000 }).toBeGreaterThan(2.2);
  await playground.pause();
  await saveStorageFixture(playground, 'past');
});

test('records a partitioned cluster with a member down and a slow disk', async ({ playground }) => {
  await startCluster(playground, 'play new --nodes 5 --seed 3');
  await run(
    playground,
    'etcdctl put before 1',
    'play partition etcd-1,etcd-2 / etcd-3,etcd-4,etcd-5',
    'play run 4s',
    'play kill etcd-5 --power-loss; play disk etcd-4 --latency 20ms; play clock etcd-3 --rate 1.2',
    'play run 1s',
  );
  await playground.pause();
  await saveStorageFixture(playground, 'divided');
});
