/**
 * `node tools/package/bundle-package.mjs FOLDER` writes the package's command and API to a folder.
 *
 * The API's entry is CommonJS, which both `import` and Jest's `require` can load. Its worker is an
 * ES module that shares the engine with the command.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { tsImport } from 'tsx/esm/api';
import { build } from 'vite';
import { ROOT } from '../setup.mjs';

const outDir = resolve(process.argv[2]);
execFileSync(
  process.execPath,
  [
    'tools/package/bundle-commands.mjs',
    outDir,
    'etcd-playground',
    'src/node/api/cluster-worker.ts',
    'src/node/cli/chaos/seed-worker.ts',
    'src/node/cli/check-raft/pipe-worker.ts',
    'src/node/cli/check-raft/sandbox-worker.ts',
  ],
  { cwd: ROOT, stdio: 'inherit' },
);
await build({
  root: ROOT,
  configFile: false,
  publicDir: false,
  logLevel: 'error',
  ssr: { noExternal: true },
  build: {
    ssr: 'src/node/api/start-cluster.ts',
    outDir,
    emptyOutDir: false,
    target: 'node20',
    rolldownOptions: { output: { format: 'cjs', entryFileNames: '[name].cjs' } },
  },
});

const { PROFILES } = await tsImport('../../src/base/etcd-version.ts', import.meta.url);
const types = readFileSync(join(ROOT, 'src/node/api/public-types.ts'), 'utf8')
  .replace(/^\/\*\*.*?\*\/\s*/s, '')
  .replace(/^import type \{ EtcdVersion \}[^;]*;\s*/m, '')
  .replaceAll(/\bEtcdVersion\b/g, PROFILES.map((profile) => `'${profile}'`).join(' | '));
if (/^import /m.test(types)) throw new Error('public-types.ts may import only EtcdVersion.');
writeFileSync(
  join(outDir, 'start-cluster.d.cts'),
  `${types}\nexport declare const startCluster: StartCluster;\n`,
);
