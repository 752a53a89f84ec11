/**
 * Measures JavaScript heap allocation. Node has no allocation counter, so this reads heap growth
 * over a few calls right after a GC. The calls must be few enough that the young generation
 * (initially 1 MiB) is not collected in between.
 */

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

const SAMPLES = 15;

function exposedGc(): () => void {
  setFlagsFromString('--expose-gc');
  const gc: unknown = runInNewContext('gc');
  if (typeof gc !== 'function')
    throw new Error('this version of Node cannot trigger garbage collection');
  return gc as () => void; // V8's `gc` function has no type declaration.
}

/** Returns the heap growth over `calls` calls, starting after a GC. */
function growthOf(gc: () => void, calls: number, run: () => void): number {
  gc();
  const before = process.memoryUsage().heapUsed;
  for (let i = 0; i < calls; i++) run();
  return process.memoryUsage().heapUsed - before;
}

/**
 * Returns samples of the bytes allocated per call of `run`, minus the overhead of an empty loop.
 * @param calls calls per sample; together they must allocate less than 256 KiB, a quarter of the
 * smallest young generation
 * @throws Error if a GC interrupted every sample
 */
export function allocatedBytes(calls: number, run: () => void): number[] {
  const gc = exposedGc();
  const idle = Math.min(
    ...Array.from({ length: SAMPLES }, () => growthOf(gc, calls, () => {})).filter(
      (bytes) => bytes >= 0,
    ),
  );
  const samples = Array.from({ length: SAMPLES }, () => growthOf(gc, calls, run)).filter(
    (bytes) => bytes >= 0,
  );
  if (samples.length === 0)
    throw new Error('the heap shrank in every sample; reduce the number of calls');
  return samples.map((bytes) => Math.max(0, bytes - idle) / calls);
}
