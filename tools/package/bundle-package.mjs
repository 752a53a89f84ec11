/**
 * `node tools/package/bundle-package.mjs FOLDER` writes the package's command and API to a folder.
 *
 * Both are CommonJS, because `code-cache.ts` can only load a script, and Jest needs `require`.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { asciiScripts } from '../vite/ascii.ts';
import { VERSION_NAMES } from '#base/etcd-version.ts';
import { ROOT } from '../setup.mjs';
import { thirdPartyNotices } from '../vite/notices.mjs';
import { bundleForNode, ES_MODULES } from './bundle-for-node.mjs';
import { lazyChunk } from './lazy-chunk.mjs';

const COMMON_JS = { format: 'cjs', entryFileNames: '[name].cjs' };

/** `core.cjs` has all the code of a headless cluster, and `code-cache.cjs` loads it. */
const CHUNKS = [
  { name: 'code-cache', test: /cli[\\/]playground[\\/]code-cache\.ts$/, priority: 1 },
  // It computes large tables when it loads, and most clusters never need it.
  { name: 'fflate', test: /node_modules[\\/]fflate[\\/]/, priority: 1 },
  { name: 'core', test: /cli[\\/]playground[\\/](?:main|headless)\.ts$/ },
];
const PRELOAD = `require('./code-cache.cjs').preload(require.resolve('./core.cjs'));`;

const outDir = resolve(process.argv[2]);
const notices = thirdPartyNotices();

// These workers and the API's entry have separate builds, so that they do not load the core.
await bundleForNode(
  {
    outDir,
    rolldownOptions: {
      input: ['pipe', 'sandbox'].map((name) => `src/node/cli/check-raft/${name}-worker.ts`),
      output: ES_MODULES,
    },
  },
  [notices.collect()],
);
await bundleForNode(
  {
    outDir,
    emptyOutDir: false,
    rolldownOptions: { input: 'src/node/api/start-cluster.ts', output: COMMON_JS },
  },
  [notices.collect()],
);
await bundleForNode(
  {
    outDir,
    emptyOutDir: false,
    rolldownOptions: {
      input: [
        'src/node/cli/etcd-playground.ts',
        'src/node/cli/playground/code-cache.ts',
        'src/node/api/cluster-worker.ts',
        'src/node/cli/chaos/seed-worker.ts',
      ],
      output: {
        ...COMMON_JS,
        strict: true,
        codeSplitting: { groups: CHUNKS },
        chunkFileNames: ({ name }) =>
          CHUNKS.some((chunk) => chunk.name === name) ? '[name].cjs' : '[name]-[hash].cjs',
        intro: ({ isEntry, name }) => (isEntry && name !== 'code-cache' ? PRELOAD : ''),
        // A script from the code cache cannot use `import()`.
        dynamicImportInCjs: false,
        comments: { annotation: false, jsdoc: false },
      },
    },
  },
  [lazyChunk('fflate'), asciiScripts(), notices.emit()],
);

const types = readFileSync(join(ROOT, 'src/node/api/public-types.ts'), 'utf8')
  .replace(/^\/\*\*.*?\*\/\s*/s, '')
  .replace(/^import type \{ EtcdVersionName \}[^;]*;\s*/m, '')
  .replaceAll(/\bEtcdVersionName\b/g, VERSION_NAMES.map((profile) => `'${profile}'`).join(' | '));
if (/^import /m.test(types)) throw new Error('public-types.ts may import only EtcdVersionName.');
writeFileSync(
  join(outDir, 'start-cluster.d.cts'),
  `${types}\nexport declare const startCluster: StartCluster;\n`,
);

// The first run writes the code cache, which then ships with the package.
const cluster = [join(outDir, 'etcd-playground.cjs'), '--headless', '--fast', '--client-port=0'];
const client = [process.execPath, join(ROOT, 'tools/package/typical-client.mjs')];
const { status, stderr } = spawnSync(process.execPath, [...cluster, '--', ...client], {
  env: { ...process.env, NODE_OPTIONS: '' },
  encoding: 'utf8',
  timeout: 60_000,
});
// Some build sandboxes forbid listening on a port.
if (status !== 0)
  console.warn(`Warning: a trial run failed, so the package may start more slowly.\n${stderr}`);
