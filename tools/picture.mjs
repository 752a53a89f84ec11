/**
 * `npm run picture`: captures the README screenshot (docs/picture.png) and the link preview image
 * (public/social.png). Drives the built site through its terminal to show an election, a put and a
 * leader failure. Run the build first.
 */
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { CHROMIUM_FLAGS, DETERMINISTIC_RASTER_FLAGS } from '#node/bench/measure/chromium-flags.ts';
import { ensureChromium } from './install/chromium.mjs';
import { serveSite } from './serve-site.mjs';
import { ROOT } from './setup.mjs';

const BASE = '/etcd-playground/';

/** Waits for the headline to match a pattern. */
const headline = (page, pattern) =>
  page.getByRole('banner').getByRole('status', { name: pattern }).waitFor({ timeout: 60_000 });

/** Runs a command in the terminal and waits for it to finish. */
async function type(page, line) {
  await page.getByRole('textbox', { name: 'Command line' }).fill(line);
  await page.keyboard.press('Enter');
  await page.waitForTimeout(200); // wait for the page to show the command as running
  await page
    .getByRole('button', { name: 'Interrupt' })
    .waitFor({ state: 'hidden', timeout: 60_000 });
}

/**
 * Runs an election, a few writes and a leader failure, then pauses while a write to the new leader
 * is in flight.
 */
async function play(page) {
  await headline(page, /is leader in term/);
  for (const panel of ['Log', 'Details', 'Terminal'])
    await page.getByRole('button', { name: panel, exact: true }).click();
  await type(page, 'play new --nodes 3 --seed 7');
  await headline(page, /is leader in term 2/);
  await type(page, 'etcdctl put a 1');
  await type(page, 'etcdctl --endpoints=127.0.0.1:2479 put b 2');
  await type(page, 'play kill leader');
  await headline(page, /is leader in term 3/);
  await type(page, 'play run 300ms');
  await page.getByLabel('Speed').selectOption({ label: '1/200×' });
  await page.getByRole('textbox', { name: 'Command line' }).fill('etcdctl put a 3');
  await page.keyboard.press('Enter');
  await page.getByText(/appended entry \d+ to its log: put a 3/).waitFor({ timeout: 60_000 });
  await page.waitForTimeout(500);
  await page
    .getByRole('region', { name: 'Time' })
    .getByRole('button', { name: 'Pause', exact: true })
    .click();
  await page.mouse.move(0, 0);
}

if (!existsSync(join(ROOT, 'dist', 'index.html'))) {
  console.error('dist has no built site; run npm run build first');
  process.exit(1);
}
const executablePath = await ensureChromium();
const server = await serveSite({ dir: join(ROOT, 'dist'), base: BASE, port: 0 });
const browser = await chromium.launch({
  executablePath,
  // Use the same fonts as the browser tests, which include Chinese.
  env: { ...process.env, FONTCONFIG_FILE: join(ROOT, 'e2e', 'fonts.conf') },
  args: [...CHROMIUM_FLAGS, ...DETERMINISTIC_RASTER_FLAGS],
});
try {
  const page = await browser.newPage({
    viewport: { width: 1440, height: 900 },
    deviceScaleFactor: 1,
    locale: 'en-US',
    colorScheme: 'light',
  });
  await page.goto(`http://127.0.0.1:${server.address().port}${BASE}`);
  await play(page);
  mkdirSync(join(ROOT, 'docs'), { recursive: true });
  await page.screenshot({ path: join(ROOT, 'docs', 'picture.png') });
  console.log('docs/picture.png');
  // Previews are displayed small, so show only the cluster view and timeline.
  await page.setViewportSize({ width: 1200, height: 630 });
  for (const panel of ['Details', 'Terminal', 'Log'])
    await page.getByRole('button', { name: panel, exact: true }).click();
  await page.mouse.move(0, 0);
  await page.waitForTimeout(500); // wait for the cluster view to resize
  await page.screenshot({ path: join(ROOT, 'public', 'social.png') });
  console.log('public/social.png');
} finally {
  await browser.close();
  server.close();
  server.closeAllConnections();
}
