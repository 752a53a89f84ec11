/** Tests for a terminal's endpoint and its behavior when that member is unresponsive. */
import { expect, test } from '../support/playground.ts';
import { FRESH_BROWSER } from '../support/shared-tab.ts';

test.describe('a terminal', () => {
  test('reports an unresponsive member and offers a different one', async ({
    playground,
    page,
  }) => {
    await playground.open();
    await playground.openPanel('Terminal');
    await expect(playground.terminal.getByText('is not responding')).toBeHidden();
    const { leader, term } = await playground.waitForLeader();
    await playground.clickMemberAction('etcd-1', 'Kill');
    await expect(playground.terminal.getByText('etcd-1 is not responding')).toBeVisible();
    await playground.terminal.getByRole('button', { name: 'Connect to etcd-2' }).click();
    await expect(playground.terminal.getByText('etcd-1 is not responding')).toBeHidden();
    // As in etcd, a request forwarded to a leader that just died is lost, so the put would time
    // out.
    if (leader === 'etcd-1') await playground.waitForLeader({ after: term });
    await playground.type('etcdctl put foo bar');
    await expect(playground.output).toContainText('OK');
    await expect(page.getByText('etcd-2 $').last()).toBeVisible();
  });

  test('receives focus when opened by shortcut, even on a narrow screen', async ({
    playground,
    page,
  }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await playground.open();
    await page.keyboard.press('t');
    const input = page.getByRole('textbox', { name: 'Command line' });
    await expect(input).toBeFocused();
    await page.keyboard.type('play status');
    await expect(input).toHaveValue('play status');
  });

  test(
    'suppresses page shortcuts while it is loading',
    FRESH_BROWSER,
    async ({ playground, page }) => {
      const { promise: held, resolve: release } = Promise.withResolvers<void>();
      await page.route(/\/assets\/Terminal-[^/]*\.js$/, async (route) => {
        await held;
        await route.continue();
      });
      await playground.open();
      await page.keyboard.press('1');
      await page.keyboard.press('t');
      await page.keyboard.press('k');
      release();
      await expect(page.getByRole('textbox', { name: 'Command line' })).toBeFocused();
      await expect(playground.member('etcd-1')).toHaveAccessibleName(/, up$/);
    },
  );
});
