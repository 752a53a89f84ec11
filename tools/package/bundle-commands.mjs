/**
 * Bundles commands of `src/node/cli` with all that they need: for the package, and for tests that start them often, since
 * a start from the sources takes two seconds. `node tools/package/bundle-commands.mjs FOLDER NAME…` writes
 * a script of each name into the folder. The path of another module may stand for a name.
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
