/** The build settings that all scripts for Node share. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { build } from 'vite';
import { ROOT } from '../setup.mjs';

/**
 * QuickJS looks for its WebAssembly file next to its script, and Vite copies such files only in
 * browser builds.
 * @type {import('vite').Plugin}
 */
const quickJsBinary = {
  name: 'playground:quickjs-binary',
  generateBundle() {
    const name = '@jitl/quickjs-wasmfile-release-sync';
    if (![...this.getModuleIds()].some((id) => id.includes(name))) return;
    const source = readFileSync(createRequire(import.meta.url).resolve(`${name}/wasm`));
    this.emitFile({ type: 'asset', fileName: 'emscripten-module.wasm', source });
  },
};

export const ES_MODULES = { entryFileNames: '[name].mjs', chunkFileNames: '[name]-[hash].mjs' };

/**
 * Bundles modules with their dependencies.
 * @param {import('vite').BuildOptions} options
 * @param {import('vite').Plugin[]} plugins
 */
export async function bundleForNode(options, plugins) {
  await build({
    root: ROOT,
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    plugins: [quickJsBinary, ...plugins],
    ssr: { noExternal: true },
    build: { ssr: true, ssrEmitAssets: true, target: 'node26', ...options },
  });
}
