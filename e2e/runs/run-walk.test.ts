/** Checks that no walk between runs loses one. Set `RUN_SEEDS=1-20` for a longer search. */
import { seedRange } from '#base/testing/sampling.ts';
import { walkBetweenRuns } from '#runtime/testing/run-walk.ts';
import { collectPageErrors, expect, test } from '../support/playground.ts';
import { RunsTab } from '../support/runs-tab.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

for (const seed of seedRange('RUN_SEEDS', '1-3'))
  test(`every changed run opens whole after walk ${seed}`, FRESH_BROWSER, async ({ context }) => {
    test.slow();
    const problems: (readonly string[])[] = [];
    await walkBetweenRuns(seed, 1, async () => {
      const page = await context.newPage();
      page.setDefaultTimeout(60_000);
      problems.push(collectPageErrors(page));
      await page.goto('./');
      return new RunsTab(page);
    });
    expect(problems.flat()).toEqual([]);
  });
