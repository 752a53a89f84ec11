/** Checks that one click on "Why?" shows the cause without scrolling. */
import type { Page } from '@playwright/test';
import { expect, test } from '../support/playground.ts';

const PLACES = ['.what-happened', '.client-responses', '.event-list'] as const;

async function expectCauseFrom(page: Page, place: (typeof PLACES)[number]): Promise<void> {
  await page.locator(place).getByText('Why?').first().click();
  const cause = page.locator('.reasons > li').first();
  await expect(cause).toContainText('1 of 3 voters is left; an election needs 2');
  await expect(cause).toBeInViewport({ ratio: 0.99 });
}

test('Why? shows why a put without a majority failed, from every link and in every layout', async ({
  playground,
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await playground.openCluster(1);
  await page.getByRole('button', { name: 'More faults' }).click();
  await page.getByRole('menuitem', { name: 'Kill a majority' }).click();
  await playground.type('echo kept');
  await playground.setSpeed('2×');
  await expect(page.locator('.member-role').filter({ hasText: 'pre-candidate' })).toBeVisible();
  await playground.request('put', 'fruit', { value: 'fig' });
  await expect(page.getByLabel('Latest event')).toContainText('never entered a log');
  await playground.pause();
  const back = page.getByRole('button', { name: 'Back to events' });
  const tab = (name: string) => page.getByRole('tab', { name, exact: true });

  await test.step('a short window folds the client, and restores it', async () => {
    const draft = playground.requestForm.getByLabel('Value');
    await draft.fill('draft');
    const card = page.locator('[data-panel~="client"]');
    const before = await card.boundingBox();
    for (const place of PLACES) {
      await expectCauseFrom(page, place);
      await expect(page.locator('.reasons')).toBeInViewport({ ratio: 0.99 });
      await expect(draft).not.toBeInViewport();
      await back.click();
      await expect.poll(() => card.boundingBox()).toEqual(before);
      await expect(draft).toHaveValue('draft');
    }
    await expectCauseFrom(page, '.what-happened');
    await tab('Terminal').click();
    await expect(playground.output).toBeInViewport();
    await expect(playground.output).toContainText('kept');
    await back.click();
  });

  await test.step('a phone scrolls to it', async () => {
    await page.setViewportSize({ width: 375, height: 667 });
    for (const place of PLACES) {
      await tab(place === '.event-list' ? 'Events' : 'Client').click();
      await page.locator('.work').evaluate((work) => work.scrollTo(0, 0));
      await expectCauseFrom(page, place);
      await back.click();
    }
  });

  await page.setViewportSize({ width: 1366, height: 650 });
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await expectCauseFrom(page, '.what-happened');

  await test.step('the next action brings the client back', async () => {
    await page.keyboard.press('w');
    await expectCauseFrom(page, '.what-happened');
    await page.getByRole('button', { name: 'Repair everything' }).click();
    await expect(playground.requestForm).toBeInViewport();
  });
});

test('Why? shows how a repaired member caught up', async ({ playground, page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await playground.openCluster(1);
  const first = await playground.waitForLeader();
  await playground.clickMemberAction(first.leader, 'Freeze');
  const { leader: through } = await playground.waitForLeader({ after: first.term });
  const put = await playground.request('put', 'fruit', { value: 'fig', through });
  await expect(put).toContainText('OK');
  await page.getByRole('button', { name: 'Repair everything' }).click();
  const caption = page.getByLabel('Latest event');
  await expect(caption).toContainText('every member has it');
  await playground.pause();
  await caption.getByRole('button', { name: 'Why?' }).click();
  const reasons = page.locator('.reasons');
  await expect(reasons).toContainText(`${first.leader} was frozen`);
  await expect(reasons.getByRole('listitem').filter({ hasText: 'caught up' })).toBeInViewport();
});
