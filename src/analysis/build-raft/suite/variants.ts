/**
 * A test can have variants with scenarios of their own. A run's seed selects the variant, and a
 * check runs each one once, so the base seed has no say in which situations a solution meets.
 */

import type { RaftTest, Variant } from '#analysis/build-raft/suite/raft-test.ts';
import { assertDefined } from '#base/assert.ts';
import { createPrng } from '#base/prng.ts';

export const repeated = (count: number, ...variants: readonly Variant[]): Variant[] =>
  Array.from({ length: count }, () => variants).flat();

/** Adds one run for each variant. The test's own runs come first, since they are simpler. */
export function withVariants(test: RaftTest, ...added: (readonly Variant[])[]): RaftTest {
  const variants = [...repeated(test.seeds, test), ...added.flat()];
  return { ...test, seeds: variants.length, variants };
}

/** Seeds 1, 2, 3, … go through the variants in order. */
export function variantOf(test: RaftTest, seed: number): Variant {
  const { variants = [test] } = test;
  return assertDefined(variants.at((seed % variants.length) - 1), 'variant');
}

/** Round 0 uses the base seed itself, so any run's seed repeats that run as a base seed. */
export function seedOf(baseSeed: number, test: RaftTest, round: number): number {
  if (round === 0) return baseSeed;
  const drawn = createPrng(baseSeed, `${test.id}/${round}`).nextUint32();
  const count = test.variants?.length ?? 1;
  const seed = drawn - (drawn % count) + (((baseSeed % count) + round) % count);
  return seed < 2 ** 32 ? seed : seed - count;
}
