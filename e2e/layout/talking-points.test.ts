/** Presenting a run's bookmarks with a clicker. */
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { pausedLink } from '../support/paused-link.ts';
import { expect, type Playground, test } from '../support/playground.ts';
import { expectToFitProjectors } from '../support/projector.ts';

const ENGLISH = 'plum is stuck, because the old leader cannot reach a quorum!';
const CHINESE = '旧领导者无法联系到多数成员所以写入一直等待'.repeat(3).slice(0, 60);

/** Opens a link at 5 s, with bookmarks at 3.05 s and 4 s. */
async function openBookmarked(playground: Playground): Promise<void> {
  const link = pausedLink(newRunSpec(3, defaultRunOptions()), 5_000_000, {});
  const marks = `3050000.${encodeURIComponent(ENGLISH)},4000000.${encodeURIComponent(CHINESE)}`;
  await playground.open(`${link}&marks=${marks}`);
  await expect.poll(() => playground.seconds()).toBe(5);
}

test('the clicker moves between bookmarks, whose names are the caption @ci', async ({
  playground,
  page,
}) => {
  await openBookmarked(playground);
  await page.keyboard.press('w');
  await expect(page.locator('.presenter-row')).toBeVisible();
  const caption = page.locator('.what-happened');
  const expectWhole = async (name: string, seconds: number): Promise<void> => {
    await expect(caption).toHaveText(name);
    await expect.poll(() => playground.seconds()).toBe(seconds);
    await expectToFitProjectors(page, name, async (size) => {
      await page.setViewportSize(size);
      await expect
        .poll(() => caption.evaluate((each) => each.scrollHeight - each.clientHeight))
        .toBeLessThanOrEqual(4);
    });
  };
  await page.keyboard.press('PageUp');
  await expectWhole(`${CHINESE} End of the demo`, 4);
  await page.keyboard.press('PageUp');
  await expectWhole(ENGLISH, 3.05);
  await page.keyboard.press('PageDown');
  await expect(caption).toHaveText(`${CHINESE} End of the demo`);
  await expect.poll(() => playground.seconds()).toBe(4);
  await playground.stepUntilEarlier(() => page.keyboard.press('ArrowLeft'));
  await expect(caption).not.toContainText(CHINESE);
  await expect(caption).not.toHaveText(ENGLISH);
});

test('a bookmark on another branch names it, and can be visited', async ({ playground, page }) => {
  await openBookmarked(playground);
  await page.getByRole('button', { name: `${ENGLISH}: go to this bookmark` }).click();
  await expect.poll(() => playground.seconds()).toBe(3.05);
  await playground.type('play kill etcd-1');
  await expect(playground.member('etcd-1')).toHaveAccessibleName(/down/);
  await page.getByRole('button', { name: /^2 branches · 2 bookmarks/ }).click();
  const row = page.getByRole('dialog').getByRole('listitem').filter({ hasText: CHINESE });
  await expect(row).toContainText('4.000 s · on “Branch 1”');
  await row.getByRole('button', { name: /^Go to/ }).click();
  await expect.poll(() => playground.seconds()).toBe(4);
  await expect(playground.member('etcd-1')).not.toHaveAccessibleName(/down/);
});

test('a bookmark is a slide, whose question is not answered by the link @ci', async ({
  playground,
  page,
}) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await openBookmarked(playground);
  const dialog = page.getByRole('dialog');
  await playground.type('play kill etcd-1');
  await playground.resume();
  await expect.poll(() => playground.seconds()).toBeGreaterThan(5);
  await page.getByRole('textbox', { name: 'Command line' }).click();
  await playground.pause();
  await page.keyboard.press('b');
  const field = dialog.getByLabel('Caption');
  await expect(field).toBeFocused();
  const answer = 'The cluster survives. '.repeat(14);
  await page.keyboard.insertText(answer);
  await expect(field).toHaveValue(answer.slice(0, 280));
  await expect(dialog).toContainText('the limit of 280 characters');
  expect(await field.evaluate((each) => each.scrollHeight - each.clientHeight)).toBeLessThan(2);
  await dialog.getByLabel('Question').fill('What if etcd-1 dies?');
  await page.keyboard.press('Enter');

  await page.getByRole('button', { name: `${CHINESE}: go to this bookmark` }).click();
  await page.keyboard.press('Escape');
  await expect.poll(() => playground.seconds()).toBe(4);
  await page.keyboard.press('w');
  const caption = page.locator('.what-happened');
  await expect(caption).toHaveText(CHINESE);
  await page.keyboard.press('PageDown');
  await expect(caption).toHaveText('What if etcd-1 dies?');
  await expect(page.locator('.strip-flag text', { hasText: 'The cluster' })).toHaveCount(0);
  await page.keyboard.press('q');
  await dialog.getByRole('button', { name: 'Copy link' }).click();
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toContain('&head=4000000.');
  expect(await copied()).not.toContain('survives');
  await page.keyboard.press('q');
  expect(await playground.seconds()).toBe(4);
  await page.keyboard.press('PageDown');
  await expect(caption).toHaveText(`${answer.slice(0, 280)} End of the demo`, { timeout: 20_000 });
  await expectToFitProjectors(page, 'a long caption', (size) => page.setViewportSize(size));
});
