/**
 * Loads the engine as a bundle. Otherwise Playwright would compile and load each of its files
 * separately.
 */
import { execFileSync } from 'node:child_process';
import type { ENGINE } from './engine-exports.ts';

const ROOT = new URL('../../', import.meta.url);
const FOLDER = 'node_modules/.cache/engine';

// The process that lists the tests loads this module before any test worker does.
if (process.env['TEST_WORKER_INDEX'] === undefined)
  execFileSync(
    process.execPath,
    ['tools/package/bundle-commands.mjs', FOLDER, 'e2e/support/engine-exports.ts'],
    { cwd: ROOT },
  );

const bundle: { readonly ENGINE: typeof ENGINE } = await import(
  new URL(`${FOLDER}/engine-exports.mjs`, ROOT).href
);

export const {
  decodeRunSpec,
  defaultRunOptions,
  encodeRunSpec,
  newRunSpec,
  runToFile,
  runToFragment,
  seal,
  traceUntil,
  unseal,
} = bundle.ENGINE;
