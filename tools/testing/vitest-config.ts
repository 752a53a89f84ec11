import type { TestUserConfig } from 'vitest/config';
import { SLOW_TESTS } from './slow-tests.ts';

const TESTS = ['src/**/*.test.ts', 'src/**/*.test.tsx', 'tools/**/*.test.ts'];
/** Tests that talk to real programs over real sockets or pipes, in wall-clock time. */
const SOCKET_TESTS = [
  'src/node/server/**/*.test.ts',
  'src/node/{api,cli/playground,cli/diagnose/procedures,differential}/*.test.ts',
  'src/node/conformance/**/ports*.test.ts',
  'src/node/cli/check-raft/starters.test.ts',
];
/** macOS and Emacs leave files whose names are a test's name after `._` or `.#`. */
const HIDDEN_FILES = '**/.[_#]*';
const SKIPPED_TESTS = process.env['SKIP_SLOW_TESTS'] === '1' ? SLOW_TESTS : [];
const LOADER = new URL('unit-loader.mjs', import.meta.url).href;

/**
 * Node loads the source and Vitest loads only the tests. Vitest turns every use of an import into a
 * getter call, which makes the engine 20% slower.
 */
const PROJECT_DEFAULTS = {
  execArgv: [
    '--import',
    LOADER,
    // Simulations allocate quickly, and the other cores are too busy to help collect the garbage.
    '--min-semi-space-size=64',
    '--max-semi-space-size=64',
    '--single-threaded-gc',
  ],
  server: { deps: { external: [/\/src\/.*(?<!\.test)\.ts$/] } },
  // Engine modules are stateless, and reloading them would take longer than most test files do.
  isolate: false,
};

/** The tests that run in Node. Browser tests are in `e2e` and run under Playwright. */
export const unitTestConfig: TestUserConfig = {
  environment: 'node',
  setupFiles: ['tools/testing/property-seed.ts'],
  maxWorkers: '100%',
  projects: [
    {
      extends: true,
      test: {
        name: 'unit',
        include: TESTS,
        exclude: [...SOCKET_TESTS, ...SKIPPED_TESTS, HIDDEN_FILES],
        ...PROJECT_DEFAULTS,
      },
    },
    {
      extends: true,
      test: {
        name: 'sockets',
        include: SOCKET_TESTS,
        exclude: [HIDDEN_FILES],
        ...PROJECT_DEFAULTS,
      },
    },
  ],
  // These limits only catch hangs, even on a heavily loaded machine. No test measures its own time.
  testTimeout: 600_000,
  hookTimeout: 600_000,
};
