/** Tests that the result of a classroom demo stays in view. */
import type { Page } from '@playwright/test';
import { expect, test, type Playground } from '../support/playground.ts';

test.use({ viewport: { width: 1366, height: 650 } });

/** Runs a paused cluster for at least this many simulated seconds. */
async function pass(playground: Playground, seconds: number): Promise<void> {
  const end = (await playground.seconds()) + seconds;
  await playground.resume();
  await expect.poll(() => playground.seconds()).toBeGreaterThan(end);
  await playground.pause();
}

async function isolateLeader(playground: Playground, nodes = 3): Promise<string> {
  await playground.openCluster(1, { nodes });
  const { leader } = await playground.waitForLeader();
  await playground.pause();
  await playground.setSpeed('2×');
  await playground.clickMemberAction(leader, 'Isolate');
  return leader;
}

async function repair(playground: Playground): Promise<void> {
  await playground.page.getByRole('button', { name: 'Repair everything' }).click();
  await pass(playground, 4);
}

/** Returns how far the caption's content reaches beyond its box, in px. */
const overflow = (page: Page): Promise<number> =>
  page
    .locator('.what-happened')
    .evaluate((box) =>
      Math.max(box.scrollHeight - box.clientHeight, box.scrollWidth - box.clientWidth),
    );

test('a lost write keeps its type size, and the picture its place, when the suggestion returns', async ({
  playground,
  page,
}) => {
  const through = await isolateLeader(playground);
  const caption = page.getByLabel('Latest event');
  const row = page.locator('.cluster-footer');
  const height = await row.evaluate((each) => each.clientHeight);
  await playground.request('put', 'fruit', { value: 'pear', through });
  await pass(playground, 6);
  await repair(playground);
  await playground.stepUntilEarlier(() => playground.timeline.press('ArrowLeft'));
  await expect(page.locator('.suggested-action')).not.toBeAttached();
  await playground.setSpeed('1×');
  await playground.resume();
  await expect(page.locator('.suggested-action')).toBeAttached();
  await expect(caption).toContainText('was lost');
  await expect.poll(() => overflow(page)).toBeLessThan(4);
  await expect(caption).toHaveCSS('font-size', '16px');
  await expect(row).toHaveJSProperty('clientHeight', height);
});

test('a failed write with a long key outlasts the repair, and fits every layout', async ({
  playground,
  page,
}) => {
  const through = await isolateLeader(playground);
  await pass(playground, 4);
  await playground.request('put', '键W'.repeat(60), { value: 'W'.repeat(100), through });
  await pass(playground, 8);
  await repair(playground);
  await expect(page.getByLabel('Latest event')).toContainText('never entered a log');
  await expect(page.locator('.client').first()).toContainText('timed out');
  const checkWidths = async (...widths: readonly number[]): Promise<void> => {
    for (const width of widths) {
      await page.setViewportSize({ width, height: 650 });
      await playground.drawn();
      await expect.poll(() => overflow(page), `at ${width} px`).toBeLessThan(4);
    }
  };
  await checkWidths(320, 700, 800, 1024, 1366);
  await page.getByRole('button', { name: '中文' }).click();
  await expect(page.locator('.what-happened')).toContainText('日志');
  await checkWidths(320, 700, 1024, 1366);
  await page.getByRole('button', { name: '演示', exact: true }).click();
  await expect(page.locator('.work-presentation .what-happened')).toContainText('日志');
  await checkWidths(390, 800, 1366);
});

test('writes on both sides of a split both stay in view', async ({ playground, page }) => {
  const through = await isolateLeader(playground, 5);
  await pass(playground, 4);
  await playground.request('put', 'fruit', { value: 'fig', through });
  await pass(playground, 8);
  const { leader } = await playground.waitForLeader();
  await playground.request('put', 'fruit', { value: 'pear', through: leader });
  await pass(playground, 1);
  await repair(playground);
  await expect(playground.answers.getByRole('listitem')).toHaveText([
    /pear → OK/,
    /fig → timed out · never logged/,
  ]);
  await expect(playground.answers).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('.key-table table')).toBeInViewport({ ratio: 0.99 });

  const caption = page.getByLabel('Latest event');
  await expect(caption).not.toContainText('Earlier');
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await expect(caption).toContainText('Earlier: put fruit fig → timed out · never logged');
  await expect.poll(() => overflow(page)).toBeLessThan(4);
  await caption.getByRole('button', { name: 'Why?' }).last().click();
  await expect(page.locator('.why-answer h2')).toContainText('put fruit fig');
  await playground.clickMemberAction(leader, 'Kill');
  await expect(caption).not.toContainText('Earlier');
});
