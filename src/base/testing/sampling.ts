/**
 * Keeps `npm test` short by running a fixed sample of each long search. `npm test -- --all`, and
 * Vitest or Playwright run directly, leave nothing out.
 */

declare const process: { readonly env: Readonly<Record<string, string | undefined>> };

const IS_SHORT_RUN = process.env['SAMPLE_TESTS'] === '1';
export const IS_CI_RUN = process.env['SAMPLE_TESTS'] === 'ci';
export const IS_SAMPLED = IS_SHORT_RUN || IS_CI_RUN;

/** Returns how many seeds or generated inputs to try: all of them, or a tenth. */
export const sampleSize = (all: number): number => (IS_SAMPLED ? Math.ceil(all / 10) : all);

/** Returns the cases of an expensive table to run: all of them, or every nth, from the first. */
export const sampleEvery = <T>(nth: number, cases: readonly T[]): readonly T[] =>
  IS_SAMPLED ? cases.filter((_, index) => index % nth === 0) : cases;

/** Options for a slow test that cannot be sampled, such as a whole search or a load test. */
export const FULL_RUN_ONLY: { readonly skip: boolean; readonly meta: object } = {
  skip: IS_SAMPLED,
  meta: { skipReason: 'the slowest tests run only with --all' },
};

/** Samples like {@link sampleEvery}, except that `--ci` runs every case. */
export const sampleOutsideCi = <T>(nth: number, cases: readonly T[]): readonly T[] =>
  IS_SHORT_RUN ? sampleEvery(nth, cases) : cases;

/** Options for a slow test that `--ci` must run too, such as a regression seed. */
export const CI_AND_FULL_RUN: typeof FULL_RUN_ONLY = { ...FULL_RUN_ONLY, skip: IS_SHORT_RUN };

/** Returns the seeds that an environment variable names, as `7` or `1-100`. */
export function seedRange(variable: string, usual: string): readonly number[] {
  const [first = 1, last = first] = (process.env[variable] ?? usual).split('-').map(Number);
  return Array.from({ length: last - first + 1 }, (_, at) => first + at);
}
