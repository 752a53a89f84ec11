/**
 * Node loader hook that substitutes `src/runtime/testing/other-engine.ts` for two modules.
 * `vi.mock` only affects modules loaded by Vitest, so using it would require loading and optimizing
 * a second, slower copy of the engine.
 */

const REPLACED = ['#base/prng.ts', '#sim/run/engine-version.ts'];
const STAND_IN = 'runtime/testing/other-engine.ts';

/** Returns the substitute specifier, or undefined if the import is not replaced. */
export const standInFor = (specifier, importer = '') =>
  REPLACED.includes(specifier) && !importer.endsWith(STAND_IN) ? `#${STAND_IN}` : undefined;

/** A `#` import names the same file wherever it is in the source, so it is resolved only once. */
const resolved = new Map();

export function resolve(specifier, context, next) {
  const name = standInFor(specifier, context.parentURL) ?? specifier;
  if (!/^#.*\.ts$/.test(name)) return next(name, context);
  if (!resolved.has(name)) resolved.set(name, next(name, context));
  return { ...resolved.get(name), shortCircuit: true };
}
