import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';
import { asciiScripts } from './tools/vite/ascii.ts';
import { contentSecurityPolicy } from './tools/vite/csp.ts';
import { earlyEngine } from './tools/vite/early.ts';
import { socialPicture } from './tools/vite/social.ts';
import { offline } from './tools/vite/offline.ts';
import { REAL_PAGE, realPage } from './tools/vite/real-page.ts';
import { LongestFirst } from './tools/testing/test-order.ts';

const TESTS = ['src/**/*.test.ts', 'src/**/*.test.tsx', 'tools/**/*.test.ts'];
/** They talk to real programs over real sockets, by the clock on the wall: `npm test` gives them priority. */
const SOCKETS = ['src/server/**/*.test.ts', 'src/cli/{playground,differential}/*.test.ts', 'src/cli/conformance/**/ports*.test.ts'];
const LOADER = new URL('./tools/testing/unit-loader.mjs', import.meta.url).href;
/**
 * Node loads the source by itself, and vitest only the tests. In modules that vitest loads each use of an import is a
 * call of a getter, which makes the engine a fifth slower.
 */
const LOADED_BY_NODE = {
  // Compiling is a sixth of the time: less is inlined, and nothing is compiled twice.
  execArgv: ['--import', LOADER, '--max-inlined-bytecode-size-cumulative=150', '--no-flush-bytecode'],
  server: { deps: { external: [/\/src\/.*(?<!\.test)\.ts$/] } },
};

/** What a worker begins with is one file, since each further one is found only when that has come. */
const WORKER_START = { name: 'start', tags: ['$initial' as const] };

/**
 * The page is static files under any path: `base` is relative, nothing is fetched from elsewhere, and no isolation
 * headers are needed. Workers are ES modules, because the conductor's worker starts the members' workers.
 */
export default defineConfig({
  base: './',
  plugins: [react(), realPage(), asciiScripts(), earlyEngine(), contentSecurityPolicy(), socialPicture(process.env['SITE_URL']), offline()],
  worker: {
    format: 'es',
    plugins: () => [asciiScripts()],
    rolldownOptions: { output: { codeSplitting: { groups: [WORKER_START] } } },
  },
  build: {
    rolldownOptions: { input: ['index.html', REAL_PAGE] },
    target: 'es2023',
    assetsInlineLimit: 0,
    chunkSizeWarningLimit: 1024,
    sourcemap: false,
  },
  // Unit tests run in Node; browser journeys live in e2e and run under Playwright.
  test: {
    environment: 'node',
    setupFiles: ['tools/testing/property-seed.ts'],
    maxWorkers: '100%',
    sequence: { sequencer: LongestFirst },
    // The engine's modules keep no state: loading them anew for each file took most of the time of most files.
    projects: [
      { extends: true, test: { name: 'unit', include: TESTS, exclude: SOCKETS, isolate: false, ...LOADED_BY_NODE } },
      { extends: true, test: { name: 'sockets', include: SOCKETS, isolate: false, ...LOADED_BY_NODE } },
    ],
    // Against what hangs, also on a machine that does twenty things at once: no test is about its own time.
    testTimeout: 600_000,
    hookTimeout: 600_000,
  },
});
