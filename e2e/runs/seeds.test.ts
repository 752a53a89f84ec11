/** Tests get fixed seeds, and visitors random ones. */
import { expect, test, type Playground } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

async function seedOf({ page, runLine }: Playground, query: string): Promise<number> {
  await page.goto(`./${query}`);
  return Number(/seed (\d+)/.exec((await runLine.textContent()) ?? '')?.[1]);
}

test(
  'a visitor gets a random seed, and no cookie @ci',
  FRESH_BROWSER,
  async ({ playground, page }) => {
    await page.context().clearCookies();
    const seeds: number[] = [];
    for (const scope of ['a', 'b', 'c', 'd'])
      seeds.push(await seedOf(playground, `?scope=${scope}`));
    // A constant or a counter would give equal steps.
    const steps = seeds.slice(1).map((seed, at) => seed - (seeds[at] ?? NaN));
    expect(seeds).not.toContain(NaN);
    expect(new Set(steps).size).toBeGreaterThan(1);
    expect(await page.context().cookies()).toEqual([]);
  },
);

test("each new cluster gets the next of the test's seeds @ci", async ({ playground, seed }) => {
  await playground.open();
  await expect(playground.runLine).toContainText(`seed ${seed} `);
  await playground.begin(() => playground.type('play new'));
  await expect(playground.runLine).toContainText(`seed ${seed + 1} `);
  expect(await seedOf(playground, '?preset=paper')).toBe(seed + 1000);
});
