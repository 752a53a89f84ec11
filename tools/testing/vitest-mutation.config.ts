import { defineConfig } from 'vitest/config';
import { standInFor } from './other-engine-hook.mjs';

/**
 * Runs the tests in the comma-separated folders of `MUTATION_TESTS` (see
 * tools/testing/mutation.mjs). Chaos tests are too slow to run for each mutant.
 *
 * All files share one worker without isolation, because a thread per file and mutant costs more
 * than the tests. Property tests use a fixed seed so that results are reproducible.
 */
const folders = (process.env['MUTATION_TESTS'] ?? 'src/etcd/raft').split(',');

export default defineConfig({
  // Vitest loads all modules here, so the Node hook does not apply.
  plugins: [
    {
      name: 'playground:other-engine',
      enforce: 'pre',
      resolveId(specifier, importer) {
        const standIn = standInFor(specifier, importer);
        return standIn === undefined ? undefined : this.resolve(standIn, importer);
      },
    },
  ],
  test: {
    include: folders.map((folder) => `${folder}/**/*.test.ts`),
    exclude: ['**/*chaos*.test.ts', '**/broken-cores.test.ts'],
    setupFiles: ['tools/testing/vitest-mutation.setup.ts'],
    environment: 'node',
    isolate: false,
    testTimeout: 60_000,
  },
});
