import { defineConfig } from '@playwright/test';
import base from '../../playwright.config.ts';

const PORT = Number(process.env['E2E_PORT'] ?? 4173);

/**
 * Records the data that a released site stores. Run `SITE=path/to/its/dist npx playwright test
 * --config e2e/released` (see the README in this folder).
 */
export default defineConfig({
  ...base,
  testDir: '.',
  testMatch: 'record.ts',
  outputDir: '../../test-results',
  workers: 1,
  use: { ...base.use, actionTimeout: 15_000 },
  webServer: {
    name: 'site',
    command: `node ../../tools/serve-site.mjs --port ${PORT} --dir "${process.env['SITE'] ?? 'dist'}"`,
    url: `http://127.0.0.1:${PORT}/etcd-playground/`,
    reuseExistingServer: false,
  },
});
