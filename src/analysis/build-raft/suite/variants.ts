/**
 * A test can have variants with scenarios of their own. A run's seed selects the variant, and by
 * default a check runs each one once, so the base seed has no say in what a solution meets.
 */

import { variantOf, type RaftTest, type Variant } from '#analysis/build-raft/suite/raft-test.ts';
import { createPrng } from '#base/prng.ts';

export const repeated = (count: number, ...variants: readonly Variant[]): Variant[] =>
  Array.from({ length: count }, () => variants).flat();

/** Adds one run for each variant. The test's own runs come first, since they are simpler. */
export function withVariants(test: RaftTest, ...added: (readonly Variant[])[]): RaftTest {
  const variants = [...repeated(test.seeds, test), ...added.flat()];
  return { ...test, seeds: variants.length, variants };
}

/**
 * Returns the tests that repeat a reported run. A failure from a release without variants names a
 * run of the test's own scenario, whichever variant its seed selects now.
 */
export function testsToRepeat(test: RaftTest, seed: number): RaftTest[] {
  const { variants = [test] } = test;
  return variantOf(test, seed) === variants[0]
    ? [test]
    : [test, { ...test, variants: variants.slice(0, 1) }];
}

/** Round 0 uses the base seed itself, so any run's seed repeats that run as a base seed. */
export function seedOf(baseSeed: number, test: RaftTest, round: number): number {
  if (round === 0) return baseSeed;
  const drawn = createPrng(baseSeed, `${test.id}/${round}`).nextUint32();
  const count = test.variants?.length ?? 1;
  const seed = drawn - (drawn % count) + (((baseSeed % count) + round) % count);
  return seed < 2 ** 32 ? seed : seed - count;
}
