/**
 * Keeps `npm test` short by running a fixed sample of each long search. `npm test -- --all`, and
 * Vitest or Playwright run directly, leave nothing out.
 */

declare const process: { readonly env: Readonly<Record<string, string | undefined>> };

const IS_SAMPLED = process.env['SAMPLE_TESTS'] === '1';

/** Returns how many seeds or generated inputs to try: all of them, or a few. */
export const sampleSize = (all: number, few: number = Math.ceil(all / 10)): number =>
  IS_SAMPLED ? few : all;

/** Returns the cases of an expensive table to run: all of them, or every nth, from the first. */
export const sampleEvery = <T>(nth: number, cases: readonly T[]): readonly T[] =>
  IS_SAMPLED ? cases.filter((_, index) => index % nth === 0) : cases;

/** Options for a test that cannot be sampled, because it needs a whole search or a heavy load. */
export const FULL_RUN_ONLY: { readonly skip: boolean; readonly meta: object } = {
  skip: IS_SAMPLED,
  meta: { skipReason: 'long searches and load tests run only with --all' },
};
