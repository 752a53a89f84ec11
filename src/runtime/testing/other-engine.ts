/**
 * Lets a test meet another version of the engine. In unit tests the engine imports this module in place of the two
 * below (`tools/testing/other-engine-hook.mjs`); it is the same as they are until a test says otherwise.
 */

import { createPrng as createOwnPrng, type Prng } from '#base/prng.ts';
import { ENGINE_VERSION as OWN_VERSION } from '#sim/run/engine-version.ts';

export { restorePrng } from '#base/prng.ts';

export let ENGINE_VERSION = OWN_VERSION;
let seedShift = 0;

export const createPrng = (seed: number, stream: string): Prng =>
  createOwnPrng(seed + seedShift, stream);

/** Sets the engine of the pages that are opened next. `isOther`: it draws other latencies. */
export function setEngine(version: string, { isOther = false } = {}): void {
  ENGINE_VERSION = version;
  seedShift = isOther ? 1 : 0;
}

/** To be called after each test that set it: test files share their modules. */
export const resetEngine = (): void => setEngine(OWN_VERSION);
