/** Gives each browser test a fixed seed of its own. `E2E_SEED` selects another set of seeds. */
import { test as base, type BrowserContext } from '@playwright/test';
import { createPrng } from '#base/prng.ts';
import { SEED_COOKIE } from '#web/shared/fixed-seed.ts';
import { PLAIN_HOST } from './plain-http.ts';

const SET = process.env['E2E_SEED'] ?? '';

/** Makes every page of a context take its seeds from this one. Cookies ignore the port. */
export const plantSeed = (context: BrowserContext, seed: number): Promise<void> =>
  context.addCookies(
    ['127.0.0.1', PLAIN_HOST].map((domain) => ({
      name: SEED_COOKIE,
      value: String(seed),
      domain,
      path: '/',
    })),
  );

export const test = base.extend<{ readonly seed: number }>({
  seed: async ({ playwright: _playwright }, use, info) => {
    const name = info.titlePath.join(' ').replaceAll('\\', '/');
    // Leaves room for the test's later seeds within six digits, like a visitor's.
    const seed = createPrng(0, `${SET} ${name}`).nextBelow(900_000);
    await use(seed);
    const [error] = info.errors;
    if (error === undefined) return;
    const note = `Seed ${seed}. To repeat it, run this test ${SET === '' ? 'without E2E_SEED' : `with E2E_SEED=${SET}`}.\n`;
    // Reporters print the stack, and the summary of `npm test` the start of the message.
    error.message = note + (error.message ?? error.value ?? '');
    if (error.stack !== undefined) error.stack = note + error.stack;
  },
  context: async ({ context, seed }, use) => {
    await plantSeed(context, seed);
    await use(context);
  },
});
