/** Tests that the diagram, Events and "Why?" keep their history when a run is opened again. */
import type { Page } from '@playwright/test';
import { expect, test, type Playground } from '../support/playground.ts';
import { FRESH_BROWSER, LOADS_PAGE } from '../support/shared-tab.ts';

test.use(LOADS_PAGE);

/** Puts a key, kills the leader, and pauses once a checkpoint after the election is stored. */
async function failOver(playground: Playground): Promise<void> {
  await playground.open();
  await playground.type(
    'etcdctl put a 1; play kill leader; play until leader; sleep 7; echo $((6*7))ok',
  );
  await expect(playground.output).toContainText('42ok', { timeout: 60_000 });
  await playground.pause();
}

/** Opens the diagram, and the explanation of the last election. */
async function openHistory(playground: Playground): Promise<void> {
  const { page } = playground;
  if (!(await page.locator('svg.space-time').isVisible()))
    await page.getByRole('button', { name: 'Space-time' }).click();
  await playground.openPanel('Details');
  await page
    .locator('.event-list')
    .getByRole('button', { name: /won the election/ })
    .first()
    .click();
  await expect(page.locator('.why-answer')).toHaveAttribute('aria-busy', 'false');
}

const shownHistory = async (page: Page): Promise<Record<string, readonly string[]>> => ({
  diagram: await page.locator('svg.space-time title').allTextContents(),
  start: await page.locator('.space-time-start').allTextContents(),
  dead: await page.locator('.lane-dead').allTextContents(),
  events: await page.locator('.event-list li').allTextContents(),
  why: await page.locator('.why-answer').allTextContents(),
});

for (const [route, reopen] of Object.entries({
  'a reload': async ({ page }: Playground) => {
    await page.reload();
  },
  'an example': async (playground: Playground) => {
    const { page } = playground;
    await playground.goTo('Examples');
    await page.locator('.example').getByRole('heading').first().locator('a, button').click();
    await expect(page.getByRole('button', { name: 'Open in the playground' })).toBeVisible();
    await playground.goTo('Playground');
  },
}))
  test(`the history is the same after ${route}`, async ({ playground, page }) => {
    await failOver(playground);
    await openHistory(playground);
    await expect(page.locator('.lane-dead')).toHaveCount(1);
    await expect(page.locator('.why-answer .chain')).toBeAttached();
    const before = await shownHistory(page);

    await reopen(playground);
    await expect(playground.runLine).toBeVisible();
    await openHistory(playground);
    await expect.poll(() => shownHistory(page)).toEqual(before);
  });

test(
  'Events claims nothing while a run is restored',
  FRESH_BROWSER,
  async ({ page, playground }) => {
    await failOver(playground);
    await playground.openPanel('Details');
    await page.addInitScript(() => {
      new MutationObserver(() => {
        const claim = /No events yet|no leader\?/.exec(
          document.querySelector('.events')?.textContent ?? '',
        );
        if (claim !== null) document.documentElement.dataset['claim'] = claim[0];
      }).observe(document, { subtree: true, childList: true, characterData: true });
    });
    await page.reload();
    await expect(page.locator('.event-list')).toContainText('won the election');
    expect(await page.locator('html').getAttribute('data-claim')).toBeNull();
  },
);
