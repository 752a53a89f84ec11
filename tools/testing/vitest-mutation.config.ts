import { defineConfig } from 'vitest/config';
import { standInFor } from './other-engine-hook.mjs';

/**
 * Tests of the folders that `MUTATION_TESTS` names, comma between them (tools/testing/mutation.mjs); chaos runs are too
 * slow to be run for each mutant. One worker for all files and no isolation: a thread for each file and mutant costs
 * more than the tests. Property tests draw the same cases each time, so that a mutant's fate does not change from run
 * to run.
 */
const folders = (process.env['MUTATION_TESTS'] ?? 'src/etcd/raft').split(',');

export default defineConfig({
  // Here vitest loads all modules, and Node's hook sees none.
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
