/**
 * Simulates another engine version. In unit tests, the engine imports this module instead of the
 * two that it wraps (see `tools/testing/other-engine-hook.mjs`). It behaves like them until a test
 * calls `setEngine`.
 */

import { createPrng as createOwnPrng, type Prng } from '#base/prng.ts';
import { ENGINE_VERSION as OWN_VERSION } from '#sim/run/engine-version.ts';

export { restorePrng } from '#base/prng.ts';

export let ENGINE_VERSION = OWN_VERSION;
let seedShift = 0;

export const createPrng = (seed: number, stream: string): Prng =>
  createOwnPrng(seed + seedShift, stream);

/**
 * Sets the engine version for pages opened later. With `isOther`, the engine generates different
 * latencies.
 */
export function setEngine(version: string, { isOther = false } = {}): void {
  ENGINE_VERSION = version;
  seedShift = isOther ? 1 : 0;
}

/** Call this after each test that uses `setEngine`, because test files share modules. */
export const resetEngine = (): void => setEngine(OWN_VERSION);
