/** The picture of a teacher's own demo, and of a copy of an example. */
import type { Page } from '@playwright/test';
import { axeViolations } from '../support/accessibility.ts';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { LESSON_PATIENCE } from '../support/lesson-card.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';
import { expectToFitProjectors } from '../support/projector.ts';

const requests = (page: Page) => page.locator('.request-history');

test('a presented lease has its countdown, until the menu chooses the log @ci', async ({
  playground,
  page,
}) => {
  const commands = [etcdctlAt(3_000_000, 'lease', 'grant', '30')];
  await playground.open(pausedLink({ ...newRunSpec(3, defaultRunOptions()), commands }, 4e6, {}));
  await expect.poll(() => playground.seconds()).toBe(4);
  const [objects, log] = [page.locator('.picture-objects'), page.locator('.log-card')];
  await expect(requests(page)).toBeHidden();
  await page.keyboard.press('w');
  await expect(objects).toContainText('TTL 30 s');
  await expect(requests(page)).toContainText('lease grant 30');
  await expect(log).toBeHidden();
  await expectToFitProjectors(page, 'a lease');

  await page.setViewportSize({ width: 1280, height: 720 });
  const button = page.getByRole('button', { name: 'Choose the picture' });
  const item = (name: string) => page.getByRole('menuitemcheckbox', { name });
  await button.click();
  await expect(item('Automatic')).toBeChecked();
  expect(await axeViolations(page)).toEqual([]);
  await item('Raft log').click();
  await expect(log).toBeVisible();
  await expect(objects).toBeHidden();
  await button.click();
  await item('Automatic').click();
  await expect(objects).toBeVisible();
});

test('a copy of “Stale read” keeps the values and the answers', async ({ page }) => {
  const expectStaleRead = async (): Promise<void> => {
    await expect(requests(page)).toContainText(/anna @etcd-2 get x.*fig/, LESSON_PATIENCE);
    await expect(page.locator('.cluster-view-area')).toContainText('pear');
  };
  await page.goto('?lesson=stale-read&beat=2');
  await expectStaleRead();
  await page.getByRole('button', { name: 'Open in the playground' }).click();
  await expect(page.locator('.step-card')).toBeHidden();
  await expectStaleRead();
  await page.reload();
  await expectStaleRead();
});
