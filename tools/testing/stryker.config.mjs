/**
 * Stryker configuration. tools/testing/mutation.mjs passes the tests to run and the report path
 * through environment variables.
 */
const report = process.env.MUTATION_REPORT ?? 'reports/mutation/all';

export default {
  testRunner: 'vitest',
  plugins: ['@stryker-mutator/vitest-runner'],
  vitest: { configFile: 'tools/testing/vitest-mutation.config.ts', related: false },
  coverageAnalysis: 'perTest',
  // Skip mutants in values computed at load time, because each would require rerunning all tests.
  ignoreStatic: true,
  incremental: true,
  incrementalFile: `${report}.json`,
  reporters: ['clear-text', 'html', 'progress-append-only'],
  clearTextReporter: { allowColor: false, reportTests: false, allowEmojis: false },
  htmlReporter: { fileName: `${report}.html` },
  concurrency: 2,
  // Keep this generous so a busy machine does not mistake slow mutants for infinite loops. Those
  // are caught by an iteration count.
  timeoutMS: 20_000,
  // The sandbox copy needs only sources and tests.
  ignorePatterns: [
    'dist',
    'reports',
    'docs',
    'public',
    'e2e',
    'test-results',
    'playwright-report',
    '.cache',
  ],
  disableTypeChecks: false,
  // The tests do not use the tsconfig, and TypeScript 7 cannot rewrite it for the sandbox.
  tsconfigFile: 'none',
};
