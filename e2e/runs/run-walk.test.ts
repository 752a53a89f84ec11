/** Checks that no walk between runs loses one. Set `RUN_SEEDS=1-20` for a longer search. */
import { IS_SAMPLED, seedRange } from '#base/testing/sampling.ts';
import { walkBetweenRuns } from '#runtime/testing/run-walk/walk.ts';
import { PLAIN_HTTP } from '../support/plain-http.ts';
import { collectPageErrors, expect, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';
import { WalkedPage } from '../support/walked-page.ts';

/** A whole round takes minutes in a browser. */
const ROUNDS = IS_SAMPLED ? 0.1 : 0.3;

for (const seed of seedRange('RUN_SEEDS', '1-3'))
  test.describe(seed % 2 === 0 ? 'with Web Locks' : 'over plain HTTP', FRESH_BROWSER, () => {
    if (seed % 2 !== 0) test.use(PLAIN_HTTP);

    test(`every changed run opens whole after walk ${seed}`, async ({ context }) => {
      test.slow();
      const problems: (readonly string[])[] = [];
      context.setDefaultTimeout(60_000);
      context.on('page', (page) => problems.push(collectPageErrors(page)));
      await walkBetweenRuns(seed, ROUNDS, async () => {
        const page = await context.newPage();
        await page.goto('./');
        return new WalkedPage(page);
      });
      expect(problems.flat()).toEqual([]);
    });
  });
