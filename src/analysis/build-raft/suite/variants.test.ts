import { expect, it } from 'vitest';
import { variantOf, type RaftTest, type Variant } from '#analysis/build-raft/suite/raft-test.ts';
import { seedOf, testsToRepeat, withVariants } from '#analysis/build-raft/suite/variants.ts';

const play = (): undefined => undefined;
const own: RaftTest = { id: 'test', step: 1, seeds: 2, sizes: [3], play };
const added = [4, 5, 6].map((size): Variant => ({ sizes: [size], play }));
const test = withVariants(own, added);

const sizesFor = (baseSeed: number): number[] =>
  Array.from({ length: test.seeds }, (_, round) => seedOf(baseSeed, test, round)).flatMap(
    (seed) => variantOf(test, seed).sizes,
  );

it("starts with the test's own runs for the default seed", () => {
  expect(sizesFor(1)).toEqual([3, 3, 4, 5, 6]);
});

it("repeats a reported run in the test's own scenario too", () => {
  const sizesOf = (seed: number) =>
    testsToRepeat(test, seed).flatMap((one) => variantOf(one, seed).sizes);
  expect([2, 4].map(sizesOf)).toEqual([[3], [5, 3]]);
});

it.each([0, 2, 739204658, 2 ** 40, Number.MAX_SAFE_INTEGER])(
  'runs each variant once for the base seed %i',
  (baseSeed) => {
    expect(sizesFor(baseSeed).toSorted((a, b) => a - b)).toEqual([3, 3, 4, 5, 6]);
  },
);
