/**
 * The modules of `src`. Each one is a TypeScript project whose references are the modules it may
 * import.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './setup.mjs';

/** @type {{ references: { path: string }[] }} */
const { references } = JSON.parse(readFileSync(join(ROOT, 'tsconfig.json'), 'utf8'));

/** Paths relative to `src`, such as `etcd/raft`, in build order. */
export const MODULES = references
  .map(({ path }) => path.replace('./src/', ''))
  .filter((path) => !path.endsWith('.json'));

/** The engine: modules whose results depend only on their inputs. */
export const DETERMINISTIC_MODULES = MODULES.filter((name) =>
  /^(?:base|etcd|terminal|sim|analysis|runtime\/lessons)\b/.test(name),
);

/** Returns the innermost module that contains a path relative to `src`. @param {string} path */
export function moduleOf(path) {
  return MODULES.filter((name) => `${path}/`.startsWith(`${name}/`)).sort(
    (a, b) => b.length - a.length,
  )[0];
}
