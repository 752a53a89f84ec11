/**
 * Bundles commands from `src/node/cli` with their dependencies. Used for the package and for tests
 * that start commands often, since starting from source takes two seconds.
 *
 * `node tools/package/bundle-commands.mjs FOLDER NAME…` writes one script per name to the folder. A
 * module path can be used in place of a name.
 */
import { build } from 'vite';
import { ROOT } from '../setup.mjs';
import { thirdPartyNotices } from '../vite/notices.mjs';

const [outDir, ...names] = process.argv.slice(2);
await build({
  root: ROOT,
  configFile: false,
  publicDir: false,
  logLevel: 'error',
  plugins: [thirdPartyNotices().emit()],
  ssr: { noExternal: true },
  build: {
    ssr: true,
    ssrEmitAssets: true,
    outDir,
    target: 'node20',
    rolldownOptions: {
      input: names.map((name) => (name.endsWith('.ts') ? name : `src/node/cli/${name}.ts`)),
      output: { entryFileNames: '[name].mjs', chunkFileNames: '[name]-[hash].mjs' },
    },
  },
});
