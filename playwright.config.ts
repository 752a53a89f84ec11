import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { defineConfig } from '@playwright/test';
import { HARNESS_PORT, HARNESS_URL } from './e2e/support/ask-harness.ts';
import { COMMANDS } from './e2e/support/commands.ts';
import { CHROMIUM_FLAGS, SAME_PICTURES } from './src/node/bench/measure/chromium-flags.ts';

/** `npm test` names the browser that it found or fetched; alone, Playwright takes the system's Chromium or its own. */
const executablePath = [
  process.env['CHROMIUM_PATH'],
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
].find((path) => path !== undefined && existsSync(path));
/** What Linux asks for fonts; elsewhere nobody reads it. */
const FONTS = fileURLToPath(new URL('e2e/fonts.conf', import.meta.url));
/**
 * The site's port, and the harness's is the next: two checkouts can test side by side with
 * `E2E_PORT=4273 npx playwright test`.
 */
const PORT = HARNESS_PORT - 1;

/** Browser tests run against the built site, served under a sub-path as GitHub Pages does. */
export default defineConfig({
  testDir: 'e2e',
  // They have a configuration of their own.
  testIgnore: 'engines/**',
  outputDir: 'test-results',
  snapshotPathTemplate: 'e2e/visual/baselines/{arg}{ext}',
  fullyParallel: true,
  forbidOnly: process.env['CI'] !== undefined,
  retries: 0,
  // Tests wait for their clusters much of the time. Yet more at once make more work: a waiting page plays on.
  workers: '150%',
  // Against what hangs: each thing that a test waits for has its own limit, and a busy machine takes many times as long
  // for their sum.
  timeout: 180_000,
  expect: {
    // Against what hangs, too: on a busy machine a page alone may take ten seconds to start.
    timeout: 30_000,
  },
  use: {
    baseURL: `http://127.0.0.1:${PORT}/etcd-playground/`,
    viewport: { width: 1440, height: 900 },
    locale: 'en-US',
    colorScheme: 'light',
    // Sixty pictures a second without a graphics card take half a processor for each page. Tests of what moves or is
    // pictured ask for `FULL_MOTION`.
    contextOptions: { reducedMotion: 'reduce' },
    // A tenth of the time goes into traces: `--trace on` writes them for who looks into a failure.
    trace: 'off',
    screenshot: 'only-on-failure',
    // Each test would keep the whole site for use without a network, a quarter of what its start takes. Tests of that
    // allow it.
    serviceWorkers: 'block',
    launchOptions: {
      ...(executablePath === undefined ? {} : { executablePath }),
      env: { ...process.env, FONTCONFIG_FILE: FONTS },
      args: [
        ...CHROMIUM_FLAGS,
        ...SAME_PICTURES,
        // A test ends before most of what would be optimized pays for it; what runs long is still optimized.
        '--js-flags=--invocation-count-for-maglev=5000 --invocation-count-for-turbofan=50000 --no-concurrent-sparkplug',
      ],
    },
  },
  projects: [{ name: 'chromium', use: { browserName: 'chromium' } }],
  webServer: [
    {
      name: 'site',
      command: `node tools/package/bundle-commands.mjs ${COMMANDS} etcd-playground scenario chaos chaos/seed-worker && node tools/serve-site.mjs --port ${PORT}`,
      url: `http://127.0.0.1:${PORT}/etcd-playground/`,
      timeout: 180_000,
    },
    {
      name: 'harness',
      command: `vite build --config e2e/harness/vite.config.ts && node tools/serve-site.mjs --dir node_modules/.cache/harness --base / --port ${HARNESS_PORT}`,
      url: HARNESS_URL,
      timeout: 180_000,
    },
  ],
});
