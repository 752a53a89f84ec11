/**
 * `npm run picture`: exports the README animation (docs/picture.gif) and captures the link preview
 * image (public/social.png) and the labeled screenshot (docs/page-parts.png) by clicking through
 * the built site. Run the build first.
 */
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, expect as baseExpect } from '@playwright/test';
import { CHROMIUM_FLAGS, DETERMINISTIC_RASTER_FLAGS } from '#node/bench/measure/chromium-flags.ts';
import { ENGINE } from '../e2e/support/engine-exports.ts';
import { ensureChromium } from './install/chromium.mjs';
import { serveSite } from './serve-site.mjs';
import { ROOT } from './setup.mjs';

const BASE = '/etcd-playground/';
const SEED = 7;
const SCRIPT = 'tools/picture.play';
const ANIMATION = 'docs/picture.gif';
const ANIMATION_BYTES_MAX = 1_500_000;
const PREVIEW = 'public/social.png';
const LABELED = 'docs/page-parts.png';
const PARTS = {
  Headline: '.headline',
  Figure: 'g:has(> .client-mark)',
  Caption: '.what-happened',
  Timeline: '.timeline-slider',
};

const expect = baseExpect.configure({ timeout: 60_000 });
const button = (scope, name) => scope.getByRole('button', { name, exact: true });
const requestForm = (page) => page.getByRole('form', { name: 'Request' });

/** Waits for the headline to match a pattern, and returns the match. */
async function headline(page, pattern) {
  const status = page.getByRole('status', { name: pattern });
  await expect(status).toBeVisible();
  return pattern.exec(await status.getAttribute('aria-label'));
}

/** Waits until the log shows that a number of members have committed an entry. */
const committed = (page, index, members) =>
  expect(page.getByRole('cell', { name: new RegExp(`^index ${index},.*, committed`) })).toHaveCount(
    members,
  );

/** Opens a seeded cluster and waits until it serves requests. Returns its commit index. */
async function openCluster(page, site) {
  const options = ENGINE.defaultRunOptions();
  await page.goto(`${site}#${ENGINE.runToFragment(ENGINE.newRunSpec(SEED, options))}`);
  // Each member is added and then published. The first term and the cluster version add two more.
  const index = 2 * options.nodes + 2;
  await headline(page, new RegExp(`Commit index: ${index}\\.`));
  return index;
}

/** Opens the animation's script as an example, and saves it with the Export dialog. */
async function exportAnimation(page, site) {
  await openCluster(page, site);
  await button(page, 'Share').click();
  await page.locator('input[type=file]').setInputFiles(join(ROOT, SCRIPT));
  await expect(page.getByRole('region', { name: 'Lesson', exact: true })).toBeVisible();
  await page.keyboard.press('x');
  await button(page, 'GIF').click();
  const [download] = await Promise.all([
    page.waitForEvent('download', { timeout: 600_000 }),
    button(page, 'Download').click(),
  ]);
  await download.saveAs(join(ROOT, ANIMATION));
}

/** Shows a cluster that has stored a key and replaced its leader. */
async function capturePreview(page, site) {
  const index = await openCluster(page, site);
  await button(page, 'Dismiss the introduction').click();
  await button(requestForm(page), 'Send').click();
  await committed(page, index + 1, 3);
  await button(page, 'Kill the leader').click();
  await committed(page, index + 2, 2);
  await page.mouse.move(0, 0);
  await page.screenshot({ path: join(ROOT, PREVIEW) });
}

/** Outlines and names the parts that have no title on the page. */
async function captureLabeled(page) {
  await button(page, 'Pause').click();
  for (const [name, selector] of Object.entries(PARTS))
    await page.locator(selector).evaluate((part, text) => {
      const { x, y, width, height } = part.getBoundingClientRect();
      const { ownerDocument } = part;
      const outline = ownerDocument.body.appendChild(ownerDocument.createElement('div'));
      outline.style.cssText = `position: fixed; z-index: 999; left: ${x}px; top: ${y}px;
        width: ${width}px; height: ${height}px; outline: 2px solid purple; outline-offset: 2px`;
      const label = outline.appendChild(ownerDocument.createElement('b'));
      label.style.cssText = `position: absolute; right: -4px; bottom: 100%; padding: 0 6px;
        color: white; background: purple`;
      label.textContent = text;
    }, name);
  await page.screenshot({ path: join(ROOT, LABELED) });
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
const site = `http://127.0.0.1:${server.address().port}${BASE}`;
const newPage = (width, height) =>
  browser.newPage({
    viewport: { width, height },
    locale: 'en-US',
    colorScheme: 'light',
    serviceWorkers: 'block',
  });
try {
  const page = await newPage(1280, 720);
  await exportAnimation(page, site);
  await page.close();
  const bytes = statSync(join(ROOT, ANIMATION)).size;
  console.log(`${ANIMATION} (${Math.round(bytes / 1000)} kB)`);
  if (bytes > ANIMATION_BYTES_MAX) {
    console.error(`${ANIMATION} is larger than ${ANIMATION_BYTES_MAX / 1000} kB`);
    process.exitCode = 1;
  }
  const still = await newPage(1200, 630);
  await capturePreview(still, site);
  await captureLabeled(still);
  console.log(`${PREVIEW}\n${LABELED}`);
} finally {
  await browser.close();
  server.close();
  server.closeAllConnections();
}
