import { defineConfig } from '@playwright/test';

/**
 * Runs the main user journey against the built site in every engine. Each test launches its own
 * browser.
 */
export default defineConfig({
  testDir: '.',
  outputDir: '../../test-results/engines',
  forbidOnly: process.env['CI'] !== undefined,
  retries: 0,
  workers: 1,
  // This only catches hangs. Each step of the journey has its own limit.
  timeout: 15 * 60_000,
});
