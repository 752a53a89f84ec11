import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { defineConfig } from '@playwright/test';
import { HARNESS_PORT, HARNESS_URL } from './e2e/support/call-harness.ts';
import { COMMANDS } from './e2e/support/commands.ts';
import { PLAIN_HOST } from './e2e/support/plain-http.ts';
import {
  CHROMIUM_FLAGS,
  DETERMINISTIC_RASTER_FLAGS,
} from './src/node/bench/measure/chromium-flags.ts';

/**
 * `npm test` passes the browser that it found or downloaded. Otherwise, use the system's Chromium
 * or Playwright's own.
 */
const executablePath = [
  process.env['CHROMIUM_PATH'],
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
].find((path) => path !== undefined && existsSync(path));
/** Fontconfig file, used only on Linux. */
const FONTS = fileURLToPath(new URL('e2e/fonts.conf', import.meta.url));
/**
 * The site's port; the harness uses the next one. To test two checkouts at once, run `E2E_PORT=4273
 * npx playwright test`.
 */
const PORT = HARNESS_PORT - 1;

const SITE = {
  name: 'site',
  command: `node tools/serve-site.mjs --port ${PORT}`,
  url: `http://127.0.0.1:${PORT}/etcd-playground/`,
  timeout: 180_000,
};
const HARNESS = {
  name: 'harness',
  command: [
    `node tools/package/bundle-commands.mjs ${COMMANDS} etcd-playground chaos/seed-worker check-raft/sandbox-worker`,
    'vite build --config e2e/harness/vite.config.ts',
    `node tools/serve-site.mjs --dir node_modules/.cache/harness --base / --port ${HARNESS_PORT}`,
  ].join(' && '),
  url: HARNESS_URL,
  timeout: 180_000,
};

/**
 * Browser tests run against the built site, served under a subpath as on GitHub Pages. This file is
 * at the root because Playwright finds it only there. So is `.oxlintrc.json`, whose rules can match
 * only folders below it.
 */
export default defineConfig({
  testDir: 'e2e',
  // These have their own config.
  testIgnore: ['engines/**', '.[_#]*'],
  outputDir: 'test-results',
  snapshotPathTemplate: 'e2e/visual/baselines/{arg}{ext}',
  fullyParallel: true,
  forbidOnly: process.env['CI'] !== undefined,
  retries: 0,
  // Tests spend much of their time waiting for the cluster. More workers than this add work,
  // because a waiting page keeps simulating.
  workers: '150%',
  // Only catches hangs. Each wait has its own timeout, and a busy machine takes many times longer
  // overall.
  timeout: 180_000,
  expect: {
    // Also only catches hangs. On a busy machine, a page can take ten seconds just to start.
    timeout: 30_000,
  },
  use: {
    baseURL: `http://127.0.0.1:${PORT}/etcd-playground/`,
    viewport: { width: 1440, height: 900 },
    locale: 'en-US',
    colorScheme: 'light',
    // Rendering 60 frames per second without a GPU costs half a core per page. Animation and
    // screenshot tests opt in with `FULL_MOTION`.
    contextOptions: { reducedMotion: 'reduce' },
    // Tracing takes about a tenth of the run time. Pass `--trace on` to debug a failure.
    trace: 'off',
    screenshot: 'only-on-failure',
    // Caching the site for offline use would take a quarter of each test's startup time. Offline
    // tests opt in.
    serviceWorkers: 'block',
    launchOptions: {
      ...(executablePath === undefined ? {} : { executablePath }),
      env: { ...process.env, FONTCONFIG_FILE: FONTS },
      args: [
        ...CHROMIUM_FLAGS,
        ...DETERMINISTIC_RASTER_FLAGS,
        `--host-resolver-rules=MAP ${PLAIN_HOST} 127.0.0.1`,
        // Most optimizations do not pay off in a short test. Long-running code is still optimized.
        '--js-flags=--invocation-count-for-maglev=5000 --invocation-count-for-turbofan=50000 --no-concurrent-sparkplug',
      ],
    },
  },
  projects: [{ name: 'chromium', use: { browserName: 'chromium' } }],
  webServer: process.env['E2E_SITE_ONLY'] === '1' ? SITE : [SITE, HARNESS],
});
