/**
 * A hook of Node's loader that puts `src/runtime/testing/other-engine.ts` in place of two modules. `vi.mock` reaches only
 * what vitest loads, so a test with it has to load and optimize a second, slower engine.
 */

const REPLACED = ['#base/prng.ts', '#sim/run/engine-version.ts'];
const STAND_IN = 'runtime/testing/other-engine.ts';

/** What is imported instead; undefined for all other imports. */
export const standInFor = (specifier, importer = '') =>
  REPLACED.includes(specifier) && !importer.endsWith(STAND_IN) ? `#${STAND_IN}` : undefined;

export const resolve = (specifier, context, next) =>
  next(standInFor(specifier, context.parentURL) ?? specifier, context);
