/**
 * Checks the laws of time travel through the page's own controls. The model in
 * `src/web/store/time-laws` needs a finer clock than the page shows, so these walks are fixed.
 */
import type { Page } from '@playwright/test';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { pausedLink } from '../support/paused-link.ts';
import { expect, type Playground, test } from '../support/playground.ts';
import { caughtUp } from '../support/random-journey.ts';

const SHOWN = '.clock, .headline, .member-place .member-button, .log-card, .client-responses';

const screenOf = (page: Page): Promise<readonly string[]> =>
  page
    .locator(SHOWN)
    .evaluateAll((parts) =>
      parts.map((part) => `${part.getAttribute('aria-label')}: ${part.textContent}`),
    );

/** Opens a paused, healthy cluster. */
async function visit(playground: Playground, nodes: number) {
  const { page } = playground;
  const spec = newRunSpec(nodes, { ...defaultRunOptions(), nodes });
  await playground.open(pausedLink(spec, 3_050_000, {}));
  await expect.poll(() => playground.seconds()).toBe(3.05);
  await expect(page.locator('.log-card')).toBeVisible();
  await expect(playground.requestForm).toBeVisible();
  const { leader } = await playground.waitForLeader();
  const button = (name: string) => page.getByRole('button', { name, exact: true }).first();
  const look = async (): Promise<readonly string[]> => {
    await caughtUp(playground);
    await playground.drawn();
    return screenOf(page);
  };
  return {
    leader,
    follower: leader === 'etcd-1' ? 'etcd-2' : 'etcd-1',
    button,
    look,
    press: async (name: string): Promise<readonly string[]> => {
      await button(name).press('Enter');
      return look();
    },
    undo: () => playground.timeline.press('Control+z'),
    expectScreen: async (screen: readonly string[]): Promise<void> => {
      await expect.poll(look).toEqual(screen);
      await expect(page.locator('.notice-grave')).toBeHidden();
    },
  };
}

test('a kill that was stepped back over stays on its own branch', async ({ playground }) => {
  const { leader, follower, button, look, press, expectScreen } = await visit(playground, 3);
  const healthy = await look();
  await playground.timeline.focus();
  await playground.bookmark();
  const killed = await press(`Kill ${leader}`);
  await playground.setStepSize('message');
  const later = await press('Step');
  expect(later).not.toEqual(killed);
  await press('Step back');
  await expectScreen(killed);
  await press('Step back');
  await expectScreen(healthy);
  await press(`Kill ${follower}`);
  await expect(button(`Restart ${follower}`)).toBeVisible();
  await expect(button(`Kill ${leader}`)).toBeVisible();
  await press('Bookmark 1: go to this bookmark');
  await expectScreen(healthy);
  await playground.page.locator('.strip-branch').press('Enter');
  await expectScreen(later);
});

test('one Undo reverts a whole repair, and a link shows the past', async ({ playground, page }) => {
  const { leader, follower, button, press, undo, expectScreen } = await visit(playground, 5);
  const oneDown = await press(`Kill ${leader}`);
  const twoDown = await press(`Kill ${follower}`);
  await page
    .getByRole('button', { name: /^Repair everything/ })
    .first()
    .click();
  for (const name of [leader, follower]) await expect(button(`Kill ${name}`)).toBeVisible();
  await undo();
  await expectScreen(twoDown);
  await press('Step back');
  await expectScreen(oneDown);
  await page.getByRole('button', { name: 'Share' }).click();
  const link = await page.locator('.share-address').first().inputValue();
  const recipient = await page.context().newPage();
  await recipient.goto(link);
  await expect.poll(() => screenOf(recipient)).toEqual(oneDown);
});

test('a put during an election is replayed and undone', async ({ playground }) => {
  const { leader, look, press, undo, expectScreen } = await visit(playground, 3);
  const killed = await press(`Kill ${leader}`);
  await expect(await playground.request('put', 'fruit', { value: 'fig' })).toBeVisible();
  const waiting = await look();
  await press('Step back');
  await expectScreen(killed);
  await press('Step');
  await expectScreen(waiting);
  await undo();
  await expectScreen(killed);
});
